scenario: v1
name: folded-verify
duration: 2s
components: {db: {product: patroni}}
workload: [{name: users, target: db, run: user, rate: 5/s, starts: 1s}]
script: >
  export const user = () => db.add("total", 1);
  // at the end
  export async function verify() { check("total", await db.get("total") === 999); }
