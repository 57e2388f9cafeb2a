scenario: v1
name: slow-shard
duration: 40s
components:
  api: {kind: service, calls: [db], pools: {db: {size: 10, timeout: 100ms}}}
  db: {kind: database, shards: 4}
workload:
  - {name: users, target: api, rate: 200/s, mix: {read: 100%}, keys: {count: 10000, preload: true}}
faults:
  - {id: slow, at: 10s, for: 20s, inject: slow-service, service: db, shards: [db.0], add: 500ms}
expect:
  - {that: availability > 35%, during: slow}
  - {that: availability < 45%, during: slow}
