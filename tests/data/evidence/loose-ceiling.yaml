# A ceiling on throughput does not expect the outage. Right: the latency is unknown.
scenario: v1
name: loose-ceiling
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 3s, inject: crash, service: db}]
expect:
  - {that: "p99(latency) < 50ms"}
  - {that: "throughput < 1000/s"}
