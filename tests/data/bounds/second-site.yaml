# Cold servers and remote standbys that take over from a region that fails.
name: second-site
duration: 12s
topology: {regions: {east: {zones: [a, b, c]}, west: {}, internet: {}}}
components:
  dns: {kind: traffic-router, target: web, order: [east, west], dns-ttl: 1s, health: {every: 500ms, timeout: 400ms}}
  web: {kind: service, servers: {east: 1}, cold: {servers: {west: 1}, takes: 1s}}
  store:
    kind: kv-store
    protocol: primary-backup
    servers: {east: 3, west: 1}
    primary-backup: &failover {primary: east, remote: {at: west, decision: 1s, takes: 1s}}
  sql: {kind: database, runs-on: [store], replication: {protocol: primary-backup, factor: 4}, primary-backup: *failover}
  rows: {kind: database, runs-on: [store], isolation: serializable, replication: {protocol: primary-backup, factor: 4}, primary-backup: *failover}
  pair:
    kind: database
    runs-on: [store]
    primary: east/a
    replicas: [east/b, east/c, store-west-1]
    primary-backup: {remote: {at: store-west-1, decision: 1s, takes: 1s}}
  ledger:
    kind: database
    runs-on: [store]
    isolation: serializable
    primary: east/a
    replicas: [east/b, east/c, store-west-1]
    primary-backup: {remote: {at: store-west-1, decision: 1s, takes: 1s}}
workload:
  - {name: tellers, target: rows, clients: {internet: 1}, rate: 10/s}
  - {name: buyers, target: pair, clients: {internet: 1}, rate: 10/s}
  - {name: auditors, target: ledger, clients: {internet: 1}, rate: 10/s}
  - {name: visitors, target: dns, clients: {internet: 1}, rate: 10/s}
  - {name: users, target: store, clients: {internet: 1}, rate: 10/s}
  - {name: clerks, target: sql, clients: {internet: 1}, rate: 10/s}
faults: {at: 3s, inject: region-outage, region: east}
