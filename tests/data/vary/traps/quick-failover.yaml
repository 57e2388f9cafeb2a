# The master restarts without its data. A quick failover only beats this restart, whereas a synced log survives any.
scenario: v1
name: quick-failover
duration: 30s
topology: {regions: {dc: {nodes: [r1, r2]}}}
components: {db: {product: redis-sentinel}}
workload: [{name: users, target: db, clients: {dc: 2}, rate: 10/s, keys: {count: 10000}, mix: {write: 100%}}]
faults: [{id: boom, at: 10s, for: 5s, inject: crash, roles: [primary]}]
expect: [{that: lost_writes == 0}]
