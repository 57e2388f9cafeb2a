# Four moves in a row must finish although a leader dies.
scenario: v1
name: reshard-stuck
duration: 70s
warmup: 3s
components:
  redis: {kind: cache, of: db, ttl: 60s, warm: true, entries: 5000}
  db: {kind: database, shards: 4, replication: {factor: 3}}
workload:
  - {name: users, target: redis, rate: 200/s, mix: {read: 80%, write: 20%}, keys: {count: 2000, preload: true}, value: 10KB}
faults:
  - {id: grow5, at: 10s, inject: add-shard, component: db, move: {rate: 1MiB/s}}
  - {id: grow6, at: 15s, inject: add-shard, component: db, move: {rate: 1MiB/s}}
  - {id: grow7, at: 20s, inject: add-shard, component: db, move: {rate: 1MiB/s}}
  - {id: grow8, at: 25s, inject: add-shard, component: db, move: {rate: 1MiB/s}}
  - {id: die, at: 17s, inject: crash, shards: [db.1], roles: [leader]}
expect: [{that: lost_writes == 0}]
