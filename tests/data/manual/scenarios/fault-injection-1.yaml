scenario: v1
name: second-crash
duration: 20s
components: {db: {product: patroni}}
workload: [{name: users, target: db, rate: 20/s}]
faults:
  - {id: first, at: 5s, inject: crash, roles: [primary]}
  - {id: second, upon: failover, inject: crash, roles: [primary]}
expect: [{that: lost_writes == 0}]
