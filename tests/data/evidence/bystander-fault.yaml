# The outage begins when the cache expires, and is due to 'out'. Right: a pass.
scenario: v1
name: bystander-fault
duration: 3m
components: {db: {kind: kv-store, protocol: raft}, cache: {kind: cache, of: db, ttl: 90s}, other: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: cache, rate: 10/s, starts: 1s, keys: {count: 5, preload: true}, mix: {read: 100%}}]
faults: [{id: out, at: 10s, for: 100s, inject: crash, service: db}, {id: blip, at: 60s, for: 1s, inject: crash, service: other}]
expect:
  - {that: "rto > 90s", during: out}
  - {that: "rto < 10s", during: blip}
