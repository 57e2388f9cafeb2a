# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-messages
title: "Kafka under random faults: is every acknowledged record processed, and in order?"
description: >
  Each seed selects the fault types, their timing and their severity. Brokers sync every record to disk, with
  min.insync.replicas=2. Consumers commit offsets after processing or in a transaction. All faults heal at 30 s. No
  acknowledged order may be lost, left unprocessed or reordered, and transactions must process each exactly once.
  Disks may stall, fail or fill up. Faults that lose synced data are excluded, because a broker with a truncated log
  can still become leader while the others are down, and no setting prevents that.
tags: [swarm, messaging, log, safety, kafka]

seed: 1
duration: 180s
warmup: 2s

params: {assign: range, commit: after}

matrix:
  assign: [range, cooperative-sticky, server]
  commit: [after, transaction]

topology:
  regions:
    lab: {zones: [a, b, c], nodes: [n1, n2, n3, c1, c2, c3]}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}

components:
  orders:
    kind: message-broker
    runs-on: [n1, n2, n3]
    partitions: 4
    replicas: 3
    min-in-sync: 2
    flush: always
  bills: {kind: message-broker, runs-on: [n1, n2, n3], partitions: 2, replicas: 3, min-in-sync: 2, flush: always}
  billing:
    kind: consumers
    of: orders
    into: bills
    runs-on: [c1, c2, c3]
    members: 3
    start: earliest
    assign: ${assign}
    commit: ${commit}
    session: 15s
    # Also the time that a consumer waits for its assignment if the response is lost.
    poll-interval-max: 15s

workload:
  - name: shop
    kind: messages
    clients: {lab: 4}
    target: orders
    rate: 20/s
    keys: {count: 40, pick: uniform}
    producer: {attempt-timeout: 5s, timeout: 30s}
    drain: 110s

swarm:
  at: 3s
  without: [lost-write, lying-fsync, fsync-error-then-clean, bit-rot, misdirected-write]

# A follower retries a fetch after 30 s without a response. Writes may wait for it until then.
liveness: {heal-at: 30s, must-progress-within: 35s}

expect:
  - that: lost_writes == 0
  - that: history(shop) is at-least-once
  - that: history(shop) is in-order
  - that: history(shop) is exactly-once
    when: {commit: transaction}

report:
  store: lean
