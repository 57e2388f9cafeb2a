using System.Globalization;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simlab.Testing.Host;

/// <summary>Describes the faults of a run for a failure message.</summary>
internal static class FaultText
{
    private const int PeriodsMax = 8;

    /// <summary>The keys whose effect is already shown by a fault's target and periods.</summary>
    private static readonly string[] EvidentKeys =
    [
        "id",
        "inject",
        "at",
        "for",
        "every",
        "until",
        "clients",
        "mode",
        "shape",
    ];

    /// <summary>Returns one line for each fault, with its kind, target, periods and options.</summary>
    public static IEnumerable<string> Of(RunResult result)
    {
        var root = YamlReader.Read("scenario", result.ResolvedScenario, new ProblemList()) as YamlMap;
        YamlMap[] written = [.. ((root?["faults"] as YamlList)?.Items ?? []).OfType<YamlMap>()];
        return result.Faults.Select(fault =>
            Describe(fault, Array.Find(written, one => (one["id"] as YamlScalar)?.Text == fault.Id))
        );
    }

    /// <summary>Formats a time in seconds, rounded to milliseconds.</summary>
    public static string Format(SimTime time) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.Nanoseconds / 1e9:0.###}s");

    private static string Describe(FaultOutcome fault, YamlMap? written)
    {
        IEnumerable<string> periods = fault
            .Activations.Select(one =>
                $"{Format(one.Start)} to {(one.End is { } end ? Format(end) : "the end")}"
            )
            .Take(PeriodsMax)
            .Concat(
                fault.Activations.Count > PeriodsMax
                    ? [$"and {fault.Activations.Count - PeriodsMax} more"]
                    : []
            )
            .DefaultIfEmpty("never started");
        string options = string.Join(
            ", ",
            from entry in written?.Entries ?? []
            where entry.Value is YamlScalar && !EvidentKeys.Contains(entry.Key.Text)
            select $"{entry.Key.Text}: {((YamlScalar)entry.Value).Text}"
        );
        string target = FaultHit.DescribeMoves(fault.Hits) ?? fault.Target;
        return $"{fault.Kind} {target}: {string.Join(", ", periods)}"
            + (options.Length == 0 ? "" : $" ({options})");
    }
}
