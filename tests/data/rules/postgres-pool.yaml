# 90 connections share one core. PostgreSQL refuses none, and each query takes 0.9 s.
scenario: v1
name: postgres-pool
duration: 12s
warmup: 3s
components: {db: {product: patroni, cpu: {read: 10ms, write: 10ms, threads: 1}}}
workload: [{name: users, target: db, clients: 90, think: 0s, timeout: 30s, mix: {read: 100%}, keys: {count: 10000, preload: true}}]
expect: [{that: availability == 100%}, {that: p50(latency) > 800ms}]
