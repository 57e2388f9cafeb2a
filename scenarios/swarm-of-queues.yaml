# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-queues
title: "RabbitMQ quorum and classic queues under random faults: is every confirmed message delivered?"
description: >
  Each seed selects the fault types, their timing and their severity. A quorum queue confirms a message once a
  majority has it on disk, and a classic queue once its only node does. Consumers acknowledge after processing. All
  faults heal at 30 s. No confirmed message may be lost or left unprocessed. Disks may stall, fail or fill up, but
  they keep synced data. A classic queue confirms before it syncs, so seeds with a power failure can fail.
tags: [swarm, messaging, queue, safety, rabbitmq]

seed: 1
duration: 180s
warmup: 2s

params: {mode: quorum-queue}

matrix:
  mode: [quorum-queue, classic-queue]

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
    mode: ${mode}
  billing:
    kind: consumers
    of: orders
    runs-on: [c1, c2, c3]
    members: 3
    prefetch: 10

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

liveness: {heal-at: 30s, must-progress-within: 35s}

expect:
  - that: lost_writes == 0
  - that: history(shop) is at-least-once
  - that: history(shop) is total-queue

report:
  store: lean
