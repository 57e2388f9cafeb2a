# Four cores of 10 ms serve 400/s, so 200 clients wait 0.5 s each. PostgreSQL has no limit on that wait.
scenario: v1
name: postgres-queues
duration: 6s
warmup: 2s
components:
  db: {product: patroni, cpu: {read: 10ms, write: 10ms, threads: 4}}
workload: [{name: users, target: db, clients: 200, think: 0s, timeout: 30s, mix: {read: 100%}, keys: {count: 1000, preload: true}}]
expect: [{that: availability == 100%}, {that: p50(latency) > 450ms}]
