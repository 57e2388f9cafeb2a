using Simulation.Kernel.Time;
using Simulation.Reports;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;
using Simulation.Scenarios.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>Describes what the numbers of a survey do not show, and where they could mislead.</summary>
internal static class SurveyNotes
{
    private const int NamedFaultsMax = 6;

    /// <summary>The factor by which a background delay must grow to be reported.</summary>
    private const int DelayGrowthMin = 5;

    /// <summary>The number of waiting messages below which a lag is not reported.</summary>
    private const int LagMin = 100;

    /// <summary>Returns the effects of a fault other than errors, latency and lost writes.</summary>
    public static IEnumerable<string> EffectsOf(
        SurveyPlan plan,
        FaultMeasurement run,
        FaultMeasurement baseline
    )
    {
        foreach ((int index, WorkloadEffect effect) in run.Workloads.Index())
        {
            string name = plan.Cell.Workloads[index].Name;
            WorkloadEffect healthy = baseline.Workloads[index];
            if (effect.Violated.Except(healthy.Violated, StringComparer.Ordinal).ToList() is [_, ..] models)
            {
                yield return $"{name} violates {string.Join(", ", models)}";
            }

            if (effect.SilentClients > 0)
            {
                yield return $"{Figures.Some(effect.SilentClients, "client")} of {name} also went down";
            }

            if (effect.Requests < healthy.Requests * 0.9)
            {
                yield return $"{name} sent only {Figures.Share(effect.Requests, healthy.Requests)} "
                    + "of its usual requests";
            }

            if (effect.StaleReads > (healthy.StaleReads * 2) + (healthy.Requests / 100))
            {
                yield return $"{name} had {Figures.Some(effect.StaleReads, "stale read")} "
                    + $"(baseline: {Figures.Count(healthy.StaleReads)})";
            }
        }

        foreach (string backlog in run.Backlogs.Select(DescribeDrain).OfType<string>())
        {
            yield return backlog;
        }

        foreach (string expectation in run.Broken.Except(baseline.Broken, StringComparer.Ordinal))
        {
            yield return $"breaks '{expectation}'";
        }

        if (
            !run.Workloads.Zip(baseline.Workloads, SurveyCell.ErrorsDiffer).Contains(true)
            && LargestDelay(run, baseline) is { } delay
        )
        {
            yield return delay;
        }
    }

    /// <summary>Returns what the runs of a fault leave out.</summary>
    public static IEnumerable<string> LimitsOf(SingleFault fault, FaultMeasurement run)
    {
        if (fault.Scope is { } scope)
        {
            yield return $"injected only into the {scope}";
        }

        if (run.HiddenFor is { } expiry)
        {
            yield return $"cached entries can hide errors for {SettledTime.Format(expiry)}; "
                + "raise --fault-for to see them";
        }
    }

    /// <summary>Returns a note if no request can reach the failed component, and null otherwise.</summary>
    public static string? UnreachedNote(SurveyPlan plan, SingleFault fault) =>
        fault.Component is not null
        && plan.Cell.Workloads.Count > 0
        && plan.Cell.Programs.Count == 0
        && !plan.Cell.Workloads.Any(workload =>
            fault.Injected.Any(one => WorkloadReach.Includes(plan.Cell, workload, one.Component!))
        )
            ? "no request waits for it"
            : null;

    /// <summary>Explains each notation that a cell uses.</summary>
    public static IEnumerable<string> LegendOf(IReadOnlyList<SurveyRow> rows)
    {
        (Func<SurveyCell, bool> IsUsedBy, string Text)[] legend =
        [
            (
                cell => cell.Certainty == Certainty.LowerBound,
                "'>=' marks a lower bound. '>=0%' means that no request failed with the assumed worker pools or "
                    + "while entries were cached, but that some may fail otherwise."
            ),
            (cell => cell.HasOpenRange, "'+' marks a range whose upper end may be higher."),
            (
                cell => cell.Effects.Any(one => !one.AreAllLossesKnown),
                "Lost writes are unknown, or a lower bound, if any run of a row cannot account for every write, "
                    + "for example because a backlog of requests is still writing at its end."
            ),
        ];
        return legend.Where(one => rows.Any(row => row.Cells.Any(one.IsUsedBy))).Select(one => one.Text);
    }

    /// <summary>Explains the cells of a skeleton that do not show "may affect".</summary>
    public static IEnumerable<string> SkeletonLegendOf(IEnumerable<SurveyRow> rows) =>
        rows.SelectMany(row => row.Cells).Any(cell => cell.Certainty != Certainty.MayAffect)
            ?
            [
                "'unknown' means that no known call leads to the component, and '-' that only other workloads are "
                    + "known to reach it.",
            ]
            : [];

    /// <summary>Returns each difference from a real product, with the faults under which a run met it.</summary>
    public static IEnumerable<string> DifferencesIn(
        IEnumerable<(SingleFault Fault, FaultMeasurement? Run)> rows
    ) =>
        from row in rows
        from difference in row.Run?.Differences ?? []
        group row.Fault by difference into faults
        let ids = faults.Select(fault => fault.Id).ToList()
        let named = string.Join(", ", ids.Take(NamedFaultsMax))
            + (ids.Count > NamedFaultsMax ? " and others" : "")
        select faults.Contains(SingleFault.None) ? faults.Key : $"With {named}: {faults.Key}";

    /// <summary>Returns the caveats that apply to all rows of a matrix cell.</summary>
    public static IEnumerable<string> CaveatsOf(
        SurveyPlan plan,
        ReplicaCensus census,
        FaultMeasurement? baseline
    )
    {
        ScenarioCell cell = plan.Cell;
        string[] unhosted =
        [
            .. cell.Components.Select(one => one.Name).Where(name => census.Of(name) is null),
        ];
        string?[] caveats =
        [
            cell.Workloads.Count == 0
                ? "The scenario has no workload, so only its expectations and background delays are compared."
                : null,
            .. WorkloadCaveats(cell, baseline),
            .. from one in baseline?.Backlogs ?? []
            where one.IsGrowing && BacklogTimeline.IsOfWork(one.Backlog, cell)
            select $"The design falls behind without any fault, because {one.Backlog.Name} keeps growing.",
            .. (cell.Programs.Count == 0 ? [] : baseline?.Broken ?? []).Select(check =>
                $"'{check}' does not hold even without a fault."
            ),
            plan.DisabledAutoscalers.Count == 0
                ? null
                : "Autoscalers are turned off, because traced times are not CPU times.",
            unhosted.Length == 0
                ? null
                : $"Components that run no process have no rows: {string.Join(", ", unhosted)}.",
            !cell.IsImported() || cell.Programs.Count > 0
                ? null
                : "Nodes have no rows, because the imported files do not show which processes share one.",
            PlaceFaults.UnusedNote(plan.Locations.KnownTopology, census),
            cell.Options.Availability is null
                ? PlaceFaults.SinglePlaceNote(plan.Locations.KnownTopology)
                : null,
        ];
        return caveats.OfType<string>();
    }

    /// <summary>Gives the error rate of a script's calls if it differs from that of its requests.</summary>
    public static IEnumerable<string> CallErrorsOf(IEnumerable<SurveyCell> cells) =>
        from cell in cells
        from effect in cell.Effects.Take(1)
        let sample = effect.Calls ?? effect.Sample
        let calls = new WorkloadEffect(
            (int)sample.Requests,
            (int)(sample.Requests - sample.Succeeded),
            P99: null
        )
        where SurveyCell.ErrorsDiffer(effect, calls)
        select $"{SurveyCell.Percent(calls)} of the single calls of {cell.Workload} failed";

    private static IEnumerable<string> WorkloadCaveats(ScenarioCell cell, FaultMeasurement? baseline)
    {
        foreach ((int index, WorkloadEffect effect) in (baseline?.Workloads ?? []).Index())
        {
            string name = cell.Workloads[index].Name;
            if (effect.Requests < SurveySchedule.RequestsWantedIn(cell) && !cell.Workloads[index].IsJob())
            {
                yield return effect.Requests == 0
                    ? $"{name} sends no requests during the faults. Use --fault-at to move them."
                    : $"{name} sends only {Figures.Some(effect.Requests, "request")} during each fault, so its results "
                        + "are less precise. Use --fault-for to measure for longer.";
            }

            if (effect.Failed > 0 && WorkloadReach.RequestsPage(cell, cell.Workloads[index]))
            {
                yield return $"{name} fails {SurveyCell.Percent(effect)} of its requests even without a fault. "
                    + "'simlab run' shows why.";
            }

            if (effect.Violated.Count > 0)
            {
                yield return $"{name} violates {string.Join(", ", effect.Violated)} even without a fault.";
            }

            if (
                effect is { LostWrites: not null, Checked.Count: 0 }
                && ComponentGraph.PrimaryStoreOf(
                    cell.Components,
                    cell.Workloads[index].Target,
                    cell.Workloads[index].Endpoint
                )
                    is not null
            )
            {
                yield return $"The consistency of {name} is not checked, because 'check' names no model for it.";
            }
        }
    }

    private static string? DescribeDrain(BacklogTimeline timeline) =>
        timeline.Recovery switch
        {
            { IsComplete: false } => $"{timeline.Backlog.Name} has not drained",
            { Time: { TotalSeconds: >= 1 } time } =>
                $"{timeline.Backlog.Name} drains in {Figures.Length(time)}",
            _ => null,
        };

    /// <summary>Describes the background delay or backlog that grew the most, such as a consumer's lag.</summary>
    private static string? LargestDelay(FaultMeasurement run, FaultMeasurement baseline)
    {
        string Format(MetricOutcome metric) =>
            metric.Unit == "ns"
                ? Figures.Length(new SimDuration((long)metric.Value))
                : Figures.Count((long)metric.Value);

        return run
            .Delays.Join(
                baseline.Delays,
                one => one.Name,
                one => one.Name,
                (now, before) => (Now: now, Before: before),
                StringComparer.Ordinal
            )
            .Where(pair =>
                pair.Now.Value >= pair.Before.Value * DelayGrowthMin
                && pair.Now.Value >= (pair.Now.Unit == "ns" ? 1.Seconds.Nanoseconds : LagMin)
            )
            .OrderByDescending(pair => pair.Now.Value)
            .Select(pair => $"{pair.Now.Name} is {Format(pair.Now)} (baseline: {Format(pair.Before)})")
            .FirstOrDefault();
    }
}
