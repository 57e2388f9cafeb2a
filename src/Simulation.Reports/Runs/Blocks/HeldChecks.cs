using Simulation.Reports.Designs;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Runs.Blocks;

/// <summary>Describes a result that consists in nothing going wrong under the faults.</summary>
internal static class HeldChecks
{
    private const int ChecksMax = 6;
    private const int SafeguardsMax = 5;

    /// <summary>Returns a line with the exact checks that held. A swarm adds one with the safeguards it used.</summary>
    /// <param name="hasWrongData">Whether wrong data is explained. Without a swarm, that is the main result.</param>
    public static string[] Describe(Report report, bool hasWrongData)
    {
        bool hasSwarm = report.Runs.Any(run => run.DrawnFaults.Count > 0);
        if (
            report.Exit != ExitCode.Held
            || (hasWrongData && !hasSwarm)
            || ChecksOf(report, hasSwarm) is not [_, ..] checks
        )
        {
            return [];
        }

        string held =
            $"held under the faults: {string.Join("; ", checks.Take(ChecksMax))}"
            + (checks.Length > ChecksMax ? $"; and {checks.Length - ChecksMax} more" : "");
        string safeguards = string.Join(
            "; ",
            MechanismView
                .Safeguards(report.Runs[0])
                .Take(hasSwarm ? SafeguardsMax : 0)
                .Select(MechanismView.Summarize)
        );
        return safeguards.Length == 0
            ? [held]
            : [held, $"safeguards in {Design.RunLabel(report.Runs[0])}: {safeguards}"];
    }

    /// <summary>Without a swarm, a check of only some designs usually repeats a difference in the table.</summary>
    private static string[] ChecksOf(Report report, bool hasSwarm) =>
        [
            .. from design in report.Designs
            from run in design.Runs
            where run.Faults.Any(fault => !fault.TouchedNothing)
            from check in run.Expectations
            where check.Part.Length == 0 && check.Claim is { Model: not null } or { IsExact: true }
            group (Design: design, check.Judgement) by check.That into same
            where same.All(one => one.Judgement == Judgement.Held)
            let designs = same.Select(one => one.Design).Distinct().ToArray()
            where hasSwarm || designs.Length == report.Designs.Count
            select designs.Length == report.Designs.Count
                ? same.Key
                : $"{same.Key} [{Design.Names(designs)}]",
        ];
}
