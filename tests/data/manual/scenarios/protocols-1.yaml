scenario: v1
name: register
duration: 12s
topology:
  regions: {lab: {nodes: [n1, n2, n3]}}
  links: [{within: [lab], latency: {p50: 500us, p99: 2ms}}]
components:
  store: {kind: actors, run: Register, call-timeout: 250ms}
workload:
  - {name: load, target: store, clients: 6, rate: 40/s, keys: {count: 2}, starts: 1s}
expect:
  - that: history(load) is linearizable
script: register.js
faults:
  - {id: cut, at: 3s, for: 2s, inject: partition, groups: [[n1], [n2, n3]]}
