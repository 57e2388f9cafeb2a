using System.Text.Json.Nodes;
using Simulation.Language.Options;
using Simulation.Services.Policies;
using Simulation.Testing;

namespace Simulation.Tests.Scenarios.Bounds;

/// <summary>Checks that, in each mode, an option changes the run or is reported as a problem.</summary>
public sealed class OptionEffectTests
{
    private const int SampleStride = 60;

    private static readonly string UnprovenPath = Repository.PathOf(
        "tests",
        "data",
        "options-without-effect.txt"
    );

    /// <summary>
    /// The options to test. Those of <c>policy</c> are left out, because Polly needs the thread pool to itself.
    /// </summary>
    private static readonly OptionSite[] Sites =
    [
        .. OptionSite.All.Where(site =>
            site.Block.Length > 0
            && !site.Path.Any(step => step.Type == typeof(PolicyOptions))
            && (site.Type != typeof(string) || OptionEffects.VocabularyOf(site) is not null)
            && !OptionProperty.IsRecord(site.Type)
        ),
    ];

    private static readonly HashSet<string> Unproven =
    [
        .. File.ReadLines(UnprovenPath).Where(line => line is [not '#', ..]),
    ];

    private static readonly OptionSite CallTimeout = Sites.Single(site =>
        $"{site}" == "service.call-timeout"
    );

    public static TheoryData<string> Rows => OptionSite.RowsOf(Sites);

    [SlowFact]
    [LandingSample]
    public void A_sample_of_options_has_an_effect() =>
        AssertEffects([.. Sites.Where((_, index) => index % SampleStride == 0)]);

    [SlowTheory]
    [MemberData(nameof(Rows))]
    public void Every_accepted_option_has_an_effect(string row) =>
        AssertEffects([.. Sites.Where(site => site.IsIn(row))]);

    [SlowFact]
    [Landing]
    public void No_host_scenario_has_a_warning_that_disqualifies_it()
    {
        IEnumerable<string> warnings =
            from host in HostScenarios.Dedicated
            from problem in HostScenarios.Load(host.ToJsonString()).Problems
            where OptionVariant.IsObstacle(problem)
            select $"{host["name"]}: {problem.Message}";

        string found = string.Join('\n', warnings);
        Assert.True(found.Length == 0, found);
    }

    [Fact]
    public void The_list_of_exceptions_names_only_existing_options() =>
        Assert.Empty(Unproven.Select(line => line.Split(' ')[0]).Except(Sites.Select(site => $"{site}")));

    [Fact]
    public void Every_host_scenario_is_valid() =>
        Assert.All(Directory.GetFiles(Repository.PathOf("tests", "data", "bounds")), file =>
            Assert.NotEmpty(HostScenarios.Load(File.ReadAllText(file)).Cells)
        );

    [Theory]
    [InlineData("calls: [db]", "web", nameof(OptionEffect.ChangesRun))]
    [InlineData("calls: [db]", "db", nameof(OptionEffect.None))]
    [InlineData("calls: []", "web", nameof(OptionEffect.Diagnosed))]
    public void The_effect_of_an_option_depends_on_its_host(string calls, string target, string expected) =>
        Assert.Equal(expected, $"{OptionEffects.Measure(CallTimeout, [Host(calls, target)])}");

    [Theory]
    [InlineData("calls: [db], replicas: many", "")]
    [InlineData("calls: [db]", "calls: [], call-timeout: 1s, replicas: many")]
    public void An_unrelated_problem_leaves_an_option_untested(string web, string db) =>
        Assert.Equal(OptionEffect.Untested, OptionEffects.Measure(CallTimeout, [Host(web, "web", db)]));

    [Fact]
    public void A_diagnostic_for_one_value_does_not_excuse_an_unrelated_problem() =>
        Assert.Equal(
            OptionEffect.Untested,
            OptionEffects.Measure(CallTimeout, [Host("calls: [db]", "absent")], ["1ms", "1s", "typo"])
        );

    [Fact]
    public void An_option_without_a_host_is_untested() =>
        Assert.Equal(OptionEffect.Untested, OptionEffects.Measure(CallTimeout, []));

    [Theory]
    [InlineData("web", "1s", nameof(OptionEffect.ChangesRun))]
    [InlineData("web", "removed", nameof(OptionEffect.ChangesRun))]
    [InlineData("db", "1s", nameof(OptionEffect.None))]
    public void A_witness_does_not_change_the_result(string target, string value, string expected)
    {
        OptionFinding finding = OptionEffects.Search(
            CallTimeout,
            [new OptionHost("host", "", Host("calls: [db]", target))],
            ["1ns", "1s"],
            new OptionWitness("host", "1ns", value)
        );

        Assert.Equal(expected, $"{finding.Effect}");
    }

    private static Func<JsonNode, string> Host(string web, string target, string db = "") =>
        value =>
            $$"""
                scenario: v1
                name: host
                duration: 2s
                topology: {regions: {lab: {nodes: 2} } }
                components:
                  web: {kind: service, {{web}}, call-timeout: {{value}} }
                  db: {kind: service, {{db}} }
                workload: [{name: users, target: {{target}}, rate: 10/s}]
                """;

    private static void AssertEffects(OptionSite[] sites)
    {
        (string Name, OptionFinding Finding)[] findings = [.. sites.SelectMany(Search)];
        OptionWitnesses.Update(
            sites,
            from one in findings
            where one.Finding.Witness is not null
            select (one.Name, one.Finding.Witness!)
        );

        string found = string.Join(
            '\n',
            from one in findings
            where one.Finding.Effect is OptionEffect.None or OptionEffect.Untested
            select $"{one.Name}: {one.Finding.Obstacle ?? "accepted, but changes nothing"}"
        );
        Assert.True(
            found.Length == 0,
            "These options have neither an effect nor a diagnostic. Declare when they apply (IConditionalOptions), "
                + $"or add a scenario to tests/data/bounds in which they matter:\n{found}"
        );
    }

    /// <summary>
    /// Searches for an option's effect in each mode, unless it has only one value. An option without hosts has one
    /// unnamed mode.
    /// </summary>
    private static IEnumerable<(string Name, OptionFinding Finding)> Search(OptionSite site)
    {
        var hosts = HostScenarios.Find(site).ToLookup(host => host.Mode, StringComparer.Ordinal);
        return from mode in hosts.Select(one => one.Key).DefaultIfEmpty("")
            let name = mode.Length == 0 ? $"{site}" : $"{site} ({mode})"
            let values = OptionEffects.ValuesOf(site)
            where values.Length > 1 && !Unproven.Contains(name)
            select (name, OptionEffects.Search(site, hosts[mode], values, OptionWitnesses.Of(name)));
    }
}
