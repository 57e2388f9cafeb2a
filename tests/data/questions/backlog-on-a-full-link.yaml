# https://github.com/LMFDB/lmfdb/issues/1318
# Is w: 1 enough for bulk inserts with remote secondaries? They lag, but the primary stays, because the oplog has a
# dedicated connection (MongoDB, src/mongo/db/repl/README.md, "Oplog Fetching").
# screen: flow control throttles
# not: demoted itself
scenario: v1
name: backlog-on-a-full-link
duration: 30s
topology:
  regions: {home: {nodes: 1}, r1: {nodes: 1}, r2: {nodes: 1}}
  links:
    - {between: [home, r1], latency: 40ms, bandwidth: 20Mbit/s}
    - {between: [home, r2], latency: 40ms, bandwidth: 20Mbit/s}
components: {db: {product: mongodb, w: 1}}
workload: [{name: loader, target: db, clients: {home: 1}, think: 100ms, value: 1MB, mix: {write: 100%}, keys: {count: 1000}}]
expect: [{that: elections == 0}]
