# Only the requests to another store overlap the crash. Right: unknown.
scenario: v1
name: other-store
duration: 40s
components: {db: {kind: kv-store, protocol: raft}, other: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s, lasts: 8s}, {name: bg, target: other, rate: 5/s, starts: 1s}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
expect:
  - {that: "availability > 99%"}
  - {that: "availability(workload=users) > 99%"}
  - {that: "rto < 1s"}
