# The second fault waits for the end of the split, and it takes place. The split therefore counts as done.
scenario: v1
name: finished-move
duration: 8s
components: {db: {product: vitess, shards: 2, durability-policy: semi_sync}}
workload: [{name: users, target: db, rate: 20/s}]
faults:
  - {id: split, at: 4s, inject: split-shard, component: db, shard: 0}
  - {id: crash, upon: resharding-done, inject: crash, roles: [primary]}
expect: [{that: lost_writes == 0}]
