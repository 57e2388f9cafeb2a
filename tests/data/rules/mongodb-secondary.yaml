# Each request inserts a document and at once reads it from a secondary.
# On an idle MongoDB 8.0.23, 200, 116 and 0 of 200 such reads were stale.
scenario: v1
name: mongodb-secondary
duration: 10s
params: {w: 1}
matrix: {w: [1, majority, 3]}
components: {db: {product: mongodb, w: "${w}"}}
workload: [{name: users, target: db, run: insertAndRead, rate: 50/s}]
script: |
  export async function insertAndRead() {
    const key = "doc" + count("tries");
    await db.put(key, 1);
    if (await db.get(key, {from: "replica"}) === 1) count("fresh");
    else count("stale");
  }
expect:
  - {that: script.stale / script.tries > 80%, when: {w: 1}}
  - {that: script.stale / script.tries > 40%, when: {w: majority}}
  - {that: script.stale / script.tries < 90%, when: {w: majority}}
  - {that: script.fresh / script.tries > 99%, when: {w: 3}}
