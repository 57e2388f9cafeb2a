# https://github.com/twitter/twemproxy/issues/134
# One of several clients cannot reach one memcached server. Do the clients disagree? Yes: its writes no longer
# invalidate that server's entries. The model relays its calls through another node, so the screen must say so.
# screen: stale reads +>= [1-9]
# not: cache-fallback
scenario: v1
name: one-client-loses-a-cache-node
duration: 15s
topology: {regions: {dc: {nodes: [a1, a2, m1, m2, d1]}}}
components:
  app: {kind: service, runs-on: [a1, a2], endpoints: {item: {steps: [{call: cache, on-miss: [{call: db}]}]}}}
  cache: {kind: cache, of: db, runs-on: [m1, m2], warm: true}
  db: {kind: database, runs-on: [d1]}
workload: [{name: users, target: app, rate: 100/s, roam: 100%, mix: {read: 80%, write: 20%}, keys: {count: 30, preload: true}}]
faults: [{id: cut, at: 3s, for: 8s, inject: partition, groups: [[a1], [m1]]}]
expect: [{that: stale_reads > 0}]
