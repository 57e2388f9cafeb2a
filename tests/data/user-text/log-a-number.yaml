scenario: v1
name: log-a-number
duration: 4s
components:
  db: {product: patroni}
  shop: {kind: service, replicas: 2, endpoints: {buy: {run: buy}}}
workload: [{name: buyers, target: shop, run: buyer, rate: 20/s, starts: 1s, lasts: 1s}]
faults: [{id: die, at: 1500ms, for: 1s, inject: crash, service: shop, replicas: 1}]
script: |
  export async function buy() { console.log(await db.add("sold", 1)); }
  export async function buyer() { await shop.buy(); }
expect: [{that: lost_writes == 0}]
