using System.Text.Json.Nodes;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Language.Options;
using Simulation.Scenarios.Loading;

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

    /// <summary>
    /// The sites of each numeric option. A record may be used in several places, and some reject part of it.
    /// </summary>
    private static readonly ILookup<(Type?, string), OptionSite> Shared = Numeric.ToLookup(DeclarationOf);

    private static readonly OptionSite[] Containers =
    [
        .. OptionSite.All.Where(site => site.Type != site.Option.Type || OptionProperty.IsRecord(site.Type)),
    ];

    public static TheoryData<string> NumericRows => OptionSite.RowsOf(Numeric);

    public static TheoryData<string> ContainerRows => OptionSite.RowsOf(Containers);

    [Fact]
    public void Every_numeric_option_has_bounds_that_are_in_order()
    {
        Assert.True(Numeric.Length > 600);
        Assert.All(Numeric, site =>
        {
            OptionBounds? bounds = OptionBounds.Of(site.Option);
            Assert.NotNull(bounds);
            Assert.Null(bounds.ViolationOf(SampleValues.Parse(site.Type, bounds.Min)));
            Assert.Null(bounds.ViolationOf(SampleValues.Parse(site.Type, bounds.Max)));
        });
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
        Assert.All(Numeric.Where((_, index) => index % SampleStride == 0), AssertRunsAtBounds);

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

    [SlowTheory]
    [MemberData(nameof(NumericRows))]
    public void Every_numeric_option_runs_at_its_bounds(string row) =>
        Assert.All(Numeric.Where(site => site.IsIn(row)), AssertRunsAtBounds);

    [SlowTheory]
    [MemberData(nameof(ContainerRows))]
    public void Every_list_map_and_record_may_be_empty_without_an_internal_error(string row) =>
        Assert.All(Containers.Where(site => site.IsIn(row)), site =>
        {
            bool isList =
                OptionProperty.ElementOf(site.Option.Type) is not null
                && OptionProperty.MapValueOf(site.Option.Type) is null;
            JsonNode empty = isList ? new JsonArray() : new JsonObject();
            IReadOnlyList<Func<JsonNode, string>> hosts = HostScenarios.For(site);

            // If the option is the only change to a valid host, it causes any error, even one at another key.
            Assert.True(
                TryValues(site, hosts, [empty])
                    || HostScenarios.HaveRecordOf(site)
                    || hosts.Any(host => OptionVariant.Load(site, host, empty).IsDiagnosed),
                $"add a scenario to tests/data/bounds that accepts or reports an empty {site}"
            );
        });

    private static (Type?, string) DeclarationOf(OptionSite site) =>
        (site.Option.Property.DeclaringType, site.Option.Key);

    /// <summary><c>swarm.version</c> accepts only one value, so it has no bounds to run.</summary>
    private static void AssertRunsAtBounds(OptionSite site) =>
        Assert.True(
            $"{site}" == "swarm.version"
                || TryBounds(site)
                || Shared[DeclarationOf(site)].Except([site]).Any(IsAccepted),
            $"add a scenario to tests/data/bounds that accepts {site}"
        );

    /// <summary>Returns whether a host accepts a value of the option. The option's own row runs it.</summary>
    private static bool IsAccepted(OptionSite site) =>
        HostScenarios
            .For(site)
            .Any(host =>
                SampleValues.Of(site.Option).Any(value => HostScenarios.Load(host(value)).Cells.Count > 0)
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
        Assert.All(loaded!.Problems, problem =>
            Assert.True(problem.Where is { Line: > 0, Column: > 0 }, problem.Message)
        );
        return loaded.Cells.Count > 0;
    }
}
