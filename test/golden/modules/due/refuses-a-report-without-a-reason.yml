params:
  playbook: upgrade.yml
invalid: "Give either \"reason\" or \"findings\""
