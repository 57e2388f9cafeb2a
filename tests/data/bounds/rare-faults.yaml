# Faults whose options matter only with a suitable workload or a second fault.
scenario: v1
name: rare-faults
duration: 6s
topology: {regions: {lab: {nodes: [n1, n2, n3, n4]}}}
components:
  db: {kind: database, shards: 2, replication: {factor: 3}}
  clocks: {kind: kv-store, protocol: multi-leader}
workload:
  - {name: writers, target: clocks, rate: 30/s, roam: 50%, keys: {count: 2}}
  - {name: users, target: db, rate: 30/s, timeout: 500ms, transport: tcp}
faults:
  - {id: split, inject: partition, nodes: [n1], clients: struck, at: 1s, for: 500ms}
  - {id: some, inject: partition, nodes: [n1, n2], mode: fixed, value: 1, at: 2s, for: 100ms}
  - {id: half, inject: partition, nodes: [n1, n2], mode: fixed-percent, percent: 50%, at: 2500ms, for: 100ms}
  - {id: jitter, inject: latency, add: 10ms, jitter: 5ms, correlation: 50%, at: 1s, for: 1s}
  - {id: loss, inject: packet-loss, loss: 20%, at: 1s, for: 300ms, every: 1s, until: 3s}
  - {id: storm, inject: retry-storm, workload: users, retries: 3, attempt-timeout: 5ms, at: 1s, for: 1s}
  - {id: twice, inject: duplicate-request, workload: users, share: 100%, after: 1ms, at: 1s, for: 1s}
  - {id: jump, inject: clock-jump, nodes: [n1], by: 1s, corrected-after: 100ms, slew-ppm: 500, at: 1s}
  - {id: lost, inject: lost-write, share: 50%, at: 1s, for: 3s}
  - {id: lying, inject: lying-fsync, share: 50%, at: 1s, for: 3s}
  - {id: move, inject: move-replica, component: db, shard: 0, at: 1s}
  - {id: churn, inject: churn, up: exponential(1s), down: 100ms, lose-unsynced: true, at: 3s}
