using System.ComponentModel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Language.Problems;

namespace Simulation.Language.Format;

/// <summary>The options under <c>availability:</c>.</summary>
public sealed record AvailabilityOptions : IValidatedOptions
{
    /// <summary>The kinds of failure, by the first and the last part of the ids of their survey rows.</summary>
    public static IReadOnlyList<(string Kind, string Level, string Mode)> Kinds { get; } =
    [
        ("node", "node", "lost"),
        ("zone", "zone", "lost"),
        ("region", "region", "lost"),
        ("cloud", "cloud", "lost"),
        ("zone-cut-off", "zone", "cut-off"),
        ("region-cut-off", "region", "cut-off"),
        ("cloud-cut-off", "cloud", "cut-off"),
        ("region-partition", "region", "partitioned"),
        ("cloud-partition", "cloud", "partitioned"),
        ("planned-restart", "node", "restarted"),
    ];

    [Option("The availability to reach in a year, such as 99.99%.", Min = "50%", Max = "99.9999%")]
    public required Ratio Target { get; init; }

    [Option(
        "The rate and the repair time of each kind of failure, as in {node: {rate: 2/year, repair: 1h}}. The kinds "
            + "are node, zone, region, cloud, zone-cut-off, region-cut-off, cloud-cut-off, region-partition, "
            + "cloud-partition and planned-restart. The id of a survey row, such as db:primary-hung or "
            + "zone:a:lost, sets the rate of that row alone."
    )]
    public required IReadOnlyList<KeyValuePair<string, FailureRateOptions>> Failures { get; init; }

    [Option(
        "The maximum number of runs of two overlapping failures for each design. The other pairs widen the "
            + "range of the downtime.",
        Min = "0",
        Max = "1000"
    )]
    public int Pairs { get; init; } = 24;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Failures.Count == 0)
        {
            yield return (
                "failures",
                "'failures' is empty: add one such as node: {rate: 2/year, repair: 1h}"
            );
        }

        string[] kinds = [.. Kinds.Select(one => one.Kind)];
        foreach (string name in Failures.Select(one => one.Key).Except(kinds, StringComparer.Ordinal))
        {
            if (!name.Contains(':', StringComparison.Ordinal) || name.Contains('*', StringComparison.Ordinal))
            {
                string? meant = Array.Find(kinds, kind =>
                    name.Length > 3 && kind.EndsWith($"-{name}", StringComparison.Ordinal)
                ) ?? Suggestion.Nearest(name, kinds);
                yield return (
                    $"failures/{name}",
                    $"'{name}' is not a kind of failure: "
                        + (
                            meant is not null
                                ? $"did you mean {meant}?"
                                : $"use {string.Join(", ", kinds)}, or an id from 'simlab survey --list'"
                        )
                );
            }
        }
    }
}

/// <summary>An entry of <c>availability.failures</c>.</summary>
[DefaultProperty(nameof(Rate))]
public sealed record FailureRateOptions : IValidatedOptions
{
    [Option("How often each node, zone, region or cloud fails, as in {rate: 2/year, repair: 1h}.")]
    public required YearlyRate Rate { get; init; }

    [Option(
        "The time from the failure until the servers or the network are back, as in {rate: 2/year, repair: 1h}.",
        Min = "1s",
        Max = "365d",
        Default = "none; it must be set unless the rate is 0"
    )]
    public SimDuration? Repair { get; init; }

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (Repair is null && Rate.PerYear > 0)
        {
            yield return ("repair", "'repair' is missing: write the entry as {rate: 2/year, repair: 1h}");
        }

        if ((double)Rate.PerYear * Repair?.TotalSeconds >= YearlyRate.YearSeconds)
        {
            yield return (
                "repair",
                $"at {Rate}, repairs of {Repair} would take the whole year: lower 'rate' or 'repair'"
            );
        }
    }
}
