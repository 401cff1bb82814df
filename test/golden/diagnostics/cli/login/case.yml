commands:
  - ["adopt", "admin@cp1:ssh"]
  - ["adopt", "admin@cp1", "--node", "192.0.2.21"]
