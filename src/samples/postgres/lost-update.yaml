# Build the application with 'dotnet build', then:
#   simlab sweep lost-update.yaml --seeds 1..10                     finds a balance that lacks a deposit
#   simlab sweep lost-update.yaml --seeds 1..10 --set atomic=true   passes with the fix
scenario: v1
name: lost-update
title: "Does a transaction under READ COMMITTED keep a balance correct?"
duration: 10s
warmup: 1s

params:
  atomic: false

components:
  db:
    kind: postgres
    invariants:
      the balance is the sum of the deposits:
        sql: select "Balance" - (select coalesce(sum("Amount"), 0) from "Deposits") from "Accounts"
        equals: 0
        every: 1s
  shop:
    kind: dotnet
    app: bin/Debug/net11.0/Orders.dll
    env:
      ConnectionStrings__Shop: "{db}"
      Atomic: ${atomic}
    write: {post: "/deposits/{value}"}

workload:
  - {name: customers, target: shop, rate: 10/s, keys: {count: 1}, mix: {write: 100%}}

expect:
  - that: availability >= 95%
