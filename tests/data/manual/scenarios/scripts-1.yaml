scenario: v1
name: sale
duration: 30s
components:
  db: {product: patroni}
  shop: {kind: service, replicas: 2, endpoints: {buy: {run: buy}}}
workload: [{name: buyers, target: shop, run: buyer, rate: 50/s, starts: 1s}]
script: |                  # or a file: script: sale.js
  export const setup = () => db.put("stock", 1000);

  export async function buy() {
    const left = await db.get("stock");
    if (left <= 0) return "sold-out";
    await db.put("stock", left - 1);
    return "sold";
  }

  export async function buyer() {
    if (await shop.buy() === "sold") check("not-oversold", count("sold") <= 1000);
  }
