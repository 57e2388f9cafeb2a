# 95% of the requests fail. Right: unknown, as in compare and survey.
scenario: v1
name: survivors
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 3s, inject: crash, service: db}]
expect:
  - {that: "p99(latency) < 50ms"}
  - {that: "availability > 99%", severity: warn}
