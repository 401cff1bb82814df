params:
  cluster: { balancer_hosts: [], workers: [], control_planes: [] }
  hosts: []
refuse: The API did not list the Nodes
