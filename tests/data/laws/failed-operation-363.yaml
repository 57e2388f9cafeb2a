scenario: v1
name: failed-operations
seed: 363
duration: 12s
topology: {regions: {lab: {nodes: [a1, a2, a3, b1, b2, b3]} } }
components:
  sql1: {kind: database, isolation: serializable, runs-on: [b1, b2, b3]}
workload:
  - {name: w, target: sql1, clients: {lab: 6}, rate: 40/s, keys: {count: 2 }, starts: 2s,
     lasts: 7s, timeout: 600ms, kind: list-append, retry: {max: 2, attempt-timeout: 150ms, backoff: 10ms} }
faults:
  - {id: slow, at: 2s, for: 7s, inject: latency, regions: [lab], add: "exponential(50ms)"}
  - {id: twice, at: 2s, for: 6s, inject: duplicate, share: 60%, regions: [lab] }
  - {id: down, at: 4s, for: 800ms, every: 2s, until: 9s, inject: crash, lose-unsynced: false }
