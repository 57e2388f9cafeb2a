using Simulation.Kernel.Time;
using Simulation.Results.Recovery;

namespace Simulation.Reports.Designs;

/// <summary>The RPO and RTO of one fault, workload and design, for the worst seed.</summary>
/// <param name="Workload">The workload's name.</param>
/// <param name="Worst">The recovery with the longest outage. Ties go to the greater data loss.</param>
internal sealed record RecoveryView(Design Design, string Workload, RecoveryOutcome Worst)
{
    /// <summary>The RTO as reports show it.</summary>
    internal string TimeText =>
        !Worst.IsTimeKnown ? ClientView.Unknown
        : IsNever ? "never"
        : Worst.TimeAtLeast is { } least ? $">= {Figures.Length(least)}"
        : Figures.Length(Worst.Time);

    /// <summary>Whether clients were never served again.</summary>
    internal bool IsNever => Worst.IsNever;

    /// <summary>The number of lost writes as reports show it.</summary>
    internal string LostText =>
        Worst.AreAllLossesKnown ? Figures.Count(Worst.LostWrites)
        : Worst.LostWrites > 0 ? $"at least {Figures.Count(Worst.LostWrites)}"
        : ClientView.Unknown;

    /// <summary>
    /// Returns one view per design, fault and workload, if the scenario has recovery expectations.
    /// </summary>
    public static IReadOnlyList<RecoveryView> Of(Report report) =>
        [
            .. Design
                .Group(report.Runs)
                .SelectMany(design =>
                    design
                        .Runs.SelectMany(run => run.Recoveries)
                        .GroupBy(recovery => (recovery.Fault, recovery.Workload))
                        .Select(same => new RecoveryView(design, same.Key.Workload, same.MaxBy(Severity)!))
                ),
        ];

    /// <summary>Returns the distinct names of the recovery phases, in order.</summary>
    public static IReadOnlyList<string> Phases(IReadOnlyList<RecoveryView> views) =>
        [.. views.SelectMany(view => view.Worst.Phases).Select(phase => phase.Name).Distinct()];

    /// <summary>Returns the duration of a phase, or null if service never resumed.</summary>
    public SimDuration? Phase(string name) =>
        Worst
            .Phases.FirstOrDefault(phase => string.Equals(phase.Name, name, StringComparison.Ordinal))
            ?.Length;

    private static (long, long, int) Severity(RecoveryOutcome recovery) =>
        (
            (recovery.Time ?? recovery.TimeAtLeast)?.Nanoseconds
                ?? (recovery.IsTimeKnown ? long.MaxValue : long.MaxValue - 1),
            recovery.Point?.Nanoseconds ?? 0,
            recovery.LostWrites
        );
}
