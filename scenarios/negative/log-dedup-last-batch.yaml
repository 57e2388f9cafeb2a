# yaml-language-server: $schema=../../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: log-dedup-last-batch
title: "Planted bug: a Kafka leader deduplicates only the latest batch of each producer"
description: >
  An idempotent producer has up to five batches in flight. Several are replicated, but their acknowledgements
  are lost, and the leader crashes. The new leader rejects the retry of the oldest as out of order, so the
  producer bumps its epoch and sends them again. The duplicates expectation must fail. Redpanda added the window of
  five batches in redpanda-data/redpanda#3077.
tags: [negative, planted, messaging, kafka]

seed: 1
duration: 60s

topology:
  regions:
    lab: {nodes: [n1, n2, n3]}
    app: {}
  links: [{between: [lab, app], latency: 1ms}]

components:
  orders:
    kind: message-broker
    partitions: 3
    replicas: 3
    min-in-sync: 2
    planted: dedup-last-batch

workload:
  - name: shop
    kind: messages
    clients: {app: 1}
    target: orders
    rate: 100/s
    lasts: 6s
    keys: {count: 100, pick: uniform}

faults:
  - id: lost-replies
    at: 5s
    for: 1s
    inject: partition
    groups: [[n1], [app]]
    direction: from
  - id: leader-dies
    at: 5500ms
    inject: crash
    nodes: [n1]

expect:
  - that: duplicates == 0

report:
  store: lean
