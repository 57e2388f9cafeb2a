# yaml-language-server: $schema=../src/Simulation.Scenarios/Schema/scenario.v1.schema.json
scenario: v1
name: mesh-retry-budget
title: "Service mesh retries with and without a retry budget: does one failing service overload a healthy one?"
description: >
  Requests pass through the page, cart and offers services. Offers calls stock and then advertisements. The mesh
  retries each failed call up to three times. While advertisements rejects all calls for 20 s, the retries multiply
  at each layer, up to 16 stock calls per page. That overloads stock and fails buyers, who call only stock. A retry
  budget of 20% keeps the buyers available. Source: Beyer et al., "Site Reliability Engineering", 2016, chapter 22.
tags: [services, mesh, retries, overload, linkerd]

seed: 7
duration: 60s
warmup: 5s

params: {budget: off}

matrix:
  budget: [off, 20%]

topology:
  regions:
    eu: {nodes: [n1, n2, n3, n4, n5, m1]}
  links:
    - within: [eu]
      latency: 500us

components:
  advertisements: {kind: service, runs-on: [n5], workers: 20}
  stock:
    kind: service
    runs-on: [n4]
    workers: 5
    service-time: exponential(10ms)
    queue: {limit: 100, when-full: reject}
  offers: {kind: service, runs-on: [n3], workers: 100, calls: [stock, advertisements]}
  cart: {kind: service, runs-on: [n2], workers: 100, calls: [offers]}
  page: {kind: service, runs-on: [n1], workers: 100, calls: [cart]}
  net:
    kind: mesh
    of: [page, cart, offers, stock, advertisements]
    runs-on: [m1]
    like: linkerd
    retries: {max: 3, retry-on: 5xx, budget: "${budget}"}

workload:
  - {name: visitors, clients: {eu: 20}, target: page, rate: 60/s, mix: {read: 100%}, timeout: 5s}
  - {name: buyers, clients: {eu: 20}, target: stock, rate: 200/s, mix: {read: 100%}, timeout: 1s}

faults:
  - {id: away, at: 20s, for: 20s, inject: reject, nodes: [n5]}

expect:
  - that: availability >= 99.5%
    during: 5s..20s
  - that: availability(workload=buyers) < 65%
    during: 22s..40s
    when: {budget: off}
  - that: availability(workload=buyers) >= 99.9%
    during: away
    when: {budget: 20%}
  - that: net.attempts / net.calls <= 1.2
    when: {budget: 20%}

report:
  compare: {by: budget}
  store: lean
