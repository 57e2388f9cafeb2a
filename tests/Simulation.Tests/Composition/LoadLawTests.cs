using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace Simulation.Tests.Composition;

/// <summary>
/// Tests the laws of queueing for every pair of a <see cref="LoadCaller"/> and a <see cref="LoadCallee"/>. Set
/// <c>SIMLAB_CONNECTIONS</c> to a pattern such as <c>saga -&gt; sql</c> to choose the pairs.
/// </summary>
public sealed class LoadLawTests
{
    private const int ScenariosShown = 3;

    private static readonly (LoadCaller Caller, LoadCallee Callee)[] Connections =
    [
        .. from caller in LoadCaller.All
        from callee in LoadCallee.All
        where caller.CanUse(callee)
        // The laws assume equal work per request. In pages, a read costs less than a write, and an outbox defers some.
        where callee.Bottleneck != Bottleneck.Pages || caller.Name is not ("sql-client" or "outbox-source")
        select (caller, callee),
    ];

    /// <summary>The runs of each connection, which all laws share.</summary>
    private static readonly ConcurrentDictionary<
        (LoadCaller, LoadCallee),
        IReadOnlyList<LoadMeasurement>
    > Runs = [];

    [Fact]
    public void Without_retries_the_work_done_is_at_most_the_requests_sent() =>
        CheckAll(isPaused: false, run => run.FindExtraWork());

    [Fact]
    public void Goodput_stays_at_capacity_while_callers_wait() =>
        CheckAll(isPaused: false, run => run.FindWrongGoodput());

    [Fact]
    public void Throughput_latency_and_queue_length_obey_Littles_law() =>
        CheckAll(isPaused: false, run => run.FindLittlesLawViolation());

    [Fact]
    public void A_callee_at_80_percent_load_recovers_from_a_pause_of_half_a_second() =>
        CheckAll(isPaused: true, run => run.FindWrongGoodput() ?? run.FindExtraWork());

    [Fact]
    public void Configured_retries_violate_every_law_once_calls_are_slow()
    {
        IReadOnlyList<LoadMeasurement> runs = LoadExperiment.RunAll(LoadCaller.Retrying, LoadCallee.All[0]);

        Assert.Null(
            runs[0].FindExtraWork() ?? runs[0].FindWrongGoodput() ?? runs[0].FindLittlesLawViolation()
        );
        Assert.All(runs.Skip(1), run =>
        {
            Assert.NotNull(run.FindExtraWork());
            Assert.NotNull(run.FindWrongGoodput());
            Assert.NotNull(run.FindLittlesLawViolation());
        });
    }

    /// <summary>Pins the work that the laws allow, which is otherwise measured in a run without queueing.</summary>
    [Theory]
    [InlineData("client")]
    [InlineData("service")]
    [InlineData("polly")]
    [InlineData("gateway")]
    [InlineData("write-through")]
    [InlineData("queue-consumers")]
    [InlineData("saga")]
    public void A_write_is_one_job_of_an_idle_service(string caller)
    {
        LoadMeasurement run = new LoadExperiment(
            LoadCaller.All.Single(one => one.Name == caller),
            LoadCallee.All[0],
            LoadPercent: 50
        ).Run();

        Assert.Equal(run.Sent * 0.001, run.WorkSeconds, precision: 6);
    }

    private static void CheckAll(bool isPaused, Func<LoadMeasurement, string?> findViolation)
    {
        (LoadCaller Caller, LoadCallee Callee)[] connections = [.. Chosen()];
        (LoadExperiment Experiment, string Violation)[] failures =
        [
            .. from connection in connections
            from run in Runs.GetOrAdd(connection, pair => LoadExperiment.RunAll(pair.Item1, pair.Item2))
            where run.Experiment.IsPaused == isPaused
            let violation = findViolation(run)
            where violation is not null
            select (run.Experiment, violation),
        ];

        Assert.NotEmpty(connections);
        Assert.True(
            failures.Length == 0,
            string.Join(
                '\n',
                [
                    .. failures.Select(one => $"{one.Experiment}: {one.Violation}"),
                    .. failures.Take(ScenariosShown).Select(one => one.Experiment.Scenario),
                ]
            )
        );
    }

    /// <summary>Returns the connections to test. The stride is prime, so that a tenth of them is varied.</summary>
    private static IEnumerable<(LoadCaller Caller, LoadCallee Callee)> Chosen() =>
        Environment.GetEnvironmentVariable("SIMLAB_CONNECTIONS") is { } pattern
            ? Connections.Where(pair =>
                Regex.IsMatch(
                    $"{pair.Caller.Name} -> {pair.Callee.Name}",
                    pattern,
                    RegexOptions.NonBacktracking
                )
            )
            : Enumerable
                .Range(1, TestScale.Members(Connections.Length))
                .Select(index => Connections[index * 7919 % Connections.Length]);
}
