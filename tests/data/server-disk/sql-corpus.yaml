# Each "racy" invariant must fail in some seed, and no "correct" one in any.
scenario: v1
name: sql-corpus
seed: 2
duration: 4s
warmup: 1s
params: {sync: "on"}
matrix: {sync: ["on", "off"]}
components:
  db:
    kind: postgres
    settings: {synchronous_commit: "${sync}"}
    invariants:
      racy seats: {sql: select count(*) - count(distinct n) from a, equals: 0}
      racy procedure: {sql: select calls - n from b, equals: 0}
      racy numbers: {sql: select count(*) - count(distinct n) from c, equals: 0}
      racy reads: {sql: select count(*) from skew where level = 'read committed', equals: 0}
      correct advisory lock: {sql: select count(*) - count(distinct n) from d, equals: 0}
      correct row lock: {sql: select calls - n from e, equals: 0}
      correct snapshot: {sql: select count(*) from skew where level = 'repeatable read', equals: 0}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env:
      Server: "{db};Pooling=true;Maximum Pool Size=20"
      Start: |
        create table a(n bigint); create table b as select 0 n, 0 calls; create table c(n int); create table d(n int); create table e as table b; create table skew(level text)
        create procedure bump() language plpgsql as 'declare old int; begin select n into old from b; update b set n = old + 1, calls = calls + 1; end'
        create procedure locked() language plpgsql as 'declare old int; begin select n into old from e for update; update e set n = old + 1, calls = calls + 1; end'
        create procedure audit() language plpgsql as 'declare old int; begin select n into old from e; insert into skew select current_setting(''transaction_isolation'') from e where calls <> old; end'
      Write: |
        insert into a select @value / 4 where not exists (select from a where n = @value / 4)
        call bump()
        insert into c select coalesce(max(n), 0) + 1 from c
        select pg_advisory_xact_lock(1); insert into d select coalesce(max(n), 0) + 1 from d
        call locked()
        call audit()
        begin isolation level repeatable read; call audit(); commit
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 100/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
expect: [{that: availability >= 99%}]
