scenario: v1
name: write-concerns
duration: 20s
components: {db: {product: mongodb}}
workload:
  - {name: clicks, target: db, rate: 50/s, keys: {prefix: click}, writes: {ack: 1}, reads: {from: nearest}}
  - {name: orders, target: db, rate: 50/s, keys: {prefix: order}, writes: {ack: majority}, reads: {level: linearizable}}
expect: [{that: history(orders) is linearizable}]
