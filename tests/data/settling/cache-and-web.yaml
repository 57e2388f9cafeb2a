# Zone a has the only database and a web server. The short outage of the web tier ends while the cache hides the rest.
scenario: v1
name: cache-and-web
duration: 20s
topology: {regions: {eu: {zones: [a, b], nodes: [d1, c1, w1, w2]}}}
components:
  web: {kind: service, calls: [cache], runs-on: [w1, w2]}
  cache: {kind: cache, of: db, ttl: 5m, runs-on: [c1]}
  db: {kind: kv-store, consistency: linearizable, runs-on: [d1]}
workload: [{name: users, target: web, clients: {eu: 4}, rate: 10/s, keys: {count: 5, preload: true}, mix: {read: 100%}}]
