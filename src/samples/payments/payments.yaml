# Build the applications with 'dotnet build', then:
#   simlab sweep payments.yaml --seeds 1..20                          finds orders that are paid twice
#   simlab sweep payments.yaml --seeds 1..20 --set deduplicate=true   passes with the fix
scenario: v1
name: payments
title: "A shop that retries payments: is an order ever paid twice?"
duration: 80s
warmup: 1s

params:
  deduplicate: false

components:
  ledger: {kind: sqlite}
  bank:
    kind: dotnet
    app: Bank/bin/Debug/net11.0/Bank.dll
    env:
      ConnectionStrings__Ledger: "{ledger}"
      Deduplicate: ${deduplicate}
    invariants:
      no order is paid twice: {get: /payments/duplicates, equals: "[]", every: 2s}
    events: {order-paid: ": paid"}
  shop:
    kind: dotnet
    app: Shop/bin/Debug/net11.0/Shop.dll
    env:
      Bank: "{bank}"
    write: {post: "/orders/{value}"}

workload:
  - name: customers
    target: shop
    rate: 2.5/s
    keys: {count: 1} # each key counts its values separately, so one key gives unique order numbers
    mix: {write: 100%}

swarm: {faults: [partition, crash, pause, latency]}
liveness: {heal-at: 50s, must-progress-within: 10s}
reached: [order-paid]
