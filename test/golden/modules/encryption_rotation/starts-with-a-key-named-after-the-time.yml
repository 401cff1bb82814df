why: asking changes nothing
params:
  control_planes:
    - host: cp1
      providers:
        - own_key: ""
          digest: identity
      reloads: false
      problem: ""
  rotate_after: 90
result:
  due: true
  needs_flags: true
  key: hlb-20231114T221320
  holder: cp1
