# The p99 is about 142 ms (M/D/6), of which 90 ms is the wait for a connection.
scenario: v1
name: pool-wait
duration: 20s
warmup: 2s
components:
  db: {product: patroni}
  api: {kind: service, replicas: 1, workers: 200, pools: {db: {size: 6}}, endpoints: {pay: {run: pay}}}
workload: [{name: users, target: api, rate: 100/s, starts: 1s, keys: {count: 1000000}}]
script: |
  export const pay = (body, key) => db.transaction(async tx => { await tx.put(key, "paid"); await sleep(50); });
expect: [{that: p99(latency) < 100ms}]
