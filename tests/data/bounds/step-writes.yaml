# Steps that make their own writes, consumers that call an endpoint, and pods that are limited to some nodes.
scenario: v1
name: step-writes
duration: 10m
topology: {regions: {lab: {nodes: [n1, n2, n3]}}}
components:
  web:
    kind: service
    endpoints: &endpoints
      buy:
        steps:
          - {call: db, write: true, fail-fast: true, store-time: 5ms, store-errors: 10%}
          - {call: events, write: true}
  shop: {kind: cluster, deployments: {api: {runs-on: [n2], service: {endpoints: *endpoints}}}}
  db: {kind: kv-store, protocol: primary-backup}
  events: {kind: message-broker, mode: classic-queue}
  mail: {kind: service, endpoints: {health: {service-time: 1ms}, send: {service-time: 9ms}}}
  senders: {kind: consumers, of: events, into: mail, endpoint: send}
workload:
  - {name: direct, target: web, rate: 20/s}
  - {name: pods, target: shop.api, rate: 20/s}
faults: [{id: outage, inject: crash, service: db, at: 1s, for: 1s}]
