scenario: v1
name: cold-cache
duration: 40s
components:
  db: {kind: database, capacity: 200/s}
  cache: {kind: cache, of: db, entries: 2000, ttl: 10m, warm: true}
designs:
  unlimited-queue: {}
  shed-load: {components: {db: {queue: {limit: 20}}}}
workload: [{name: users, target: cache, rate: 500/s, keys: {count: 2000, preload: true}, mix: {read: 99%, write: 1%}}]
faults: [{id: flush, at: 10s, inject: cache-flush, component: cache}]
expect:
  - {that: availability < 50%, during: 30s..40s, when: {design: unlimited-queue}}
  - {that: availability > 99%, during: 30s..40s, when: {design: shed-load}}
