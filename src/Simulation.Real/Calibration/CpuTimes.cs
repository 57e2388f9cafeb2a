using System.Globalization;
using Simulation.Components.Stores;
using Simulation.Kernel.Time;
using Simulation.Language.Yaml;

namespace Simulation.Real.Calibration;

/// <summary>The calibrated value of a component's <c>cpu</c>.</summary>
/// <param name="Read">The CPU time of a read.</param>
/// <param name="Write">The CPU time of a write on a server without replicas.</param>
/// <param name="Threads">The value of <c>threads</c>, or null to keep the scenario's.</param>
internal sealed record CpuTimes(SimDuration Read, SimDuration Write, int? Threads)
{
    /// <summary>How the measured requests differ from those of other clients, or null.</summary>
    public string? Caveat { get; init; }

    /// <summary>Returns the cost of an operation, less what the model adds for sending it to followers.</summary>
    public static SimDuration PerOperation(double busyCores, double perSecond, int followers) =>
        new((long)(1e9 * busyCores / perSecond / (1 + followers * OperationCounter.SendPercent / 100.0)));

    /// <summary>Returns a scenario in which a component has these times, and its other keys of <c>cpu</c>.</summary>
    public YamlMap ApplyTo(YamlMap scenario, string component) =>
        Apply(scenario, ["components", component, "cpu"]);

    /// <summary>Formats the times as a YAML map.</summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{{read: {Read.Nanoseconds / 1e3:0.##}us, write: {Write.Nanoseconds / 1e3:0.##}us"
        ) + (Threads is null ? "}" : string.Create(CultureInfo.InvariantCulture, $", threads: {Threads}}}"));

    private YamlMap Apply(YamlMap map, string[] path) =>
        path is [string key, .. var rest]
            ? CalibratedScenario.WithEntry(
                map,
                key,
                Apply(map[key] as YamlMap ?? new YamlMap(map.Span, []), rest)
            )
            : ((YamlMap)CalibratedScenario.ParseYaml(ToString())).Entries.Aggregate(
                map.Without("costs"),
                (cpu, entry) => cpu.With(entry.Key, entry.Value)
            );
}
