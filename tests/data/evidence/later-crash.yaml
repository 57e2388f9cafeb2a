# A later repetition hits the primary, and the outage takes 30 s. Right: a failure.
scenario: v1
name: later-crash
duration: 5m
components: {db: {product: patroni}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: out, at: 5s, for: 40s, every: 70s, inject: crash, mode: one}]
seed: 2
expect:
  - {that: "rto < 10s"}
  - {that: "unavailability < 10s", severity: warn}
