# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: dr-strategies
title: A region is gone for good. What do four ways to be prepared lose, and how long do they take?
description: >
  Backup and restore ships a copy every minute and needs people, machines and a
  restore. Pilot light replicates all the time, but its machines must be started
  first. Warm standby runs, small, and takes over. Active-active serves from both
  sides all the time. The names are those of AWS, "Disaster Recovery of Workloads
  on AWS", 2021.
tags: [disaster-recovery, multi-cloud, primary-backup]

seed: 12
duration: 12m
warmup: 30s

params: {strategy: warm-standby, protocol: primary-backup, lag: 1s, detect: 10s, decision: 5s, takes: 10s, standby: $0.10/h}

matrix:
  strategy: [backup-restore, pilot-light, warm-standby, active-active]
  include:
    # standby: what the other side's machines cost while all is well; home's cost $0.40/h
    # lag: how old the copy is; decision: people; takes: start machines, restore 30 GB at 1 Gbit/s (4 minutes)
    - {strategy: backup-restore, protocol: primary-backup, lag: 60s, decision: 60s, takes: 5m, standby: $0.01/h}
    - {strategy: pilot-light, protocol: primary-backup, lag: 2s, decision: 60s, takes: 90s, standby: $0.03/h}
    - {strategy: warm-standby, protocol: primary-backup, lag: 1s, decision: 5s, takes: 10s, standby: $0.10/h}
    # multi-leader does not use the primary-backup settings, so they are at their defaults
    - {strategy: active-active, protocol: multi-leader, lag: off, detect: 1s, decision: 0s, takes: 0s, standby: $0.40/h}

topology:
  regions:
    home: {cloud: aws, nodes: [primary]}
    refuge: {cloud: gcp, nodes: [standby], node-hour: "${standby}"}
    elsewhere: {cloud: azure, nodes: [witness], node-hour: $0.01/h}
  links:
    - within: [home, refuge, elsewhere]
      latency: {p50: 500us, p99: 2ms}
    - between: [home, refuge]
      latency: {p50: 10ms, p99: 20ms}
    - between: [home, elsewhere]
      latency: {p50: 10ms, p99: 20ms}
    - between: [refuge, elsewhere]
      latency: {p50: 10ms, p99: 20ms}
  cost: {node-hour: $0.40/h, leaving-cloud: $0.09/GB}

components:
  orders:
    kind: kv-store
    protocol: ${protocol}
    runs-on: [primary, standby, witness]
    primary-backup:
      lag: ${lag}
      election-timeout: ${detect}
      witnesses: [witness]
      promotion: {decision: "${decision}", takes: "${takes}"}

workload:
  - name: buyers
    clients: {refuge: 10}
    target: orders
    rate: 40/s
    keys: {count: 500, pick: uniform}
    mix: {read: 60%, write: 40%}
    timeout: 2s
    retry: {max: 3, attempt-timeout: 500ms}

faults:
  - id: region-gone                          # no 'for': it does not come back
    at: 2m
    inject: region-outage
    region: home

expect:
  - that: rpo <= 65s
  - that: rpo >= 1s                          # a minute between two copies: some of it is always gone
    when: {strategy: backup-restore}
  - that: rpo <= 3s
    unless: {strategy: backup-restore}
  - that: rto >= 6m                          # detect, decide, and five minutes of restoring
    when: {strategy: backup-restore}
  - that: rto <= 7m
  - that: rto <= 3m
    when: {strategy: pilot-light}
  - that: rto <= 45s
    when: {strategy: warm-standby}
  - that: rto <= 2s
    when: {strategy: active-active}
  - that: cost < $400
    unless: {strategy: active-active}
  - that: cost > $550                        # both sides at full size, all the time
    when: {strategy: active-active}

report:
  compare: {by: strategy}
