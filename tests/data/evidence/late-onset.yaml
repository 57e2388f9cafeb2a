# The cache expires at 91 s, and no request succeeds again. Right: a failure.
scenario: v1
name: late-onset
duration: 3m
components: {db: {kind: kv-store, protocol: raft}, cache: {kind: cache, of: db, ttl: 90s}}
workload: [{name: users, target: cache, rate: 10/s, starts: 1s, keys: {count: 5, preload: true}, mix: {read: 100%}}]
faults: [{id: out, at: 10s, inject: crash, service: db}]
expect:
  - {that: "rto < 10s"}
  - {that: "availability > 99%", severity: warn}
