# Five calls of 6 ms take far more than 33 ms, because api has one worker of 1 ms.
scenario: v1
name: default-worker
duration: 8s
components:
  db: {product: mysql-orchestrator, service-time: 6ms, workers: off}
  api:
    kind: service
    pools: {db: {size: 200}}
    endpoints: {get: {steps: [{call: db, repeat: 5}]}}
workload: [{name: users, target: api, endpoint: get, rate: 1000/s, mix: {read: 100%}}]
