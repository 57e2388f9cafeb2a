scenario: v1
name: shop
duration: 30s
components:
  web:
    kind: service
    workers: 12
    while-waiting: held
    endpoints:
      product:
        route: GET /product
        service-time: 10ms
        steps:
          - parallel:
              - {call: catalog, endpoint: item, policy: {timeout: 800ms, retry: {max: 1}}}
              - {call: recs, optional: true, policy: {timeout: 300ms}}
      health: {service-time: 1ms}
  catalog:
    kind: service
    workers: 4
    endpoints:
      item:
        steps: [{call: store, probability: 40%}]
  recs: {kind: service}
  store: {kind: service, workers: 2, service-time: 30ms}
workload: [{name: product, target: web, endpoint: product, rate: 20/s, fail-fast: true}]
faults: [{id: outage, inject: crash, service: recs, at: 10s, for: 10s}]
expect:
  - that: web.failures(endpoint=product) == 0
  - that: p99(web.latency, endpoint=product) < 300ms
