# A dead Redis refuses connections, so a lookup goes to the database after one round trip.
scenario: v1
name: cache-refused
duration: 20s
components:
  app:
    kind: service
    call-timeout: 5s
    endpoints: {item: {steps: [{call: redis, on-miss: [{call: db}]}]}}
  db: {kind: database}
designs:
  cache: {components: {redis: {kind: cache, of: db}}}
  sentinel:
    components:
      redis: {product: redis-sentinel}
      app: {endpoints: {item: {steps: [{call: redis, hit-ratio: 90%, on-miss: [{call: db}]}]}}}
workload: [{name: users, target: app, rate: 20/s, keys: {count: 100, preload: true}, mix: {read: 100%}, timeout: 10s}]
faults: [{id: down, at: 5s, for: 12s, inject: crash, service: redis}]
expect: [{that: p99(latency) < 10ms, during: 6s..16s}, {that: availability == 100%}]
