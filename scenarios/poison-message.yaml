# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: poison-message
title: "Poison messages in Kafka and RabbitMQ: does retrying, skipping or dead-lettering keep consumers moving?"
description: >
  Three consumers read orders from a Kafka topic with six partitions, a RabbitMQ classic queue or a quorum queue.
  One order in a thousand always fails. With unlimited retries, each Kafka partition stops at its first poison
  message, and each consumer of the classic queue ends up retrying one forever. A quorum queue dead-letters the
  message at its delivery limit of 20. Consumers that skip or dead-letter the message immediately build up no lag.
tags: [messaging, log, queue, dead-letter, kafka, rabbitmq]

seed: 11
duration: 90s
warmup: 10s

params: {design: log-retry, broker: topic, prefetch: none, then: retry}

matrix:
  design: [log-retry, log-skip, log-dead-letter, classic-retry, classic-dead-letter, quorum-retry]
  include:
    - {design: log-retry}
    - {design: log-skip, then: skip}
    - {design: log-dead-letter, then: dead-letter}
    - {design: classic-retry, broker: classic, prefetch: 1}
    - {design: classic-dead-letter, broker: classic, prefetch: 1, then: dead-letter}
    - {design: quorum-retry, broker: quorum, prefetch: 1}

topology:
  regions:
    lab: {nodes: [b1, b2, b3, w1, w2, w3]}

components:
  topic: {kind: message-broker, mode: log, partitions: 6, runs-on: [b1, b2, b3]}
  classic: {kind: message-broker, mode: classic-queue, dead-letter: aside, runs-on: [b1]}
  quorum: {kind: message-broker, mode: quorum-queue, dead-letter: aside, runs-on: [b1, b2, b3]}
  aside: {kind: message-broker, mode: quorum-queue, runs-on: [b1, b2, b3]}
  billing:
    kind: consumers
    of: ${broker}
    runs-on: [w1, w2, w3]
    members: 3
    work: 5ms
    prefetch: ${prefetch}
    poison: 0.1%
    on-poison: ${then}

workload:
  - name: shop
    kind: messages
    clients: {lab: 4}
    target: ${broker}
    starts: 8s                    # after the consumer group has assigned its partitions
    rate: 200/s
    keys: {count: 1000, pick: uniform}
    drain: 10s

expect:
  - that: billing.done < 11000              # of 16,000; each partition stops after about 1,000
    when: {design: log-retry}
  - that: billing.done < 2000               # each consumer is stuck on one poison message
    when: {design: classic-retry}
  - that: max(aside.ready) > 10             # poison messages end up in the dead-letter queue
    when: {design: quorum-retry}
  - that: max(billing.lag) < 100            # and the remaining messages keep flowing
    when: {design: quorum-retry}
  - that: max(billing.lag) < 100
    unless: {then: retry}

report:
  compare: {by: design}
  store: lean
