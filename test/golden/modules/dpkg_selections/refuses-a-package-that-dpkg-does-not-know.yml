params: { name: sl, selection: hold }
host:
  - { ask: { kind: command }, fact: { stderr: "dpkg: no packages found matching sl\n" } }
refuse: Failed to find package 'sl'
