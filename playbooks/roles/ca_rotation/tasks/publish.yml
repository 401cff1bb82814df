# A new leader among the controller managers needs some seconds.
- name: Publish the CAs for joins and for pods
  cluster_trust:
    state: published
  register: ca_rotation_published
  until: ca_rotation_published is success
  retries: 40
  delay: 3
