# A real PostgreSQL 15 took 100 of 120 connections, and refused the others. Here, each query takes 10 ms of one core.
scenario: v1
name: max-connections
duration: 10s
warmup: 3s
params: {product: patroni}
matrix: {product: [patroni, mysql-orchestrator]}
components: {db: {product: "${product}", max_connections: 100, cpu: {read: 10ms, write: 10ms, threads: 1}}}
workload: [{name: users, target: db, rate: 200/s, timeout: 5s, mix: {read: 100%}, keys: {count: 10000, preload: true}}]
expect:
  - {that: throughput > 95/s}
  - {that: p50(latency) > 950ms}
  - {that: availability < 55%}
