scenario: v1
name: orders
duration: 60s
topology: {regions: {eu: {nodes: [p1, p2, p3, k, w]}}}
components:
  api: {kind: service, calls: [kafka], runs-on: [w]}
  kafka: {kind: message-broker, runs-on: [k]}
  billing: {kind: consumers, of: kafka, into: pg, once: true, start: earliest, runs-on: [w]}
  pg: {product: patroni, kind: kv-store, runs-on: [p1, p2, p3]}
workload: [{name: orders, target: api, rate: 50/s, mix: {write: 100%}, lasts: 20s}]
faults:
  - {id: lag, at: 8s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
  - {id: die, at: 10s, for: 40s, inject: crash, nodes: [p1]}
