scenario: v1
name: bill-every-order
title: Bill each order exactly once through Kafka
description: >
  A broker is cut off from the others, later one loses power, and then a consumer crashes three times. Every
  acknowledged order must get exactly one bill, and the shop must accept orders while a broker is down.
duration: 110s
matrix: {seed: [1, 2, 3, 4, 5]}
topology: {regions: {lab: {nodes: [n1, n2, n3, c1, c2]}}}
components:
  orders: {kind: message-broker, runs-on: [n1, n2, n3], partitions: 3, replicas: 3, min-in-sync: 1, session: 4s, heartbeat: 1s}
  bills: {kind: message-broker, runs-on: [n1, n2, n3], partitions: 3, replicas: 3, min-in-sync: 2}
  billing:
    kind: consumers
    of: orders
    into: bills
    runs-on: [c1, c2]
    members: 2
    start: earliest
    work: 20ms
    commit: auto
    session: 9s
workload:
  - name: shop
    kind: messages
    clients: {lab: 2}
    target: orders
    rate: 30/s
    producer: {acks: one, timeout: 4s, attempt-timeout: 1s}
    drain: 40s
faults:
  - {id: cut, at: 5s, for: 12s, inject: partition, groups: [[n1], [n2, n3]]}
  - {id: power, at: 25s, for: 25s, inject: crash, nodes: [n2]}
  - {id: consumer, at: 52s, for: 1s, every: 8s, until: 70s, inject: crash, nodes: [c1]}
expect:
  - {that: lost_writes == 0}
  - {that: history(shop) is exactly-once}
  - {that: availability >= 95%, during: 40s..48s}
x-exercise:
  order: 9
  topic: message queues
  change: [workload.shop.producer.acks, components.orders.min-in-sync, components.billing.commit]
  hints:
    - Which brokers have an order at the moment when the shop gets its acknowledgement?
    - A consumer does two things, writing the bill and committing its offset. What if it crashes between them?
    - "'simlab explain consumers' lists the ways to commit. One of them does both things atomically."
  solution: {workload.shop.producer.acks: all, components.orders.min-in-sync: 2, components.billing.commit: transaction}
  why: >
    With acks from all in-sync replicas, of which there must be two, every acknowledged order is on two brokers. The
    third broker may be down without stopping the shop. A transaction writes the bill and commits the offset atomically,
    so a crash between them neither repeats nor skips an order. These are Kafka's acks=all with min.insync.replicas=2,
    and its exactly-once semantics for consume-transform-produce.
  wrong:
    all three in sync:
      workload.shop.producer.acks: all
      components.orders.min-in-sync: 3
      components.billing.commit: transaction
    commit first:
      workload.shop.producer.acks: all
      components.orders.min-in-sync: 2
      components.billing.commit: before
    only the consumer: {components.billing.commit: transaction}
