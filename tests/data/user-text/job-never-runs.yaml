scenario: v1
name: job-never-runs
duration: 20s
components:
  db: {kind: kv-store, protocol: raft}
workload:
  - {name: users, target: db, run: user, rate: 5/s, starts: 2s, lasts: 15s}
  - {name: cleanup, target: db, run: cleanup, clients: 1, think: 1h, starts: 5s}
script: |
  export const setup = () => db.put("settings", "on");
  export const cleanup = () => db.delete("settings");
  export async function user() { check("has-settings", await db.get("settings") !== null); }
