# The test that ends bootstrap.yml, without the tasks before it, which would repair a fault.
- name: Test the pod network
  hosts: control_plane
  tasks:
    - name: Test that pods start, reach each other and the API, and resolve names
      network_proof:
        image: "{{ hlb_cluster.network_proof_image }}"
        timeout: 30
