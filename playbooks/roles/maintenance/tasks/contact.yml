# Sets "maintenance_contact": the control plane for requests to the cluster while this node is out of service.
- name: Check the Node of the host
  node_identity: {}

- name: Choose a control plane for requests to the cluster
  import_tasks: choose-contact.yml
