why: asking changes nothing
params:
  control_planes:
    - host: cp1
      providers:
        - own_key: hlb-20230101T000000
          digest: 1a
        - own_key: ""
          digest: identity
      reloads: true
      problem: ""
  rotate_after: 365
result:
  due: false
