scenario: v1
name: reset
duration: 3s
components: {db: {product: patroni}}
workload: [{name: users, target: db, run: user, rate: 10/s, starts: 1s, lasts: 1s}]
script: |
  export async function user({id}) {
    await db.put(`user/${id}`, {password: "old-password"});
    await db.put(`user/${id}`, {password: "new-password"});
    const {password} = await db.get(`user/${id}`, {from: "replica"});
    check("new-password-works", password === "new-password", password);
    check("old-password-works", password === "old-password", password);
  }
