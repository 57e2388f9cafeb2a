# 120/s arrive and 100/s are served, so the wait grows by 0.2 s each second. After 5 s, every request times out.
scenario: v1
name: overload-collapses
duration: 20s
components:
  db: {product: patroni, cpu: {read: 10ms, write: 10ms, threads: 1}}
workload: [{name: users, target: db, rate: 120/s, mix: {read: 100%}, keys: {count: 1000, preload: true}}]
expect: [{that: availability < 1%, during: 10s..20s}]
