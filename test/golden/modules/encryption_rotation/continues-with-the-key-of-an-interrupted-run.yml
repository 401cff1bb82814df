why: asking changes nothing
params:
  control_planes:
    - host: cp1
      providers:
        - own_key: ""
          digest: identity
      reloads: true
      problem: ""
    - host: cp2
      providers:
        - own_key: ""
          digest: identity
        - own_key: hlb-20230101T000000
          digest: 1a
      reloads: true
      problem: ""
  rotate_after: 90
result:
  due: true
  needs_flags: false
  key: hlb-20230101T000000
  holder: cp2
