# A control: Raft elects another leader.
scenario: v1
name: quick-election
duration: 20s
components: {db: {product: etcd}}
workload: [{name: users, target: db, rate: 20/s}]
