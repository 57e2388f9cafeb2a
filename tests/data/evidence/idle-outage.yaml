# The load starts at 10 s, and no request fails. Right: a pass.
scenario: v1
name: idle-outage
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 10s}]
expect:
  - {that: "unavailability < 5s"}
