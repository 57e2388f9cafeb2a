# A fifth of 10 GB at 20 MiB/s takes 95 s, so it cannot finish within this run.
scenario: v1
name: reshard-preloaded
duration: 30s
components:
  db: {kind: database, shards: 4, replication: {factor: 3}}
workload:
  - {name: users, target: db, rate: 50/s, mix: {read: 95%, write: 5%}, keys: {count: 1000000, preload: true}, value: 10KB}
faults:
  - {id: grow, at: 5s, inject: add-shard, component: db, move: {rate: 20MiB/s}}
expect:
  - that: never resharding-done
