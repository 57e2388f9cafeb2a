# Right: a pass.
scenario: v1
name: z
duration: 10s
components: {db: {kind: database}, cache: {kind: cache, of: db, ttl: 1h}}
workload: [{name: u, target: cache, rate: 20/s, mix: {read: 100%}, keys: {count: 2, preload: true}, lasts: 7s}]
expect: [{that: cache.misses == 0, during: 3s..6s}, {that: operations == 0, during: 8s..10s}]
