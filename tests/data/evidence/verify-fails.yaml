# verify() calls fail(). Right: no pass.
scenario: v1
name: verify-fails
duration: 40s
components: {db: {kind: kv-store, protocol: raft}}
workload: [{name: users, target: db, run: visit, rate: 10/s, starts: 2s}]
expect:
  - {that: "availability > 9%"}
script: |
  export const setup = () => db.put("n", 0);
  export async function visit({id}) { await db.get("n"); }
  export async function verify() { if (await db.get("n") !== 5) fail("wrong total"); }
