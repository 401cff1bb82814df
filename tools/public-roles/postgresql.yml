- name: A database and its user, with github.com/geerlingguy/ansible-role-postgresql at dbb2f67
  hosts: all
  become: true
  roles:
    - role: geerlingguy.postgresql
      postgresql_users: [{name: shop}]
      postgresql_databases: [{name: shop, owner: shop}]
