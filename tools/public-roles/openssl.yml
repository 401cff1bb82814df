- name: A key and its certificate, with github.com/robertdebock/ansible-role-openssl at 8641e52
  hosts: all
  become: true
  roles:
    - role: robertdebock.openssl
      openssl_items: [{name: shop, common_name: shop.example.org}]
