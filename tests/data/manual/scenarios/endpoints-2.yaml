scenario: v1
name: two-stores
duration: 10s
components:
  api:
    kind: service
    endpoints:
      order: {steps: [{call: sessions}, {call: orders, forward: true}, {call: audit, write: true}]}
  sessions: {product: redis-sentinel}
  orders: {product: patroni}
  audit: {kind: message-broker}
workload: [{name: users, target: api, endpoint: order, rate: 20/s, mix: {write: 100%}}]
expect: [{that: lost_writes == 0}]
