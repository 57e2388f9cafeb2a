# The crash is meant to test durability, which is checked. Right: a pass.
scenario: v1
name: crash-after-load
duration: 30s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s, lasts: 8s}]
faults: [{id: out, at: 12s, for: 5s, inject: crash, service: db}]
expect:
  - {that: "lost_writes == 0"}
  - {that: "stale_reads == 0"}
check: [{history: users, models: [linearizable]}]
