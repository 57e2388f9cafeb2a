# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: slo-burn-rate
title: "Multi-window SLO burn-rate alerts: how soon do they fire for an outage, a slow burn and a short spike?"
description: >
  The SLO is that 99.9% of requests succeed within 300 ms over 30 days. With 33% packet loss, the error budget burns
  more than 100 times too fast and the fast-burn alert fires within minutes. With 0.5% loss, it burns about 10 times
  too fast. That is below the fast-burn threshold but would exhaust the budget in three days, and the slow-burn
  alert fires after a few hours. A 5 s spike is too short to fire the fast-burn alert.
tags: [slo, alerts, observability]

seed: 21
duration: 6h
warmup: 5m

params: {trouble: outage, loss: 33%, for: 5h}
matrix:
  trouble: [outage, leak, spike]
  include:
    - {trouble: leak, loss: 0.5%}
    - {trouble: spike, loss: 50%, for: 5s}

topology:
  regions:
    eu: {nodes: [api-1, api-2]}
    internet: {}
  links:
    - within: [eu, internet]
      latency: {p50: 20ms, p99: 60ms}

components:
  api: {kind: service, workers: 50, service-time: {p50: 5ms, p99: 20ms}}

workload:
  - name: buyers
    clients: {internet: 10}
    target: api
    rate: 5/s
    keys: {count: 10}
    mix: {read: 100%}
    timeout: 2s
    # Without retransmission, each lost packet is an error.
    transport: datagrams

faults:
  - id: loss
    at: 10m
    for: ${for}
    inject: packet-loss
    loss: ${loss}

slo:
  - name: answered-soon
    good: read succeeded within 300ms
    objective: 99.9%
    window: 30d                              # longer than the run; earlier time is assumed to match the warm-up

expect:
  - that: alert(page) fired within 5m
    when: {trouble: outage}
    after: loss
  - that: alert(page) never fired
    when: {trouble: leak}
  - that: alert(page-slowly) fired within 4h # a 10x burn for 3.6 of 6 hours reaches the 6x threshold
    when: {trouble: leak}
    after: loss
  - that: time_to_alert(alert=page-slowly) > 2h
    when: {trouble: leak}
  - that: error_rate > 0.8%
    when: {trouble: leak}
    during: loss
  - that: error_rate < 1.2%
    when: {trouble: leak}
    during: loss
  - that: error_rate > 10%
    when: {trouble: outage}
    during: loss
  - that: alert(page) never fired
    when: {trouble: spike}
  - that: budget_used <= 5%
    when: {trouble: spike}
  - that: budget_used >= 100%                # five hours of this outage exhaust the 30-day budget
    when: {trouble: outage}

report:
  store: lean
