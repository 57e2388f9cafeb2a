# No request fails in the window. Right: no failure.
scenario: v1
name: budget-window
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
slo: [{name: up, good: any succeeded, objective: 99.9%, window: 40s}]
expect:
  - {that: "budget_used < 10%", during: 2s..8s}
