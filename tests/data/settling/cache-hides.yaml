# The only database is gone, and the cache hides that for 5 min.
scenario: v1
name: cache-hides
duration: 20s
topology: {regions: {eu: {nodes: [d1, c1]}}}
components:
  cache: {kind: cache, of: db, ttl: 5m, runs-on: [c1]}
  db: {kind: kv-store, consistency: linearizable, runs-on: [d1]}
workload: [{name: users, target: cache, clients: {eu: 2}, rate: 10/s, keys: {count: 5, preload: true}, mix: {read: 100%}}]
