# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: queue-or-log
title: "Kafka topic or RabbitMQ quorum queue: how much do slow jobs and a worker crash delay other jobs?"
description: >
  Six workers process jobs that take 10 ms, except for 1% that take 2 s. Kafka assigns each partition to one worker,
  so a slow job blocks the jobs behind it (head-of-line blocking). A queue gives the next job to any free worker. At
  50 s one worker crashes. The queue's other workers keep taking jobs, but Kafka reassigns the worker's partitions
  only after its session times out. In return, only Kafka guarantees order. Compare end-to-end latency.
tags: [messaging, log, queue, delivery, kafka, rabbitmq]

seed: 7
duration: 150s

params: {by: log}

matrix:
  by: [log, queue]

topology:
  regions:
    lab: {nodes: [n1, n2, n3, w1, w2, w3, w4, w5, w6]}

components:
  log: {kind: message-broker, runs-on: [n1, n2, n3], mode: log, partitions: 12, replicas: 3, min-in-sync: 2}
  queue: {kind: message-broker, runs-on: [n1, n2, n3], mode: quorum-queue}
  of-log:
    kind: consumers
    of: log
    runs-on: [w1, w2, w3, w4, w5, w6]
    members: 6
    work: {mixture: [{weight: 99%, of: 10ms}, {weight: 1%, of: 2s}]}
    start: earliest
    commit: after
    poll-records: 10
  of-queue:
    kind: consumers
    of: queue
    runs-on: [w1, w2, w3, w4, w5, w6]
    members: 6
    work: {mixture: [{weight: 99%, of: 10ms}, {weight: 1%, of: 2s}]}
    prefetch: 1

workload:
  - name: jobs
    kind: messages
    clients: {lab: 4}
    target: ${by}
    rate: 80/s
    keys: {count: 1000, pick: uniform}
    drain: 50s

faults:
  - id: worker-dies
    at: 50s
    for: 30s
    inject: crash
    nodes: [w1]

expect:
  - that: p90(of-log.end-to-end) > 1s       # many jobs wait behind a slow one
    when: {by: log}
  - that: p50(of-queue.end-to-end) < 20ms
    when: {by: queue}
  - that: p99(of-log.end-to-end) > 30s      # two partitions stall until the session times out
    when: {by: log}
  - that: p95(of-queue.end-to-end) < 1s     # only the slow jobs and that of the crashed worker take long
    when: {by: queue}
  - that: history(jobs) is in-order         # the queue does not guarantee this
    when: {by: log}
  - that: history(jobs) is total-queue
    when: {by: queue}
  - that: lost_writes == 0

report:
  compare: {by: by}
  store: lean
