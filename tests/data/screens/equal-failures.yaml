# The table shows that about 39% of the requests fail in both designs.
scenario: v1
name: equal-failures
duration: 10s
params: {members: 3}
matrix: {members: [3, 5]}
topology: {regions: {dc: {nodes: "${members}", cores: 1}}}
components: {db: {product: etcd, cpu: {read: 20ms, write: 20ms, max-wait: 200ms}}}
workload: [{name: users, target: db, rate: 120/s, mix: {write: 100%}, keys: {count: 100000}}]
