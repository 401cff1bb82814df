params:
  control_planes:
    - host: cp1
      providers:
        - own_key: ""
          digest: identity
      reloads: true
      problem: ""
    - host: cp2
      providers: []
      reloads: false
      problem: its API server reads another file
  rotate_after: 90
refuse: "cp2: its API server reads another file"
