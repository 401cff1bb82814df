commands:
  - [playbooks, copy, due.yml]
