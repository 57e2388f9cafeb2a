# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: spot-training
title: "ML training on spot instances: how do the checkpoint interval and gang scheduling affect completion time?"
description: >
  Two training jobs each need four of six spot nodes for eight hours. Each node is reclaimed every 12 hours on
  average, and its job then restarts from the last checkpoint. A checkpoint takes one minute. Checkpointing every 20
  minutes finishes sooner than every 2 minutes, every 4 hours or never. Without gang scheduling, the jobs each hold
  some of the nodes and deadlock.
tags: [pipelines, training, checkpoints]

seed: 1
duration: 48h

params: {every: 20m, gang: true}

matrix:
  every: [2m, 20m, 4h, "off"]
  gang: [true, false]
  exclude:
    - {every: 2m, gang: false}
    - {every: 4h, gang: false}
    - {every: "off", gang: false}

topology:
  regions:
    cloud: {nodes: [g1, g2, g3, g4, g5, g6, m1]}

components:
  training:
    kind: pipeline
    mode: dag
    runs-on: [g1, g2, g3, g4, g5, g6]
    master-on: m1
    steps:
      prepare: {takes: 10m, retry: {max: off}}
      ranking:
        after: [prepare]
        takes: 8h
        workers: 4
        gang: ${gang}
        setup: 2m
        checkpoint: {every: "${every}", cost: 1m}
        retry: {max: off}
      search:
        after: [prepare]
        takes: 8h
        workers: 4
        gang: ${gang}
        setup: 2m
        checkpoint: {every: "${every}", cost: 1m}
        retry: {max: off}

workload: []

faults:
  - id: taken-back
    at: 1h
    inject: churn
    nodes: [g1, g2, g3, g4, g5, g6]
    up: exponential(12h)
    down: exponential(10m)

expect:
  - that: max(training.step-time) > 22h       # a third of the time is spent on checkpoints
    when: {every: 2m}
  - that: max(training.step-time) < 22h       # the two jobs run one after the other
    when: {every: 20m, gang: "true"}
  - that: max(training.step-time) > 20h       # each interruption loses hours of work
    when: {every: 4h}
  - that: max(training.work-lost) > 2h        # an interruption loses all work, so a job may never finish
    when: {every: "off"}
  - that: training.steps-done == 3
    when: {every: 2m}
  - that: training.steps-done == 3
    when: {every: 20m, gang: "true"}
  - that: training.steps-done == 1            # the two partly scheduled jobs deadlock
    when: {gang: "false"}
  - that: max(training.gpu-idle) == 6
    when: {gang: "false"}

report:
  compare: {by: every}
  store: lean
