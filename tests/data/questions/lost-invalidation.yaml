# https://github.com/redis/redis/issues/11767
# Does a near cache stay stale after it misses an invalidation? Yes, beyond the reconnection.
# screen: a cached copy of data from db was out of date
scenario: v1
name: lost-invalidation
duration: 27s
topology: {regions: {dc: {nodes: [a, b, c]}}}
components:
  db: {kind: kv-store, consistency: linearizable}
  cache: {kind: cache, of: db, near: {entries: 100, ttl: 30s}, invalidate: {by: lossy}}
workload: [{name: users, target: cache, clients: 6, rate: 200/s, keys: {count: 100, preload: true}, mix: {read: 98%, write: 2%}}]
faults: [{id: disconnect, at: 10s, for: 2s, inject: partition, groups: [[c], [a, b]]}]
expect: [{that: max(staleness) > 3s}]
