# 110 transactions are open on average. PostgreSQL refuses those above max_connections; 'workers' does not.
# The slow requests wait for a pooled connection.
scenario: v1
name: too-many-clients
duration: 8s
warmup: 2s
params: {limit: 100}
matrix: {limit: [100, 10]}
components:
  db: {product: patroni, workers: "${limit}"}
  api:
    kind: service
    replicas: 12
    workers: 200
    pools: {db: {size: 10, timeout: 1s}}
    endpoints: {pay: {run: pay}}
workload: [{name: users, target: api, endpoint: pay, rate: 200/s, roam: 100%, starts: 1s, timeout: 2s, keys: {count: 1000000}}]
script: |
  export const pay = (body, key) => db.transaction(async tx => { await tx.put(key, "paid"); await sleep(550); });
