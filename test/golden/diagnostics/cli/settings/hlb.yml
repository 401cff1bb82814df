inventry: hosts.yml
forks: many
become: maybe
vault_password_file: {}
