# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: swarm
title: "Raft under random faults (swarm testing): does it stay linearizable and recover?"
description: >
  Each seed selects the fault types, their timing and their severity. The run's scenario.resolved.yaml lists them.
  The history must be linearizable, and no acknowledged write may be lost. All faults heal at 30 s, and clients must
  be served again within 5 s. At most one node's disk loses synced data, which Raft must tolerate.
tags: [swarm, raft, safety, liveness]

seed: 1
duration: 45s
warmup: 2s

matrix:
  seed: [1, 2, 3, 4, 5, 6, 7, 8]

topology:
  regions:
    lab: {zones: [a, b, c], nodes: 5}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}

components:
  store:
    kind: kv-store
    consistency: linearizable

workload:
  - name: clerks
    clients: {lab: 6}
    target: store
    rate: 100/s
    keys: 8
    mix: {read: 50%, write: 45%, cas: 5%}
    timeout: 1s
    retry: {max: 3, attempt-timeout: 250ms}

swarm: {at: 3s}

liveness: {heal-at: 30s, must-progress-within: 5s}

expect:
  - history(clerks) is linearizable
  - lost_writes == 0
  - converged within 14s

reached: [leader-elected]

report:
  store: lean
