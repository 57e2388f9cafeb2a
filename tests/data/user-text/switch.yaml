scenario: v1
name: switch
duration: 3s
params: {safe: false}
matrix: {safe: [false, False, off, no]}
components:
  db: {product: patroni}
  shop: {kind: service, replicas: 2, endpoints: {buy: {run: buy}}}
workload: [{name: buyers, target: shop, run: buyer, rate: 40/s, starts: 1s, lasts: 1s}]
script: |
  export const setup = () => db.put("stock", 10);
  export async function buy() {
    const left = await db.get("stock");
    if (left <= 0) return "sold-out";
    await sleep("40ms");
    if (!params.safe) await db.put("stock", left - 1);
    else if (!await db.cas("stock", left, left - 1)) return "busy";
    return "sold";
  }
  export async function buyer() {
    if (await shop.buy() === "sold") check("not-oversold", count("sold") <= 10);
  }
