scenario: v1
name: messages
duration: 8s
topology:
  regions:
    lab: {nodes: [n1, n2, n3, c1, c2, c3]}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}
components:
  orders:
    kind: message-broker
    runs-on: [n1, n2, n3]
    partitions: 12
    replicas: 3
    min-in-sync: 2
  billing:
    kind: consumers
    of: orders
    runs-on: [c1, c2, c3]
    members: 3
    start: earliest
    work: 100us
workload:
  - name: shop
    kind: messages
    clients: {lab: 4}
    target: orders
    rate: 3000/s
    keys: {count: 1000, pick: uniform}
expect:
  - that: history(shop) is at-least-once
  - that: history(shop) is in-order
  - that: lost_writes == 0
