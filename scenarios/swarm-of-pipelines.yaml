# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm-of-pipelines
title: "Stream processing and ML pipelines under random faults: is each record counted once and the model deployed?"
description: >
  Each seed selects the fault types, their timing and their severity. One streaming job bills clicks from a broker
  into a store, and another counts records in windows. Pods on spot nodes train a model, which is evaluated as a
  canary and a shadow. All faults heal at 40 s. No record may be missing or duplicated, both jobs must resume, and
  the model must be registered once and end up serving. Disks may stall, fail or fill up, but they keep synced data,
  because each sink has only one disk.
tags: [swarm, streams, training, models, safety, flink]

seed: 1
duration: 240s
warmup: 2s

matrix:
  seed: [1, 2, 3, 4]

topology:
  regions:
    lab: {zones: [a, b, c], nodes: [n1, n2, n3, w1, w2]}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}

components:
  clicks: {kind: message-broker, runs-on: [n1, n2, n3], partitions: 2, replicas: 3, min-in-sync: 2, flush: always}
  store: {kind: kv-store, protocol: raft, runs-on: [n1, n2, n3]}
  billing:
    kind: pipeline
    of: clicks
    into: store
    runs-on: [w1, w2]
    parallel: 2
    window: off
    watermark: {every: 1s}
    checkpoint: {every: 3s, timeout: 5s, into: store}
    restart: exponential(500ms, max=5s)
    sink: transactional
  counting:
    kind: pipeline
    source: {rate: 10/s, partitions: 2, keys: 4}
    runs-on: [w1, w2]
    master-on: n1
    sink-on: n2
    parallel: 2
    window: {tumbling: 2s}
    watermark: {bound: 1s, every: 1s}
    checkpoint: {every: 2s, timeout: 3s, into: store}
    restart: exponential(500ms, max=5s)
    sink: transactional
  web: {kind: service, runs-on: [n3, w1], batch: {max: 4}}
  ranker:
    kind: model-registry
    store: store
    runs-on: [n2]
    serve: web
    poll: 3s
    versions: {v1: {quality: 0%, load: 1s}}        # so that the new model always wins its evaluation
    trained: [{quality: 90%, load: 1s}]
    canary: 30%
    shadow: 50%
    promotion: {labels: 10}
    drift: {window: 100, label-delay: 1s}
  gpus: {kind: cluster, runs-on: [n1, n3, w1, w2], spot: [n3, w1, w2]}
  training:
    kind: pipeline
    mode: dag
    cluster: gpus
    master-on: n2
    steps:
      fit:
        takes: 12s
        round: 1s
        workers: 2
        gang: true
        spot: true
        checkpoint: {every: 4s, cost: 500ms, on-notice: true}
        retry: {max: off}
      register: {after: [fit], takes: 1s, model: ranker, retry: {max: off}}

workload:
  - name: visitors
    kind: messages
    clients: {lab: 2}
    target: clicks
    rate: 5/s
    keys: {count: 10}
    producer: {attempt-timeout: 5s, timeout: 30s}
    drain: 120s
  - {name: users, clients: {lab: 2}, target: web, rate: 3/s, mix: {read: 100%}}

swarm:
  at: 3s
  without: [lost-write, lying-fsync, fsync-error-then-clean, bit-rot, misdirected-write]

liveness: {heal-at: 40s, must-progress-within: 75s}

expect:
  - that: history(visitors) is exactly-once
  - that: billing.repeated == 0
  - that: counting.missing == 0
  - that: counting.repeated == 0
  - that: billing.checkpoints >= 1
    during: 220s..240s
  - that: counting.results >= 1
    during: 220s..240s
  - that: ranker.trained == 1
  - that: ranker.rollbacks == 0
  - that: ranker.right / ranker.answers > 40%
    during: 220s..240s
  - that: ranker.canary-answers == 0
    during: 220s..240s

report:
  store: lean
