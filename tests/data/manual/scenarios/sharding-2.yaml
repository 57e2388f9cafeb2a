scenario: v1
name: shard-down
duration: 14s
components: {db: {product: mongodb, shards: 4, placement: dedicated}}
workload: [{name: users, target: db, rate: 100/s, mix: {read: 100%}, keys: {count: 10000}}]
faults: [{id: down, at: 2s, for: 10s, inject: crash, shards: [db.0]}]
expect: [{that: availability > 70%, during: 4s..11s}, {that: availability < 80%, during: 4s..11s}]
