# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: polly-policies
title: "Polly retry, circuit breaker, hedging and other strategies: which help when one of three replicas is slow?"
description: >
  One of three backend replicas gets 300 ms of extra latency for 10 s, and calls time out after 200 ms. The same
  load goes through real Polly pipelines with only that timeout, or with retries, budgeted retries, a circuit
  breaker, hedging, a bulkhead, a rate limiter or a fallback. A ninth design uses outlier ejection in the load
  balancer. Compare availability during the fault and the number of attempts per call.
tags: [services, polly, resilience]

seed: 9
duration: 60s
warmup: 5s

params: {policy: none}

matrix:
  policy: [none, retry, budget, breaker, hedge, bulkhead, rate-limit, fallback, eject]

topology:
  regions:
    lab: {nodes: [n1, n2, n3, n4]}
  links:
    - within: [lab]
      latency: {p50: 500us, p99: 2ms}

components:
  backend:
    kind: service
    runs-on: [n1, n2, n3]
    replicas: 3
    workers: 4
    service-time: exponential(5ms)
    queue: {limit: 200, when-full: reject}
  none: {kind: service, runs-on: [n4], workers: 200, calls: [backend], policy: {timeout: 200ms}}
  retry:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, retry: {max: 3, backoff: 20ms}}
  budget:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, retry: {max: 3, backoff: 20ms, budget: 10%}}
  breaker:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, circuit-breaker: {failure-ratio: 25%, window: 2s, open-for: 1s}}
  hedge: {kind: service, runs-on: [n4], workers: 200, calls: [backend], policy: {timeout: 200ms, hedge: {after: 30ms}}}
  bulkhead:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, bulkhead: {limit: 15}}
  rate-limit:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, rate-limit: {rate: 200/s, burst: 20}}
  fallback:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms, fallback: {answer: nothing}}
  eject:
    kind: service
    runs-on: [n4]
    workers: 200
    calls: [backend]
    policy: {timeout: 200ms}
    balance: {outliers: {failures: 5, for: 10s, always-one: true}}

workload:
  - name: users
    clients: {lab: 10}
    target: ${policy}
    rate: 400/s
    mix: {read: 100%}
    timeout: 2s

faults:
  - {id: slow, at: 20s, for: 10s, inject: latency, nodes: [n1], add: 300ms}

expect:
  - that: availability >= 99.9%
    during: 5s..20s
    unless: {policy: rate-limit}
  - that: availability < 75%                    # a third of the calls go to the slow replica
    during: slow
    when: {policy: none}
  - that: availability >= 98%                   # one call in 81 reaches the slow replica four times
    during: slow
    when: {policy: retry}
  - that: retry.attempts / retry.calls > 1.05   # retries add load
    when: {policy: retry}
  - that: budget.attempts / budget.calls < 1.05
    when: {policy: budget}
  - that: availability < 50%                    # one breaker covers all replicas, so it also blocks the healthy two
    during: slow
    when: {policy: breaker}
  - that: breaker.attempts / breaker.calls < 0.95   # but it reduces the load on the backend
    when: {policy: breaker}
  - that: availability >= 85%
    during: slow
    when: {policy: hedge}
  - that: p99(latency) < 60ms                   # the hedged request avoids the wait for the slow replica
    when: {policy: hedge}
  - that: bulkhead.turned-away > 100            # calls to the slow replica fill the bulkhead
    when: {policy: bulkhead}
  - that: max(bulkhead.present) <= 15           # concurrency stays within the limit
    when: {policy: bulkhead}
  - that: rate(rate-limit.attempts) <= 201/s    # of the 400/s offered
    when: {policy: rate-limit}
  - that: availability == 100%                  # fallback responses count as successes
    when: {policy: fallback}
  - that: availability >= 98%                   # the slow replica is ejected after five failures
    during: slow
    when: {policy: eject}
  - that: eject.ejections >= 1
    when: {policy: eject}
  - that: fallback.fallbacks > 1000
    when: {policy: fallback}

report:
  compare: {by: policy}
  traces: 2%
  store: lean
