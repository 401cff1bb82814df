why: "rules change nothing"
params:
  cluster: { pod_subnet: 10.244.0.0/16, service_subnet: 10.96.0.0/12, endpoint: "127.0.0.1:16443", api_servers: [], control_planes: [], https_proxy: "", no_proxy: "", proxy_environment: {}, ipv6: false }
  before: join
  hosts: []
result:
  findings: []
