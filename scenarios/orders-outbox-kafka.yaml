# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: orders-outbox-kafka
title: "Orders through PostgreSQL and Kafka: do dual writes or an outbox lose or duplicate orders in a failover?"
description: >
  A service stores each order in PostgreSQL and publishes it to Kafka, and a consumer writes its invoice to a second
  database. First the service is cut off from Kafka and one instance crashes. With dual writes, requests fail, and some
  of their orders are stored but never published ("missed"). An outbox prevents that. Later the primary is cut off from
  its standbys for 2 s and crashes, and Patroni promotes a standby. Asynchronous replication loses the orders of those
  2 s, although nearly all were already invoiced ("orphaned"). Only an outbox with synchronous replication keeps
  orders and invoices in agreement.
tags: [postgresql, kafka, outbox, dual-writes, failover]

seed: 1
duration: 75s

params: {design: outbox, by: outbox, synchronous: false, replication: auto}

matrix:
  design: [dual-writes, outbox, outbox-sync]
  include:
    - {design: dual-writes, by: dual-writes, synchronous: false}
    - {design: outbox, by: outbox, synchronous: false}
    - {design: outbox-sync, by: outbox, synchronous: true}

topology:
  regions:
    eu: {zones: [a, b, c], nodes: [p1, p2, p3, k1, k2, k3, w1, w2, w3]}

components:
  api: {kind: service, calls: [store], runs-on: [w1, w2]}
  # Writes each order to pg and to kafka: one after the other, or through an outbox row in the order's transaction.
  store: {kind: derived-store, by: "${by}", source: pg, sink: kafka, reads: source, runs-on: [w1, w2]}
  pg:
    product: patroni
    synchronous_mode: ${synchronous}
    replication: {mode: "${replication}"}         # async, semi-sync or sync overrides synchronous_mode
    runs-on: [p1, p2, p3]
  kafka: {kind: message-broker, replicas: 3, min-in-sync: 2, placement: {across: zone}, runs-on: [k1, k2, k3]}
  billing: {kind: consumers, of: kafka, into: invoices, once: true, commit: after, start: earliest, runs-on: [w3]}
  invoices: {kind: database, isolation: serializable, runs-on: [w3]}

workload:
  - name: orders
    target: api
    rate: 25/s
    keys: {count: 100000}
    mix: {read: 0%, write: 100%}
    lasts: 60s                    # leaves time to deliver the last orders

faults:
  - {id: kafka-away, at: 4s, for: 3s, inject: partition, groups: [[w1, w2], [k1, k2, k3]]}
  - {id: service-crash, at: 6s, for: 1s, inject: crash, nodes: [w1]}
  - {id: lag, at: 15s, for: 2s, inject: partition, groups: [[p1], [p2, p3]]}
  - {id: primary-crash, at: 17s, for: 40s, inject: crash, nodes: [p1]}

expect:
  - that: availability < 10%                      # an order fails unless Kafka acknowledges it
    during: 4.5s..5.5s
    when: {design: dual-writes}
  - that: availability == 100%
    during: 4.5s..5.5s
    unless: {design: dual-writes}
  - that: missed_writes >= 15                     # orders that are stored but never published
    when: {design: dual-writes}
  - that: missed_writes == 0
    unless: {design: dual-writes}
  - that: lost_writes(component=pg) >= 25         # about 2 s of orders
    unless: {design: outbox-sync}
  - that: lost_writes(component=pg) <= 75
    unless: {design: outbox-sync}
  - that: orphaned_writes >= 25                   # invoices for orders that no longer exist
    unless: {design: outbox-sync}
  - that: lost_writes == 0
    when: {design: outbox-sync}
  - that: orphaned_writes == 0
    when: {design: outbox-sync}
  - that: history(orders) is exactly-once
    when: {design: outbox-sync}
  - that: lost_writes(component=invoices) == 0
  - that: duplicates == 0                         # the relay may publish twice, but the consumer is idempotent

reached: [failover]

report:
  compare: {by: design}
  store: lean
