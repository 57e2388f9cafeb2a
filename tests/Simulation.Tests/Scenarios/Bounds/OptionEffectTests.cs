using System.Text.Json.Nodes;
using Simulation.Components.Services.Policies;
using Simulation.Scenarios.Options;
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

    [SlowFact]
    [LandingSample]
    public void A_sample_of_options_has_an_effect() =>
        Assert.Empty(FindWithoutEffect(Sites.Where((_, index) => index % SampleStride == 0)));

    [SlowFact]
    public void Every_accepted_option_has_an_effect()
    {
        string[] found = [.. FindWithoutEffect(Sites.Where(site => site.IsSelected))];

        Assert.True(
            found.Length == 0,
            "These options are accepted but change nothing. Declare when they apply (IConditionalOptions), or add a "
                + $"scenario to tests/data/bounds in which they matter:\n{string.Join('\n', found)}"
        );
    }

    [Fact]
    public void The_list_of_exceptions_names_only_existing_options() =>
        Assert.Empty(Unproven.Select(line => line.Split(' ')[0]).Except(Sites.Select(site => $"{site}")));

    [Fact]
    public void Every_host_scenario_is_valid() =>
        Assert.All(
            Directory.GetFiles(Repository.PathOf("tests", "data", "bounds")),
            file => Assert.NotEmpty(HostScenarios.Load(File.ReadAllText(file)).Cells)
        );

    [Theory]
    [InlineData("calls: [db]", "web", nameof(OptionEffect.ChangesRun))]
    [InlineData("calls: [db]", "db", nameof(OptionEffect.None))]
    [InlineData("calls: []", "web", nameof(OptionEffect.Diagnosed))]
    public void The_effect_of_an_option_depends_on_its_host(string calls, string target, string expected)
    {
        OptionSite site = Sites.Single(site => $"{site}" == "service.call-timeout");
        string Host(JsonNode value) =>
            $$"""
                scenario: v1
                name: host
                duration: 2s
                topology: {regions: {lab: {nodes: 2} } }
                components:
                  web: {kind: service, {{calls}}, call-timeout: {{value}} }
                  db: {kind: service}
                workload: [{name: users, target: {{target}}, rate: 10/s}]
                """;

        Assert.Equal(expected, $"{OptionEffects.Measure(site, [Host])}");
    }

    private static IEnumerable<string> FindWithoutEffect(IEnumerable<OptionSite> sites) =>
        from site in sites
        from hosts in HostScenarios.ByMode(site)
        let name = hosts.Key.Length == 0 ? $"{site}" : $"{site} ({hosts.Key})"
        where !Unproven.Contains(name) && OptionEffects.Measure(site, hosts) == OptionEffect.None
        select name;
}
