scenario: v1
name: orders
duration: 20s
topology:
  regions: {eu: {zones: [a, b, c], nodes: [p1, p2, p3, k1, k2, k3, w1, w2, w3]}}
components:
  api: {kind: service, calls: [outbox], runs-on: [w1, w2]}
  outbox: {kind: derived-store, by: outbox, source: pg, sink: kafka, reads: source, runs-on: [w1, w2]}
  pg: {product: patroni, runs-on: [p1, p2, p3]}
  kafka: {kind: message-broker, replicas: 3, runs-on: [k1, k2, k3]}
  billing: {kind: consumers, of: kafka, into: invoices, once: true, start: earliest, runs-on: [w2]}
  invoices: {kind: database, isolation: serializable, runs-on: [w3]}
workload: [{name: orders, target: api, rate: 50/s, lasts: 10s}]
expect:
  - that: availability >= 99%
  - that: lost_writes == 0
