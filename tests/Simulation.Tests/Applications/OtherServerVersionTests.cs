namespace Simulation.Tests.Applications;

/// <summary>Repeats tests of real servers on a second PostgreSQL version and on Valkey.</summary>
[Outside]
[Collection(ServerScenarios.Collection)]
public sealed class OtherServerVersionTests
{
    private const string Postgres = "other-postgres";
    private const string Valkey = "other-redis";

    [SlowFact]
    public void A_contended_workload_repeats_from_its_seed() =>
        new RealServerTests().A_contended_workload_repeats_from_its_seed(Postgres);

    [SlowFact]
    public void Timeouts_and_the_clock_follow_simulated_time() =>
        new RealServerTests().Timeouts_and_the_clock_follow_simulated_time(Postgres);

    [SlowFact]
    public void Redis_expires_keys_and_runs_scripts_on_its_nodes_clock() =>
        new RealServerTests().Redis_expires_keys_and_runs_scripts_on_its_nodes_clock(Valkey);

    [SlowFact]
    public void Redis_keeps_a_write_only_in_its_log_or_a_snapshot() =>
        new RealServerTests().Redis_keeps_a_write_only_in_its_log_or_a_snapshot(
            Valkey,
            hasLog: "yes",
            fault: "for: 1s, inject: crash",
            reply: "b: 1",
            rolledBack: "0"
        );

    [SlowTheory]
    [InlineData("busy-redis")]
    [InlineData("group-commit")]
    [InlineData("redis-durability")]
    public void A_case_gives_its_verdicts_and_repeats(string name) =>
        new ServerDiskTests().A_case_gives_its_verdicts_and_repeats(name, build: "other-");

    [SlowFact]
    public void A_promoted_redis_replica_loses_its_unsynced_writes() =>
        new ServerDiskTests().A_promoted_redis_replica_loses_its_unsynced_writes(Valkey);

    [SlowFact]
    public void A_forced_promotion_loses_what_the_old_primary_still_accepts() =>
        new ServerDiskTests().A_forced_promotion_loses_what_the_old_primary_still_accepts(
            Postgres,
            "replicas: 3",
            loses: true
        );

    [SlowTheory]
    [InlineData(Postgres, "patroni")]
    [InlineData(Valkey, "redis-sentinel")]
    public void A_failover_loses_the_writes_that_were_not_replicated(string server, string product) =>
        new ServerFailoverTests().A_failover_loses_the_writes_that_were_not_replicated(server, product);

    [SlowFact]
    public void Synchronous_mode_loses_no_acknowledged_write() =>
        new ServerFailoverTests().Synchronous_mode_loses_no_acknowledged_write(Postgres, direction: "from");

    [SlowFact]
    public void The_simulation_finds_every_race_and_passes_the_corrected_forms() =>
        new SqlRaceTests().The_simulation_finds_every_race_and_passes_the_corrected_forms(
            Postgres,
            syncs: "off"
        );
}
