using System.Text.Json.Nodes;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Tests.Agreement;

/// <summary>A recording of a replicated database, to which one client writes.</summary>
/// <param name="Data">The nodes that hold data. The first leads at the start.</param>
/// <param name="Arbiters">The nodes of the Sentinels, of Patroni's etcd, or of MongoDB's arbiter.</param>
/// <param name="Settings">The product's settings, by the vendor's names.</param>
/// <param name="Faults">The schedule.</param>
/// <param name="Duration">The seconds for which the client writes.</param>
internal sealed record DatabaseRecording(
    string[] Data,
    string[] Arbiters,
    JsonObject Settings,
    RecordedFault[] Faults,
    int Duration
) : Recording<DatabaseRun, DatabaseAnswers>
{
    /// <summary>Whether the total time without writes is compared. The first batch did not compare it.</summary>
    public bool ComparesTotal { get; init; }

    /// <summary>Whether the first real run has an outage, a loss or a new leader.</summary>
    public bool IsEventful => AnswersOf(Real[0]).IsEventful;

    /// <summary>All real runs, or only the one with the median total outage if the recording is strict.</summary>
    protected override DatabaseRun[] ComparedRuns =>
        Strict ? [Real.OrderBy(run => AnswersOf(run).TotalSeconds).ElementAt(Real.Length / 2)] : Real;

    protected override string ScenarioOf(DatabaseRun run) => DatabaseScenario.Of(this, run);

    protected override DatabaseAnswers AnswersOf(DatabaseRun run) => DatabaseAnswers.Of(this, run);

    protected override DatabaseAnswers Simulate(string scenario, ulong seed)
    {
        World? world = null;
        string? leader = null;
        RunResult result = LeanRun.Of(
            scenario,
            seed,
            LeanRun.Options with
            {
                OnWorldCreated = created => world = created,
                AtEnd = _ => leader = LatestLeader(world!),
            }
        );
        return DatabaseAnswers.Of(this, result.Workloads[0], leader);
    }

    protected override string[] Differences(DatabaseAnswers real, DatabaseAnswers other) =>
        real.DifferencesOf(other, this);

    /// <summary>Returns the node that took the leader's role last of those that still have it, or null.</summary>
    private string? LatestLeader(World world)
    {
        // The client of a Redis Cluster writes to its first shard.
        int? shard = Product == "redis-cluster" ? 0 : null;
        LeaderTerm? last = LeaderTerms
            .Of(world.Roles.LeaderChanges)
            .LastOrDefault(term => term.Shard == shard && term.End == SimTime.MaxValue);
        return last is null ? null : world.Topology.Nodes[last.Node].Name;
    }
}

/// <summary>The outcome of a database's schedule on real servers.</summary>
/// <param name="Version">The servers' version.</param>
/// <param name="Leaders">The nodes that lead at the end.</param>
/// <param name="Lost">The number of lost acknowledged writes, or null if no server could be read.</param>
/// <param name="Gaps">The start and end of each period without an acknowledged write, in seconds.</param>
/// <param name="Startup">For each fault, the seconds that its restarted servers took to start.</param>
/// <param name="Late">The longest delay of a step of the recorder, in seconds.</param>
internal sealed record DatabaseRun(
    string Version,
    string[] Leaders,
    int? Lost,
    double[][] Gaps,
    double[] Startup,
    double Late
) : IRealRun;
