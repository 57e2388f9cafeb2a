scenario: v1
name: stored-setup
duration: 5s
components: {db: {product: etcd}}
workload: [{name: users, target: db, run: user, rate: 10/s, starts: 3s, lasts: 1s}]
script: |
  export const setup = () => db.put("stock", 1000);
  export async function user() { check("stocked", await db.get("stock") === 1000); }
