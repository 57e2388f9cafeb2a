using System.Text.Json.Nodes;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Options;

namespace Simulation.Tests.Scenarios.Bounds;

public sealed class OptionBoundsTests
{
    private const int SampleStride = 50;

    /// <summary>Options whose maximum is only validated, because a run with it takes gigabytes.</summary>
    private static readonly string[] LargeOptions =
    [
        "workload.clients",
        "service.replicas",
        "message-broker.partitions",
    ];

    private static readonly OptionSite[] Numeric =
    [
        .. OptionSite.All.Where(site =>
            site.Type != typeof(string)
            && site.Type != typeof(bool)
            && !site.Type.IsEnum
            && !OptionProperty.IsRecord(site.Type)
        ),
    ];

    [Fact]
    public void Every_numeric_option_has_bounds_that_are_in_order()
    {
        Assert.True(Numeric.Length > 600);
        Assert.All(
            Numeric,
            site =>
            {
                OptionBounds? bounds = OptionBounds.Of(site.Option);
                Assert.NotNull(bounds);
                Assert.Null(bounds.ViolationOf(SampleValues.Parse(site.Type, bounds.Min)));
                Assert.Null(bounds.ViolationOf(SampleValues.Parse(site.Type, bounds.Max)));
            }
        );
    }

    [Fact]
    public void Every_integer_option_declares_its_minimum() =>
        Assert.Empty(
            Numeric
                .Where(site => site.Type == typeof(int) && site.Option.Attribute.Min is null)
                .Select(site => $"{site}")
        );

    [Fact]
    public void No_option_declares_bounds_that_its_type_cannot_enforce() =>
        Assert.Empty(
            Numeric
                .Where(site =>
                    site.Type == typeof(Distribution)
                    || site.Type == typeof(Backoff)
                    || site.Type == typeof(Portion)
                )
                .Where(site => site.Option.Attribute is not { Min: null, Max: null })
                .Select(site => $"{site}")
        );

    [SlowFact]
    [LandingSample]
    public void A_sample_of_options_runs_at_its_bounds() =>
        Assert.All(Numeric.Where((_, index) => index % SampleStride == 0), site => TryBounds(site));

    [Fact]
    public void A_policy_in_a_pod_needs_the_thread_pool()
    {
        LoadResult loaded = HostScenarios.Load(
            """
            scenario: v1
            name: pods
            duration: 1s
            topology: {regions: {lab: {nodes: 1}}}
            components:
              db: {kind: service}
              shop: {kind: cluster, deployments: {web: {service: {calls: [db], policy: {timeout: 1s}}}}}
            workload: []
            """
        );

        Assert.Equal(Isolation.ThreadPool, Assert.Single(loaded.Cells).Isolation);
    }

    [SlowFact]
    public void Every_numeric_option_runs_at_its_bounds()
    {
        HashSet<OptionSite> accepted = [];
        OptionSite[] selected = [.. Numeric.Where(site => site.IsSelected)];
        Assert.All(selected, site => _ = TryBounds(site) && accepted.Add(site));

        // A record may be used in several places, and some of them reject part of its options.
        string[] untested =
        [
            .. selected
                .GroupBy(site => (site.Option.Property.DeclaringType, site.Option.Key))
                .Where(sites => !sites.Any(accepted.Contains))
                .Select(sites => $"{sites.First()}"),
        ];
        Assert.True(
            untested.Length == 0,
            $"add a scenario to tests/data/bounds that accepts {string.Join(", ", untested)}"
        );
    }

    [SlowFact]
    public void Every_list_map_and_record_may_be_empty_without_an_internal_error() =>
        Assert.All(
            OptionSite.All.Where(site => site.Type != site.Option.Type || OptionProperty.IsRecord(site.Type)),
            site =>
            {
                bool isList =
                    OptionProperty.ElementOf(site.Option.Type) is not null
                    && OptionProperty.MapValueOf(site.Option.Type) is null;
                TryValues(site, HostScenarios.For(site), [isList ? new JsonArray() : new JsonObject()]);
            }
        );

    /// <summary>Runs the lowest and the highest accepted value. Returns false if none is accepted.</summary>
    private static bool TryBounds(OptionSite site)
    {
        IReadOnlyList<Func<JsonNode, string>> hosts = HostScenarios.For(site);
        IReadOnlyList<string> samples = SampleValues.Of(site.Option);
        JsonNode[] values = [.. samples.Select(text => JsonValue.Create(text))];
        if (!TryValues(site, hosts, values))
        {
            return false;
        }

        // Zero often disables a timer, so the shortest interval is a separate case.
        if (samples is [_, "1ns", ..] && site.Type == typeof(SimDuration))
        {
            TryValues(site, hosts, ["1ns"]);
        }

        if (!LargeOptions.Contains($"{site}"))
        {
            return TryValues(site, hosts, Enumerable.Reverse(values));
        }

        HostScenarios.Load(hosts[0](values[^1]));
        return TryValues(site, hosts, ["5000"]);
    }

    /// <summary>Validates the values in turn, and runs the first scenario that is valid.</summary>
    private static bool TryValues(
        OptionSite site,
        IReadOnlyList<Func<JsonNode, string>> hosts,
        IEnumerable<JsonNode> values
    ) => values.Any(value => hosts.Any(host => TryScenario(site, value, host(value))));

    private static bool TryScenario(OptionSite site, JsonNode value, string text)
    {
        var run = new BoundedRun();
        LoadResult? loaded = null;
        Exception? error = Record.Exception(() =>
        {
            loaded = HostScenarios.Load(text);

            // Polly needs the thread pool to itself, which a test process cannot provide.
            if (loaded.Cells is [{ Isolation: Isolation.None } cell, ..])
            {
                run.Run(cell);
            }
        });

        Assert.True(error is null, $"{site}: {value} causes an internal error in\n{text}\n{error}");
        Assert.False(
            run.IsStalled && site.Type == typeof(SimDuration),
            $"{site} needs a minimum: {value} stalls\n{text}"
        );
        Assert.All(
            loaded!.Problems,
            problem => Assert.True(problem.Where is { Line: > 0, Column: > 0 }, problem.Message)
        );
        return loaded.Cells.Count > 0;
    }
}
