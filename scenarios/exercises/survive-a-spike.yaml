scenario: v1
name: survive-a-spike
title: Recover from a spike, and still hide a lossy network
description: >
  The API can serve 100 requests/s, and gets 60. First the network drops 3% of the messages, which users must not
  notice. Then the load triples for 5 s. Five seconds after that, the API must serve everyone again.
duration: 45s
warmup: 2s
matrix: {seed: [1, 2, 3, 4, 5]}
topology: {regions: {eu: {nodes: [n1]}}}
components:
  api:
    kind: service
    workers: 2
    service-time: exponential(20ms)
    queue: {limit: 2000, when-full: reject}
workload:
  - name: users
    clients: {eu: 4}
    target: api
    rate: 60/s
    mix: {read: 100%}
    timeout: 1s
    # Without retransmission, only a retry repairs a lost packet.
    transport: datagrams
    retry: {max: 3, attempt-timeout: 250ms, backoff: 10ms}
faults:
  - {id: loss, at: 4s, for: 12s, inject: packet-loss, loss: 3%}
  - {id: spike, at: 20s, for: 5s, inject: load-spike, workload: users, factor: 3}
expect:
  - {that: availability >= 99%, during: loss}
  - {that: availability >= 99%, during: 30s..44s}
x-exercise:
  order: 8
  topic: service calls, retries and overload
  change: [workload.users.retry, components.api.queue]
  hints:
    - The spike is over at 25 s. Where does the load at 35 s come from?
    - How long does a request wait in a full queue, and how long does its client wait?
  solution: {components.api.queue.limit: 10}
  why: >
    In a long queue, every request waits longer than its client does. The API then works only for clients that have
    left, and their retries keep the queue full after the spike. This is a metastable failure, or retry storm. A queue
    of 10 empties in 100 ms, so accepted requests are answered in time, and the retries can stay to hide the packet
    loss. The pattern is load shedding with a bounded queue.
  wrong:
    no retries: {workload.users.retry: "off", components.api.queue.limit: 10}
    a longer queue: {components.api.queue.limit: 20000}
    a longer backoff: {workload.users.retry.backoff: 100ms, workload.users.retry.jitter: full}
