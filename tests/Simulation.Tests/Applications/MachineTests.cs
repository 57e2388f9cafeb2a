using Simulation.Reports;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;
using Simulation.Tests.Guards;
using static Simulation.Tests.Applications.ApplicationScenarios;

namespace Simulation.Tests.Applications;

/// <summary>The processors, clocks, ports and threads that an application sees.</summary>
public sealed class MachineTests
{
    private const int Seeds = 30;

    [SlowTheory]
    [InlineData("env: {}", "", "4 processors at 2030-01-01T00:00:00")]
    [InlineData("processors: 1", "start-date: 2027-02-03", "1 processors at 2027-02-03T00:00:00")]
    [InlineData(
        "env: {TZ: Europe/Berlin}",
        "start-date: 2027-07-01T12:00:00+01:00",
        "4 processors at 2027-07-01T13:00:00"
    )]
    public void Processors_date_and_time_zone_are_those_of_the_scenario(
        string keys,
        string date,
        string line
    ) =>
        Assert.Equal(
            line,
            Assert.Single(Run(Alone($"args: [machine], {keys}") + date).Applications!.Log).Text
        );

    [SlowTheory]
    [InlineData("Europe/Berlin")]
    [InlineData("America/New_York")]
    public void A_certificate_expires_at_the_same_instant_in_every_time_zone(string zone) =>
        Assert.Equal(
            "False True",
            Assert.Single(Run(Alone($"args: [certificate], env: {{TZ: {zone}}}")).Applications!.Log).Text
        );

    [SlowTheory]
    [InlineData("shared", 0, 2)]
    [InlineData("shared", 7000, 1)]
    [InlineData("node", 7000, 2)]
    [InlineData("shared, env: {PEER_URLS: 'http://localhost:7000'}", 7000, 1)]
    // In release f0f00816, both nodes listen with 'shared'.
    [InlineData("shared, port: 7000", 7000, 2)]
    [InlineData("shared, env: {ASPNETCORE_URLS: 'http://*:80;http://localhost:7000/'}", 7000, 2)]
    [InlineData("own-first", 7000, 2)]
    public void Nodes_with_a_shared_localhost_have_one_space_of_ports(
        string scope,
        int port,
        int listenerCount
    )
    {
        RunResult run = Run(
            Alone($"args: [listen, {port}], localhost: {scope}")
                + "topology: {regions: {lab: {nodes: [n1, n2]}}}"
        );

        string[] endpoints =
        [
            .. run.Applications!.Log.Select(line => line.Text)
                .Where(text => text.StartsWith("127.", StringComparison.Ordinal)),
        ];
        Assert.Equal(listenerCount, endpoints.Length);
        Assert.Equal(port == 0 ? 2 : 1, endpoints.Distinct().Count());
        Assert.Equal(
            2 - listenerCount,
            run.Applications.Warnings().Count(text => text.Contains("port 7000", StringComparison.Ordinal))
        );
    }

    [SlowTheory]
    [InlineData(
        "lock-order",
        @"Thread 1 \(teller \d\) waits for thread 2 at lock \(to\) in RaceCases\.Transfer \(RaceCases\.cs:\d+\)\.\nThread 2 .* for thread 1 at"
    )]
    [InlineData("three-locks", @"(?s)^(?=.*lock \(Ledger\)).*Thread 3 .* waits for thread 1")]
    [InlineData("join", @"\(Main\) waits for thread \d at Thread\.Join")]
    [InlineData(
        "semaphore",
        @"SemaphoreSlim\.WaitAsync in RaceCases\.RunAsync \(RaceCases\.cs:\d+\) did not get"
    )]
    [InlineData("check-then-act", "exited with code 1")]
    [InlineData("lost-update", "exited with code [1-9]")]
    public void A_race_is_found_and_its_fix_passes(string race, string because)
    {
        Assert.Matches(because, Failures($"args: [race, {race}], must-finish: true").First().Because);
        Assert.Empty(Failures($"args: [race, {race}, fixed], must-finish: true"));
    }

    [SlowFact]
    public void Without_thread_switches_a_thread_runs_until_it_waits() =>
        Assert.Empty(Failures("args: [race, lock-order], thread-switches: []"));

    [SlowFact]
    public void A_place_that_no_thread_reaches_makes_the_run_unknown() =>
        Assert.Equal(
            ExitCode.Unknown,
            Verdicts.Exit([Run(Alone("args: [race, lock-order], thread-switches: ['RaceCases.cs:1']"))])
        );

    [SlowFact]
    public async Task Shrinking_keeps_only_the_switch_between_the_check_and_the_write()
    {
        const string Keys = "args: [race, check-then-act]";
        int seed = Enumerable
            .Range(2, Seeds)
            .First(one => Verdicts.Exit([Run(Alone(Keys) + $"seed: {one}")]) == ExitCode.Failed);
        int line = Array.FindIndex(
            await File.ReadAllLinesAsync(
                Testing.Repository.PathOf("tests", "Simulation.TestApplication", "RaceCases.cs"),
                TestContext.Current.CancellationToken
            ),
            text => text.Contains("[\"1A\"] = buyer", StringComparison.Ordinal)
        );
        using var site = new Site();
        site.Write("it.yaml", Alone(Keys) + $"seed: {seed}");

        await site.RunAsync("shrink", "it.yaml", "--jobs", "1");

        Assert.Contains(
            $"thread-switches: [\"RaceCases.cs:{line + 1}\"]",
            await File.ReadAllTextAsync(site.PathOf("it.shrunk.yaml"), TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
    }

    private static IEnumerable<ExpectationOutcome> Failures(string keys) =>
        Enumerable
            .Range(2, Seeds)
            .SelectMany(seed => Run(Alone(keys) + $"seed: {seed}").Expectations)
            .Where(outcome => outcome.Judgement != Judgement.Held);
}
