# Replicas miss writes in a partition, and clients move between them.
scenario: v1
name: values
duration: 4s
topology:
  regions: {us: {nodes: 5}, eu: {nodes: 5}}
  links: [{between: [us, eu], latency: 20ms}]
components:
  db: {kind: database, shards: 2, replication: {factor: 5, consistency: VALUE}}
workload: [{name: users, target: db, rate: 200/s, timeout: 200ms, keys: {count: 3}}]
faults:
  - {id: cut, at: 1s, for: 2s, inject: partition, groups: [[us], [eu]]}
  - {id: down, at: 1500ms, for: 1s, inject: crash, mode: fixed, value: 3}
  - {id: lossy, at: 0s, inject: packet-loss, loss: 10%}
