scenario: v1
name: grow
duration: 60s
components:
  db: {product: vitess, shards: 2, durability-policy: semi_sync}
workload: [{name: users, target: db, rate: 50/s, keys: {count: 100000, preload: true}, value: 10KB}]
faults:
  - {id: split, at: 10s, inject: split-shard, component: db, shard: 0, move: {rate: 50MB/s}}
  - {id: crash, at: 15s, for: 30s, inject: crash, shards: [db.0], roles: [primary]}
expect: [{that: lost_writes == 0}]
