# The load ends before the outage. Right: unknown.
scenario: v1
name: load-ended
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s, lasts: 8s}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
expect:
  - {that: "availability > 99%"}
