# All three invariants must fail. Real PostgreSQL 15 breaks each with the same program and load.
scenario: v1
name: one-request-races
seed: 2
duration: 4s
warmup: 1s
components:
  db:
    kind: postgres
    invariants:
      no seat is booked twice: {sql: select seat from bookings group by seat having count(*) > 1}
      the procedure loses no increment: {sql: select (select count(*) from calls) - n from counter, equals: 0}
      invoice numbers are unique: {sql: select count(*) - count(distinct n) from invoices, equals: 0}
  api:
    kind: dotnet
    app: APP
    args: [steps]
    env:
      Server: "{db};Pooling=true;Maximum Pool Size=20"
      Start: |
        create table bookings(seat bigint); create table calls(n int); create table counter as select 0 n; create table invoices(n int)
        create procedure bump() language plpgsql as 'declare old int; begin select n into old from counter; update counter set n = old + 1; insert into calls values (1); end'
      Write: |
        insert into bookings select @value / 4 where not exists (select from bookings where seat = @value / 4)
        call bump()
        insert into invoices select coalesce(max(n), 0) + 1 from invoices
    write: {post: "/{value}"}
workload: [{name: users, target: api, rate: 100/s, starts: 1s, keys: {count: 1}, mix: {write: 100%}}]
expect: [{that: availability >= 99%}]
