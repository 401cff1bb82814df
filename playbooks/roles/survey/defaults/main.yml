# An operation of the module "node_operation". If it is empty, "survey_due" decides alone.
survey_operation: ""
# Whether that operation is wanted whatever the state of the node.
survey_all: false
# Whether the playbook has other work on this node.
survey_due: false
