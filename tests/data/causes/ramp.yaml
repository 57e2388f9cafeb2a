scenario: v1
name: ramp
duration: 50s
components:
  api:
    kind: service
    replicas: 1
    workers: 100
    pools: {db: {size: 4, timeout: 500ms}}
    endpoints: {buy: {steps: [{call: recs, optional: true}, {hold: db, steps: [{call: pay}, {call: db}]}]}}
  recs: {kind: service, workers: 50}
  pay: {kind: service, replicas: 3, workers: 50, service-time: 98ms}
  db: {product: patroni}
workload: [{name: users, target: api, timeout: 2s, rate: 20/s, stages: [{to: 20/s, for: 20s}, {to: 60/s, for: 1s}]}]
designs:
  none: {}
  tiny-delay: {faults: [{id: harmless, at: 19s, for: 30s, inject: slow-service, service: pay, add: 100us}]}
