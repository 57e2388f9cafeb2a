scenario: v1
name: primary-crash
duration: 70s                      # simulated time
components:
  db: {product: patroni, ttl: 30, loop_wait: 10}
workload:
  - {name: users, target: db, rate: 50/s}
faults:
  - {id: crash, at: 10s, inject: crash, roles: [primary]}
expect:
  - that: rto > 20s
  - that: rto < 35s
