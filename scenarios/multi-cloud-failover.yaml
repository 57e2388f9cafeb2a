# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: multi-cloud-failover
title: "Multi-cloud failover: how do replication mode and health check interval affect RPO and RTO?"
description: >
  An order service runs in two clouds, and DNS sends clients to aws-eu. The database has its primary in aws-eu, a
  standby in gcp-eu and a witness in a third cloud. After 2 s of packet loss, aws-eu fails permanently. DNS must
  detect the outage, cached records must expire, and the standby must win an election and take 15 s to be promoted.
  The replication mode determines data loss (RPO). More frequent health checks shorten the recovery time (RTO), but
  the 30 s DNS TTL limits the gain.
tags: [multi-cloud, disaster-recovery, primary-backup, services, routing, autoscaling, slo, polly]

seed: 5
duration: 5m
warmup: 30s

params: {replication: async, detection: 10s}

matrix:
  replication: [async, semi-sync, sync]
  detection: [2s, 10s]
  exclude:
    - {replication: sync, detection: 2s}

topology:
  regions:
    aws-eu: {cloud: aws, zones: [a, b, c], egress: $0.09/GB, node-hour: $0.20/h}
    gcp-eu: {cloud: gcp, zones: [a, b], egress: $0.12/GB, node-hour: $0.20/h}
    witness: {cloud: azure, zones: [a], node-hour: $0.01/h}
    internet: {}
  links:
    - {between: [aws-eu, gcp-eu], latency: {p50: 9ms, p99: 22ms}, bandwidth: 10Gbit/s}
    - {between: [internet, aws-eu], latency: {p50: 20ms, p99: 80ms}}
    - {between: [internet, gcp-eu], latency: {p50: 24ms, p99: 95ms}}

components:
  orders-db:
    kind: database
    primary: aws-eu
    replicas: [gcp-eu]
    replication: {mode: "${replication}", lag: {p50: 200ms, p99: 2s}}
    promote: {policy: auto, quorum: [aws-eu, gcp-eu, witness], takes: 15s}
  orders-api:
    kind: service
    runs-on: [aws-eu, gcp-eu]
    replicas: 4
    capacity: 150/s
    autoscale: {kind: hpa, target: {cpu: 65%}, min: 4, max: 10, startup: 25s}
    calls: [orders-db]
    policy:
      timeout: 800ms
      retry: {max: 2, backoff: "exponential(50ms, max=1s)", jitter: full, budget: 10%}
      circuit-breaker: {failure-ratio: 50%, window: 10s, min-calls: 20, open-for: 15s}
  edge:
    kind: traffic-router
    strategy: failover
    order: [aws-eu, gcp-eu]
    health: {every: "${detection}", unhealthy-after: 3, timeout: 2s}
    dns-ttl: 30s

workload:
  - name: buyers
    clients: {internet: 50}
    target: edge
    rate: 80/s
    op: place-order
    timeout: 3s

faults:
  - id: half-dead
    at: 118s
    for: 2s
    inject: packet-loss
    link: [internet, aws-eu]
    loss: 35%
  - id: blackout
    at: 120s
    inject: region-outage                    # no 'for', so the outage is permanent
    region: aws-eu

slo:
  - name: order placement
    good: place-order succeeded within 800ms
    objective: 99.9%
    window: 30d

reached: [endpoint-unhealthy, traffic-moved, failover]

expect:
  - that: rpo <= 10s
  - that: lost_writes(orders) > 0            # acknowledged before they reached the standby
    when: {replication: async}
  - that: rpo == 0s                          # acknowledged only after they reached the standby
    unless: {replication: async}
  - that: rto <= 75s
  - that: rto >= 30s                         # clients cache DNS records for 30 s
    when: {detection: 2s}
  - that: duplicates(orders) == 0            # retries did not place any order twice
  - that: alert(page) never fired            # the outage is too short for the one-hour alert window

report:
  compare: {by: [replication, detection]}
  store: lean
  table:
    time down (RTO): rto
    data lost (RPO): rpo
    lost writes: lost_writes
    p50 before the outage: p50(latency) during steady
