# The cache keeps each write for 5 min.
scenario: v1
name: write-behind-5m
duration: 20s
topology: {regions: {eu: {nodes: [d1, c1, c2]}}}
components:
  cache: {kind: cache, of: db, pattern: write-behind, flush-after: 5m, entries: 100000, runs-on: [c1, c2]}
  db: {kind: kv-store, consistency: linearizable, runs-on: [d1]}
workload: [{name: users, target: cache, clients: {eu: 2}, rate: 4/s, keys: {count: 100000}, mix: {write: 100%}}]
