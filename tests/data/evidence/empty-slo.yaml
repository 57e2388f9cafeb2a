# The SLO's workload is misspelled, so it counts nothing. Right: unknown.
scenario: v1
name: empty-slo
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
slo: [{name: up, good: any succeeded, objective: 99.9%, workload: user, window: 40s}]
expect:
  - {that: "budget_used < 10%"}
