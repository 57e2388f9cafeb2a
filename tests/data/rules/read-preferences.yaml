# Each preference reads from its own members while it has any, and only those that end in "Preferred" fall back.
scenario: v1
name: read-preferences
duration: 30s
params: {preference: primary, lost: n1}
matrix:
  preference: [primary, primaryPreferred, secondary, secondaryPreferred, nearest]
  lost: [n1, n2]
topology: {regions: {dc: {nodes: [n1, n2, n3]}}}
components:
  db: {product: mongodb, arbiterOnly: [n3], electionTimeoutMillis: 60000, readPreference: "${preference}"}
workload: [{name: users, target: db, rate: 10/s, mix: {read: 100%}, keys: {count: 5, preload: true}}]
faults: [{id: lost, at: 5s, inject: crash, nodes: ["${lost}"]}]
expect:
  - {that: availability < 1%, during: 20s..29s, when: {preference: primary, lost: n1}}
  - {that: availability < 1%, during: 20s..29s, when: {preference: secondary, lost: n2}}
  - {that: availability > 90%, during: 20s..29s, when: {preference: primary, lost: n2}}
  - {that: availability > 90%, during: 20s..29s, when: {preference: secondary, lost: n1}}
  - {that: availability > 90%, during: 20s..29s, when: {preference: primaryPreferred}}
  - {that: availability > 90%, during: 20s..29s, when: {preference: secondaryPreferred}}
  - {that: availability > 90%, during: 20s..29s, when: {preference: nearest}}
