# The file expects the outage, so the latency is meant for the survivors. Right: a pass.
scenario: v1
name: expected-outage
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 3s, inject: crash, service: db}]
expect:
  - {that: "p99(latency) < 50ms"}
  - {that: "availability < 10%"}
