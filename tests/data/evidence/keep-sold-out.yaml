# Right: a pass.
scenario: v1
name: so
duration: 10s
components: {db: {product: patroni}}
workload: [{name: u, target: db, run: buy, rate: 10/s, starts: 2s}]
script: |
  export async function buy() { if (await db.add("sold", 1) > 20) fail("sold out"); }
expect: [{that: availability > 99%}]
