scenario: v1
name: page-on-burn-rate
title: Page for each outage, but not for a blip or a slow leak
description: >
  The SLO is that 99% of the requests succeed, so an error rate of 1% is a burn rate of 1x. A 20 s blip must not raise
  any alert. A leak that fails 5% of the requests must open a ticket within 20 minutes, but must not page. Two outages
  follow, two minutes apart, and the second fails only a third of the requests. Each must send its own page within 90 s.
duration: 50m
warmup: 5m
matrix: {seed: [1, 2, 3, 4, 5]}
params:
  page-burn: 2x
  page-long-window: 1m
  page-short-window: 1m
  ticket-burn: 1x
  ticket-long-window: 5m
  ticket-short-window: 5m
topology: {regions: {eu: {nodes: [n1]}}}
components:
  api: {kind: service, workers: 10}
workload:
  # Without retransmission, each lost packet is an error.
  - {name: users, target: api, clients: 2, rate: 2/s, arrival: constant, mix: {read: 100%}, transport: datagrams}
slo:
  - name: answered
    good: any succeeded
    objective: 99%
    alerts:
      - {name: page, burn: "${page-burn}", over: ["${page-long-window}", "${page-short-window}"]}
      - {name: ticket, burn: "${ticket-burn}", over: ["${ticket-long-window}", "${ticket-short-window}"]}
faults:
  - {id: blip, at: 7m, for: 20s, inject: crash, nodes: [n1]}
  - {id: leak, at: 15m, for: 20m, inject: packet-loss, loss: 2.5%}
  - {id: outage, at: 40m, for: 4m, inject: crash, nodes: [n1]}
  - {id: relapse, at: 46m, for: 3m, inject: packet-loss, loss: 20%}
expect:
  - {that: alert(ticket) never fired, during: 5m..15m}
  - {that: alert(ticket) fired, during: leak}
  - {that: alert(page) never fired, during: 5m..40m}
  - {that: alert(page) fired within 90s, during: outage}
  - {that: alert(page) fired within 90s, during: relapse}
x-exercise:
  order: 11
  topic: SLOs and burn-rate alerts
  change:
    - params.page-burn
    - params.page-long-window
    - params.page-short-window
    - params.ticket-burn
    - params.ticket-long-window
    - params.ticket-short-window
  hints:
    - An alert fires when the burn rate reaches its threshold in both of its windows, the long one and the short one.
    - An outage of t seconds gives a burn rate of 100 x t / w in a window of w seconds. Try t = 20 and t = 90.
    - The leak burns at 5x. A ticket needs a lower threshold than that, and so a longer window to ignore the blip.
    - An alert that is still firing sends no new page. It ends when its short window has recovered.
  solution:
    params.page-burn: 14x
    params.page-long-window: 5m
    params.ticket-burn: 2x
    params.ticket-long-window: 30m
  why: >
    The threshold and the long window together set how much error budget must be spent before an alert fires. 14x over 5
    minutes is 42 s of outage, which is more than the blip, and a rate that the leak never reaches. 2x over 30 minutes
    is 36 s of outage, which the leak adds up to in 12 minutes at most. The short window ends the page a minute after an
    outage, so that the next one pages again. These are the multiwindow, multi-burn-rate alerts of the SRE Workbook,
    with shorter windows than a 30-day SLO would use.
  wrong:
    only a higher threshold:
      params.page-burn: 14x
      params.ticket-burn: 2x
      params.ticket-long-window: 30m
    no short window:
      params.page-burn: 14x
      params.page-long-window: 5m
      params.page-short-window: 5m
      params.ticket-burn: 2x
      params.ticket-long-window: 30m
    the windows of the SRE Workbook:
      params.page-burn: 14.4x
      params.page-long-window: 1h
      params.page-short-window: 5m
      params.ticket-burn: 6x
      params.ticket-long-window: 6h
      params.ticket-short-window: 30m
