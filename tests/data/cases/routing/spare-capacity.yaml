# Two healthy replicas run, and the autoscaler may start four more. Only the crash fails health checks.
scenario: v1
name: spare-capacity
duration: 20s
topology: {regions: {lab: {nodes: 3}}}
components:
  api: {kind: service, replicas: 2, autoscale: {min: 2, max: 6, target: {cpu: 65%}}}
  edge: {kind: traffic-router, target: api, order: [lab], health: {every: 1s, timeout: 500ms}}
workload: [{name: users, target: edge, rate: 10/s}]
faults: [{id: down, at: 10s, for: 5s, inject: crash, service: api}]
expect:
  - {that: edge.failed-checks == 0, during: 0s..10s}
  - {that: edge.failed-checks > 0, during: down}
