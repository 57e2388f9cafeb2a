using Simulation.DataTier.Transactions.Deployment;

namespace Simulation.Cli.Levels;

/// <summary>A consistency level, quorum setting or isolation level that <c>bench models</c> measures.</summary>
/// <param name="Name">The value of <c>--model</c>.</param>
/// <param name="Store">The component's keys that select the level, in YAML flow syntax.</param>
internal sealed record Level(string Name, string Store)
{
    private const string Local = "the nearest replica";
    private const string Leader = "the leader and a majority";

    /// <summary>All levels, in table order.</summary>
    public static IReadOnlyList<Level> All { get; } =
    [
        OnRaft("linearizable", "the nearest replica, which gets a read index from " + Leader) with
        {
            Requests = "reads: {from: nearest, level: linearizable}",
        },
        OnRaft("linearizable", Leader) with
        {
            Name = "leader-reads",
        },
        OnRaft("sequential", Local + ", once it has what the client has seen"),
        OnRaft("bounded-staleness", Local + ", if it is at most 1 s behind"),
        OnRaft("consistent-prefix", Local),
        Leaderless("causal", Local + ", once it has the causal dependencies"),
        Leaderless("session", Local + ", once it has what the session has seen"),
        Leaderless("eventual", Local),
        Quorum("quorum", ("majority", "a majority"), ("majority", "a majority")),
        Quorum(
            "local-quorum",
            ("local-majority", "two of the region's three replicas"),
            ("local-majority", "two of the region's three replicas")
        ) with
        {
            HasGroupPerRegion = true,
        },
        Quorum("read-one-write-all", ("1", "one replica"), ("all", "all replicas")),
        Quorum("read-one-write-one", ("1", "one replica"), ("1", "one replica")),
        .. Database.IsolationNames.Select(name => new Level(name, $"isolation: {name}")
        {
            IsIsolation = true,
            UsesRaft = true,
        }),
    ];

    /// <summary>The workload's keys that select the level, or null if the store decides.</summary>
    public string? Requests { get; private init; }

    public string ReadWaitsFor { get; private init; } = "";

    public string WriteWaitsFor { get; private init; } = "";

    public bool IsIsolation { get; private init; }

    public bool UsesRaft { get; private init; }

    public bool IsQuorum { get; private init; }

    /// <summary>Whether each of several regions has three replicas, however many the other levels have.</summary>
    public bool HasGroupPerRegion { get; private init; }

    /// <summary>The value of the <c>family</c> column.</summary>
    public string Family => IsIsolation ? "isolation" : "consistency";

    private static Level Leaderless(string name, string read) =>
        new(name, $"consistency: {name}") { ReadWaitsFor = read, WriteWaitsFor = Local };

    private static Level OnRaft(string name, string read) =>
        Leaderless(name, read) with
        {
            UsesRaft = true,
            WriteWaitsFor = Leader,
        };

    private static Level Quorum(
        string name,
        (string Key, string Text) read,
        (string Key, string Text) write
    ) =>
        new(name, "protocol: quorum")
        {
            IsQuorum = true,
            Requests = $"reads: {{level: {read.Key}}}, writes: {{ack: {write.Key}}}",
            ReadWaitsFor = read.Text,
            WriteWaitsFor = write.Text,
        };
}
