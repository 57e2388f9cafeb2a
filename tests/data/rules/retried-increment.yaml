scenario: v1
name: retried-increment
# Replies are lost, and the clients send their increments again. No server remembers a request, so they count twice.
duration: 12s
params: {product: patroni, transport: tcp}
matrix: {product: [patroni, mysql-orchestrator, redis-sentinel], transport: [datagrams, tcp]}
topology:
  regions: {dc: {zones: [a, b, c]}, app: {}}
  links: [{between: [dc, app], latency: 1ms}]
components:
  db: {product: "${product}"}
workload:
  - {name: users, kind: counter, target: db, clients: {app: 4}, rate: 20/s, mix: {write: 100%}, keys: {count: 1000}, timeout: 5s, lasts: 7s, transport: "${transport}", retry: {max: 3, attempt-timeout: 500ms}}
faults:
  - {id: replies-lost, at: 4s, for: 400ms, inject: partition, groups: [[dc], [app]], direction: from}
  - {id: longer, at: 5s, for: 2s, inject: partition, groups: [[dc], [app]], direction: from}
expect:
  - {that: duplicates > 0}
