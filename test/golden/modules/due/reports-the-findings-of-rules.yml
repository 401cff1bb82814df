why: "reporting changes nothing"
params:
  findings:
    - { host: w1, kind: broken, reason: "its disk is full" }
result:
  findings:
    - { host: w1, kind: broken, reason: "its disk is full" }
