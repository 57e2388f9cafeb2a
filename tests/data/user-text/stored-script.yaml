scenario: v1
name: stored-script
duration: 3s
components:
  db: {product: patroni}
  api: {kind: service, endpoints: {rename: {run: rename}}}
workload: [{name: users, target: api, run: user, rate: 20/s, starts: 1s, lasts: 1s}]
script: |
  export async function rename(id) {
    await db.put("name", id);
    return {name: await db.get("name", {from: "replica"})};
  }
  export async function user({id}) { check("sees-own-write", (await api.rename(id)).name >= id); }
