- name: A further locale, with github.com/Oefenweb/ansible-locales at dae33c5
  hosts: all
  become: true
  roles:
    - role: Oefenweb.locales
      locales_present: [en_US.UTF-8, de_DE.UTF-8]
      locales_default: {lang: en_US.UTF-8}
