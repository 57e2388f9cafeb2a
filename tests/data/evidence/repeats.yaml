# The store is down whenever the fault is active. Right: no pass.
scenario: v1
name: repeats
duration: 100s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}}]
faults: [{id: out, at: 5s, for: 3s, every: 30s, inject: crash, service: db}]
expect:
  - {that: "availability > 85%", during: out}
