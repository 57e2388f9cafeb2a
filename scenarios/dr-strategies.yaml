# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: dr-strategies
title: "Backup and restore, pilot light, warm standby and active-active: what are their RPO, RTO and cost?"
description: >
  The primary cloud fails permanently at 150 s. Backup and restore copies data every minute and needs a human
  decision, new servers and a restore. Pilot light replicates continuously but must start its servers. Warm
  standby runs at reduced size and is promoted. Active-active serves from both regions at all times. Compare data
  loss (RPO), recovery time (RTO) and monthly cost. The names are from "Disaster Recovery of Workloads on AWS",
  2021. The times and prices are assumed.
tags: [disaster-recovery, multi-cloud, primary-backup, aws]

seed: 12
duration: 10m
warmup: 30s

topology:
  regions: {home: {cloud: aws}, refuge: {cloud: gcp}, internet: {}}
  links:
    - {between: [home, refuge], latency: {p50: 10ms, p99: 20ms}}
  cost: {leaving-cloud: $0.09/GB}

components:
  dns: {kind: traffic-router, order: [home, refuge], ttl: 10s, health: {every: 5s}}
  web: {kind: service, servers: {home: 2}, node-hour: $0.10, workers: 50, calls: [orders]}
  orders: {kind: database, servers: {home: 1, refuge: 1}, node-hour: $0.40}

designs:
  backup-restore:
    components:
      web: {cold: {servers: {refuge: 2}, takes: 3m}}
      orders:
        node-hour: {home: $0.40, refuge: $0.01}   # refuge only stores the backups
        replication: {lag: 60s}
        promote: {decision: 60s, takes: 5m}       # restoring 30 GB at 1 Gbit/s takes 4 min
  pilot-light:
    components:
      web: {cold: {servers: {refuge: 2}, takes: 3m}}
      orders: {replication: async, promote: {decision: 60s, takes: 30s}}
  warm-standby:
    components:
      web: {servers: {refuge: 1}}
      orders: {replication: async, promote: {decision: 60s, takes: 30s}}
  active-active:
    components:
      dns: {strategy: latency}
      web: {servers: {refuge: 2}}
      orders: {replication: {protocol: multi-leader}}

workload: {name: buyers, target: dns, clients: {internet: 10}, rate: 10/s, keys: 100000, timeout: 2s}

faults: {id: cloud-gone, at: 150s, inject: cloud-outage, cloud: aws}   # no 'for', so it is permanent

expect:
  # The last backup was taken at 120 s. The operator needs 60 s to decide and 5 min to restore.
  - {that: 28s < rpo <= 30s and 360s < rto < 380s, when: {design: backup-restore}}
  - {that: rpo < 1s, unless: {design: backup-restore}}
  # Three checks take 10 to 17 s, and the servers 3 min. Checks and the TTL then add up to 25 s.
  - {that: 190s < rto < 225s, when: {design: pilot-light}}
  - {that: 90s < rto < 100s, when: {design: warm-standby}}
  - {that: rto < 30s, when: {design: active-active}}
  # A month has 730 hours, at $0.61, $1.00, $1.10 and $1.20. Traffic adds a few dollars.
  - {that: $445 < cost < $455, when: {design: backup-restore}}
  - {that: $730 < cost < $740, when: {design: pilot-light}}
  - {that: $803 < cost < $813, when: {design: warm-standby}}
  - {that: $876 < cost < $886, when: {design: active-active}}

report:
  store: lean
