scenario: v1
name: tenants
duration: 60s
components:
  api: {kind: service, workers: 30, while-waiting: held, queue: {limit: 10}, calls: [data]}
  data: {kind: key-router, routes: [{keys: "whale*", to: pg-a}, {to: pg-b}]}
  pg-a: {product: patroni}
  pg-b: {product: patroni}
designs:
  shared: {}
  pooled: {components: {api: {pools: {data: {size: 10, timeout: 100ms}}}}}
workload:
  - {name: whale, target: api, rate: 60/s, timeout: 2s, keys: {prefix: whale}}
  - {name: others, target: api, rate: 40/s, timeout: 2s, keys: {prefix: small}}
faults: [{id: failover, at: 10s, for: 45s, inject: crash, service: pg-a, roles: [primary]}]
expect:
  - {that: availability(workload=others) < 60%, during: 11s..28s, when: {design: shared}}
  - {that: availability(workload=others) == 100%, during: 11s..28s, when: {design: pooled}}
