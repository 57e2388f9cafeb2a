# https://github.com/redis/redis/issues/3138
# A master of a Redis Cluster is cut off from the other servers, but not from the clients. Do they recover? Only if they
# ask another node for the slot map after CLUSTERDOWN, so the screen must say that these clients do.
# screen: clients reload the slot map
scenario: v1
name: clients-of-a-cut-off-master
duration: 20s
components: {db: {product: redis-cluster, cluster-node-timeout: 3000}}
workload: [{name: users, target: db, clients: 6, rate: 30/s, mix: {write: 100%}, keys: {count: 100000}}]
faults: [{id: cut, at: 3s, inject: partition, roles: [primary], mode: one, clients: spared}]
expect: [{that: availability > 99%, during: 12s..19s}]
