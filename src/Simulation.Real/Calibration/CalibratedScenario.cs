using System.Globalization;
using System.Text;
using Simulation.Kernel.Time;
using Simulation.Language.Options;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Real.Calibration;

/// <summary>
/// Writes measurements into a copy of a scenario, with a header that gives the source of each number.
/// </summary>
internal static class CalibratedScenario
{
    private const int SamplesMin = 10;

    /// <summary>Returns the calibrated scenario as YAML.</summary>
    public static string Write(ScenarioCell cell, IReadOnlyList<Measurements> all)
    {
        YamlMap scenario = WithResolvedExpectations(cell);
        StringBuilder sources = new("# Measured by 'simlab calibrate', one client at a time:\n");
        foreach (Measurements measured in all.Where(HasEnoughSamples))
        {
            LatencyQuantiles read = LatencyQuantiles.Of(measured.Reads);
            LatencyQuantiles write = LatencyQuantiles.Of(measured.Writes);
            sources.Append(
                CultureInfo.InvariantCulture,
                $"# - {measured.Name} as '{measured.Component}', from '{measured.Region}': reads {read}, writes {write}"
            );

            // The model adds the CPU time to each request.
            if (all.First(one => one.Component == measured.Component).Cpu is { } cpu)
            {
                sources.Append($"; under full load, cpu: {cpu} {cpu.Caveat}".TrimEnd());
                scenario = cpu.ApplyTo(scenario, measured.Component);
                (read, write) = (read.Minus(cpu.Read), write.Minus(cpu.Write));
            }

            // Read latency is attributed to the round trip and the server's processing. The additional
            // latency of a write is attributed to the disk.
            SimDuration cost = measured is { IsSingleNode: true, Limit: { PerSecond: > 0 } most }
                ? new SimDuration((long)(1_000_000_000 / most.PerSecond))
                : SimDuration.Zero;
            scenario = WithLink(scenario, cell, measured, read.Minus(cost).Half());
            scenario = WithOption(
                scenario,
                cell,
                measured.Component,
                "disk",
                $"fsync: {write.Minus(read).ToYaml()}"
            );
            if (measured.Restart is { } restart && CanResume(scenario, measured.Component))
            {
                sources.Append(CultureInfo.InvariantCulture, $"; restarts in {Format(restart)} after a kill");
                scenario = WithOption(
                    scenario,
                    cell,
                    measured.Component,
                    "primary-backup",
                    $"resumes-after: {Format(restart)}"
                );
            }

            if (measured.Limit is { PerSecond: > 0 } limit)
            {
                sources.Append(
                    CultureInfo.InvariantCulture,
                    $"; at most {limit.PerSecond:0} operations per second, with {limit.Clients} clients"
                );
                scenario = measured.IsSingleNode ? WithMessageCost(scenario, cost) : scenario;
            }

            sources.Append('\n');
        }

        return WithTimers(scenario, cell, all, sources);
    }

    private static bool HasEnoughSamples(Measurements measured) =>
        measured.Reads.Count >= SamplesMin && measured.Writes.Count >= SamplesMin;

    /// <summary>
    /// Returns the scenario with resolved expectations, because the copy has no parameters.
    /// </summary>
    private static YamlMap WithResolvedExpectations(ScenarioCell cell) =>
        ((YamlMap)ParseYaml(cell.Resolved))["expect"] is { } expectations
            ? WithEntry(cell.Written!, "expect", expectations)
            : cell.Written!;

    /// <summary>
    /// Returns whether <c>resumes-after</c> applies. A transactional database has no such primary.
    /// </summary>
    private static bool CanResume(YamlMap scenario, string component) =>
        (((YamlMap)scenario["components"]!)[component] as YamlMap)?["isolation"] is null;

    private static string WithTimers(
        YamlMap scenario,
        ScenarioCell cell,
        IReadOnlyList<Measurements> all,
        StringBuilder sources
    )
    {
        foreach (Measurements measured in all)
        {
            if (measured.Timer is { } timer)
            {
                YamlMap changed = WithOption(
                    scenario,
                    cell,
                    measured.Component,
                    timer.Section,
                    timer.Options
                );
                sources.Append(
                    ReferenceEquals(changed, scenario)
                        ? ""
                        : $"# - '{measured.Component}' has {timer.Source}\n"
                );
                scenario = changed;
            }
        }

        return sources + ResolvedYamlWriter.Write(scenario);
    }

    private static YamlMap WithLink(
        YamlMap scenario,
        ScenarioCell cell,
        Measurements measured,
        LatencyQuantiles oneWay
    )
    {
        string serverRegion = cell
            .Options.Topology.Regions.First(region =>
                region.Value.NodeNames(region.Key).Contains(measured.Node)
            )
            .Key;
        string ends =
            serverRegion == measured.Region
                ? $"within: [{serverRegion}]"
                : $"between: [{serverRegion}, {measured.Region}]";
        var topology = (YamlMap)scenario["topology"]!;
        YamlNode link = ParseYaml($"{{{ends}, latency: {oneWay.ToYaml()}}}");
        YamlList links = topology["links"] as YamlList ?? new YamlList(topology.Span, []);
        return WithEntry(
            scenario,
            "topology",
            WithEntry(topology, "links", links with { Items = [.. links.Items, link] })
        );
    }

    /// <summary>
    /// Sets <c>message-cost</c>, so that a node that handles one message per operation has the measured
    /// capacity.
    /// </summary>
    private static YamlMap WithMessageCost(YamlMap scenario, SimDuration cost) =>
        WithEntry(
            scenario,
            "topology",
            WithEntry((YamlMap)scenario["topology"]!, "message-cost", ParseYaml(Format(cost)))
        );

    /// <summary>Sets options of a component if its kind supports them.</summary>
    private static YamlMap WithOption(
        YamlMap scenario,
        ScenarioCell cell,
        string component,
        string? key,
        string options
    )
    {
        var added = (YamlMap)ParseYaml($"{{{options}}}");
        var components = (YamlMap)scenario["components"]!;
        if (
            components[component] is not YamlMap own
            || !OptionProperty
                .Of(cell.Components.First(one => one.Name == component).Kind.OptionsType)
                .Any(option => option.Key == (key ?? added.Entries[0].Key.Text))
        )
        {
            return scenario;
        }

        YamlMap changed = key is null ? own : own[key] as YamlMap ?? new YamlMap(own.Span, []);
        foreach (YamlEntry entry in added.Entries)
        {
            changed = changed.With(entry.Key, entry.Value);
        }

        return WithEntry(
            scenario,
            "components",
            WithEntry(components, component, key is null ? changed : WithEntry(own, key, changed))
        );
    }

    public static YamlMap WithEntry(YamlMap map, string key, YamlNode value) =>
        map.With(new YamlScalar(map.Span, key, IsPlain: true), value);

    public static YamlNode ParseYaml(string text) => YamlReader.Read("measured", text, new ProblemList())!;

    /// <summary>Formats a duration for a scenario, rounded to the precision of the measurement.</summary>
    private static string Format(SimDuration duration) =>
        duration < 10.Milliseconds
            ? string.Create(CultureInfo.InvariantCulture, $"{Math.Max(1, duration.Nanoseconds / 1_000)}us")
            : string.Create(CultureInfo.InvariantCulture, $"{duration.Nanoseconds / 1_000_000}ms");

    /// <summary>The median and the 99th percentile of a latency.</summary>
    private readonly record struct LatencyQuantiles(SimDuration Median, SimDuration P99)
    {
        public static LatencyQuantiles Of(IReadOnlyList<SimDuration> sorted) =>
            new(sorted[sorted.Count / 2], sorted[(sorted.Count - 1) * 99 / 100]);

        public LatencyQuantiles Half() => new(Median / 2, P99 / 2);

        public LatencyQuantiles Minus(LatencyQuantiles other) =>
            new(Difference(Median, other.Median), Difference(P99, other.P99));

        public LatencyQuantiles Minus(SimDuration time) => Minus(new LatencyQuantiles(time, time));

        public string ToYaml() => $"{{p50: {Format(Median)}, p99: {Format(P99 < Median ? Median : P99)}}}";

        public override string ToString() => $"{Format(Median)} (p99 {Format(P99)})";

        private static SimDuration Difference(SimDuration more, SimDuration less) =>
            more > less ? more - less : 1.Microseconds;
    }
}
