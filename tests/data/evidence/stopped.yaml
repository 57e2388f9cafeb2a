# The run stops 1 s into an outage of 15 s. Right: unknown.
scenario: v1
name: stopped
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 10s, for: 15s, inject: crash, service: db}]
stop: [{when: error_rate > 50%}]
expect:
  - {that: "unavailability < 10s"}
