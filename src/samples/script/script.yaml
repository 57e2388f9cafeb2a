# A starting point for your own logic. This file describes the system, and script.js the application.
# 'simlab explain script' lists the calls. To see the check fail, pass --set handler=readThenWrite.
scenario: v1
name: script
title: Is each seat booked only once?
duration: 10s
script: script.js
params: {handler: claim}

components:
  db: {product: patroni}   # to limit its throughput, add cpu: {costs: typical, threads: 8}
  api:
    kind: service
    replicas: 2
    endpoints:
      book: {run: "${handler}"}

workload:
  - {name: guests, target: api, run: guest, rate: 100/s, roam: 100%}
