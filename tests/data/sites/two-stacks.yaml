# Each site has its own Redis. An operator promotes west after 1 min + 10 s, and the router needs at most 62 s.
scenario: v1
name: two-stacks
duration: 3m
topology:
  regions: {east: {cloud: aws, zones: [a, b, c]}, west: {cloud: gcp, zones: [a, b, c]}, internet: {}}
components:
  dns: {kind: traffic-router, target: [app, app-west], order: [east, west]}
  app: &app {kind: service, servers: {east: 3}, cores: 8, workers: 28, calls: [redis, db]}
  redis: &redis {product: redis-sentinel, servers: {east: 3}, cores: 2}
  app-west: {<<: *app, servers: {west: 1}, calls: [redis-west, db]}
  redis-west: {<<: *redis, servers: {west: 3}}
  db: {product: patroni, servers: {east: 3, west: 1}, replication: {lag: 20s}, promote: {decision: 1m, takes: 10s}}
workload: {target: dns, clients: {internet: 10}, rate: 4/s, keys: 100000}
faults: {id: out, at: 30s, inject: cloud-outage, cloud: aws}
expect: [70s < rto < 110s, 8s < rpo < 11s, lost_writes > 0]
