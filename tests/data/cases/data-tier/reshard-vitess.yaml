# Vitess with its defaults must move keys.
scenario: v1
name: vitess-reshard
duration: 20s
components: {db: {product: vitess}}
workload: [{name: u, target: db, rate: 20/s}]
faults: [{id: grow, at: 12s, inject: add-shard, component: db}]
expect: [{that: lost_writes == 0}]
