using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Language.Slo;

/// <summary>An entry of <c>slo:</c>, which defines a service level objective and its alerts.</summary>
public sealed record SloOptions : IValidatedOptions
{
    /// <summary>The alerts that the SRE Workbook recommends.</summary>
    /// <remarks>Source: Beyer et al., "The Site Reliability Workbook", 2018, table 5-8.</remarks>
    internal static IReadOnlyList<AlertOptions> WorkbookAlerts { get; } =
    [
        new AlertOptions
        {
            Name = "page",
            Burn = "14.4x",
            Over = [60.Minutes, 5.Minutes],
        },
        new AlertOptions
        {
            Name = "page-slowly",
            Burn = "6x",
            Over = [360.Minutes, 30.Minutes],
        },
        new AlertOptions
        {
            Name = "ticket",
            Burn = "1x",
            Over = [(3 * 24 * 60).Minutes, 360.Minutes],
        },
    ];

    [Option("The SLO's name, used in reports and expectations.")]
    public required string Name { get; init; }

    [Option("The definition of a good operation, such as 'write succeeded within 800ms' or 'any succeeded'.")]
    public required string Good { get; init; }

    [Option("The workload whose operations count.", Default = "all workloads")]
    public string? Workload { get; init; }

    [Option("The percentage of operations that must be good, such as 99.9%.")]
    public required Ratio Objective { get; init; }

    [Option("The compliance period over which the objective is measured.", Min = "1s")]
    public SimDuration Window { get; init; } = (30 * 24 * 60).Minutes;

    [Option(
        "The burn-rate alerts. The default alerts are those of the SRE Workbook: page at 14.4x "
            + "over 1h and 5m, page-slowly at 6x over 6h and 30m, and ticket at 1x over 3d and 6h."
    )]
    public IReadOnlyList<AlertOptions> Alerts { get; init; } = WorkbookAlerts;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (GoodEvent.Parse(Good, out string problem) is null)
        {
            yield return ("good", problem);
        }

        if (Objective.Millionths is <= 0 or >= 1_000_000)
        {
            yield return (
                "objective",
                "'objective' must be above 0% and below 100%, because 100% leaves no error budget"
            );
        }
    }
}

/// <summary>
/// A multiwindow burn-rate alert. It fires when the error budget burns too fast in both windows. The long
/// window filters out brief spikes, and the short one resolves the alert soon after recovery.
/// </summary>
/// <remarks>Source: Beyer et al., "The Site Reliability Workbook", 2018, chapter 5, approach 6.</remarks>
public sealed record AlertOptions : IValidatedOptions
{
    [Option("The alert's name, which must be unique in the scenario.")]
    public required string Name { get; init; }

    [Option(
        "The burn rate at which the alert fires, as a multiple of the allowed error rate, such as " + "14.4x."
    )]
    public required string Burn { get; init; }

    [Option("The long and short evaluation windows, such as [1h, 5m].")]
    public required IReadOnlyList<SimDuration> Over { get; init; }

    /// <summary>The burn rate in thousandths, or null if the text is invalid.</summary>
    internal long? BurnThousandths =>
        Burn.EndsWith('x')
        && QuantityText.TryNumber(Burn[..^1], out decimal rate)
        && rate is > 0 and < 1_000_000
            ? (long)(rate * 1_000)
            : null;

    /// <inheritdoc/>
    public IEnumerable<(string Key, string Message)> Validate()
    {
        if (BurnThousandths is null)
        {
            yield return ("burn", "'burn' must be a positive multiplier, such as 14.4x");
        }

        if (Over.Count != 2 || Over[0] < Over[1] || Over[1] < 1.Seconds)
        {
            yield return (
                "over",
                "'over' needs a long window and a short one of at least 1s, such as [1h, 5m]"
            );
        }
    }
}
