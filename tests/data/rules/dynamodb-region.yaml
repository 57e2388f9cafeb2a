# DynamoDB fails in one region. The application there has only that region's endpoint.
scenario: v1
name: dynamodb-region
duration: 40s
topology:
  regions: {east: {zones: [a, b, c]}, west: {zones: [a, b, c]}}
  links: [{between: [east, west], latency: 30ms}]
components:
  db: {product: dynamodb-global-tables}
  app: {kind: service, runs-on: [east], calls: [db]}
workload: [{name: users, target: app, clients: {east: 2}, rate: 20/s}]
faults: [{id: out, at: 10s, for: 20s, inject: crash, service: db, regions: [east]}]
expect: [{that: served < 5%, during: out}]
