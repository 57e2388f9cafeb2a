scenario: v1
name: share
duration: 3s
params: {slow: 0.5}
matrix: {slow: [0.5, 50%]}
components:
  db: {product: patroni}
  shop: {kind: service, replicas: 2, endpoints: {buy: {run: buy}}}
workload: [{name: buyers, target: shop, run: buyer, rate: 40/s, arrival: constant, starts: 1s, lasts: 1s}]
script: |
  export const setup = () => db.put("stock", 10);
  export async function buy() {
    const left = await db.get("stock");
    if (left <= 0) return "sold-out";
    if (Math.random() < params.slow) await sleep("100ms");
    await db.put("stock", left - 1);
    return "sold";
  }
  export async function buyer() {
    if (await shop.buy() === "sold") check("not-oversold", count("sold") <= 10);
  }
