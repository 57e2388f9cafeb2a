# The shard is added, and the requests after it succeed. Right: a pass.
scenario: v1
name: after-action
duration: 40s
components: {db: {kind: database, shards: 2}}
workload: [{name: users, target: db, rate: 20/s, keys: {count: 20}, starts: 1s}]
faults: [{id: f, at: 10s, inject: add-shard, component: db}]
expect:
  - {that: "availability > 99%", after: f}
