scenario: v1
name: services
duration: 10s
topology: {regions: {lab: {nodes: 10}}}
components:
  data: {kind: service, replicas: 4, workers: 100, service-time: {p50: 2ms, p99: 8ms}}
  api: {kind: service, replicas: 10, workers: 50, service-time: {p50: 3ms, p99: 10ms}, calls: [data]}
workload: [{name: buyers, clients: {lab: 20}, target: api, rate: 1000/s, mix: {read: 100%}}]
expect: [{that: availability > 99%}]
