using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;
using Simulation.Reports.Designs;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Results.Slo;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Json;

/// <summary>
/// Converts a run to JSON. Times and durations are nanoseconds of simulated time, and ratios are given as
/// counts.
/// </summary>
internal static class RunJson
{
    /// <summary>Returns the run's verdict, expectations and metrics, with their sample counts.</summary>
    public static JsonMap Of(RunResult run) =>
        EnvironmentOf(run)
            .With("cell", CellJson(run))
            .With("cost", run.Cost is { } cost ? CostJson(cost) : null)
            .With("duration_ns", run.Duration.Nanoseconds)
            .With("events", run.EventCount)
            .With("exit", (int)Verdicts.Exit([run]))
            .With("expectations", ToJsonList(run.Expectations, ExpectationJson))
            .With("fault_fingerprint", Figures.Hash(FaultPlan.Fingerprint(run)))
            .With("faults", ToJsonList(run.Faults, FaultJson))
            .With("fingerprint", Figures.Hash(run.Fingerprint))
            .With(
                "happenings",
                ToJsonList(run.Happenings, each =>
                    new JsonMap().With("count", each.Count).With("name", each.Name)
                )
            )
            .With("id", run.Id)
            .With("load_fingerprint", Figures.Hash(run.LoadFingerprint))
            .With("metrics", ToJsonList(run.Metrics, MetricJson))
            .With("models", ToJsonList(run.Models, ModelJson))
            .With("offences", run.Offences)
            .With("recoveries", ToJsonList(run.Recoveries, RecoveryJson))
            .With("scenario", run.Scenario)
            .With("slos", ToJsonList(run.Slos, SloJson))
            .With("stopped_because", run.StoppedBecause)
            .With("title", run.Title)
            .With("warmup_ns", run.Warmup.Nanoseconds)
            .With("workloads", ToJsonList(run.Workloads, workload => WorkloadJson(run, workload)))
            .WithOnly(
                EvidenceRule.Obstacles(run).Any(),
                "unmet_preconditions",
                ToJsonList([.. EvidenceRule.Obstacles(run)], ExpectationJson)
            )
            .WithOnly(run.Topology is not null, "built", BuiltJson.Of(run.Topology))
            .WithOnly(run.Notes.Count > 0, "notes", run.Notes)
            .WithOnly(
                run.MetricDoubts.Count > 0,
                "metric_doubts",
                ToJsonList(run.MetricDoubts, EvidenceJson.Of)
            )
            .WithOnly(run.Measurements.Count > 0, MeasurementJson.Key, MeasurementJson.Of(run))
            .WithOnly(run.Ignored.Count > 0, "ignored", run.Ignored)
            .WithOnly(run.Unlimited.Count > 0, HardwareJson.Key, HardwareJson.Of(run))
            .WithOnly(run.Script is not null, "script", ScriptJson.Of(run.Script))
            .WithOnly(run.Headlines.Count > 0, "headlines", ToJsonList(run.Headlines, HeadlineJson.Of))
            .WithOnly(run.Causes.Count > 0, "causes", ToJsonList(run.Causes, CausesJson.Of))
            .WithOnly(run.WrongData.Count > 0, "wrong_data", ToJsonList(run.WrongData, WrongDataJson.Of))
            .WithOnly(run.Mechanisms.Count > 0, "mechanisms", ToJsonList(run.Mechanisms, CausesJson.Of))
            .WithOnly(run.Inactions.Count > 0, "inactions", ToJsonList(run.Inactions, CausesJson.Of))
            .WithOnly(run.ScaleUps.Count > 0, "scale_ups", ToJsonList(run.ScaleUps, CausesJson.Of))
            .WithOnly(run.Reshardings.Count > 0, "resharding", ToJsonList(run.Reshardings, ReshardingJson.Of))
            .WithOnly(run.Placements.Count > 0, "placements", ToJsonList(run.Placements, PlacementJson.Of))
            .WithOnly(
                run.Assumptions.Count > 0,
                "assumptions",
                ToJsonList(run.Assumptions, AssumptionView.Json)
            )
            .WithOnly(run.Writes.Count > 0, "writes", ToJsonList(run.Writes, WritesJson.Of));

    /// <summary>Returns the verdicts and headlines of a run that is not stored.</summary>
    public static JsonMap SummaryOf(RunResult run) =>
        new JsonMap()
            .With("cell", CellJson(run))
            .With("exit", (int)Verdicts.Exit([run]))
            .With("expectations", ToJsonList(run.Expectations, ExpectationJson))
            .With(
                "headlines",
                ToJsonList([.. run.Headlines.UnionBy(run.TableHeadlines, one => one.Key)], HeadlineJson.Of)
            )
            .With("seed", run.Seed);

    private static JsonMap EnvironmentOf(RunResult run) =>
        new JsonMap()
            .With("seed", run.Seed)
            .WithOnly(run.Applications is not null, "start_date", run.Applications?.StartDate)
            .WithOnly(run.Applications is { Servers.Count: > 0 }, "servers", run.Applications?.Servers)
            .WithOnly(run.Applications is not null, "unknown_hosts", run.Applications?.UnknownHosts)
            .WithOnly(run.Applications is not null, "unsupported_apis", run.Applications?.UnsupportedApis)
            .WithOnly(!run.IsRepeatable, "world", run.World);

    /// <summary>Returns the JSON value of a verdict.</summary>
    public static string Word(Judgement judgement) =>
        judgement switch
        {
            Judgement.Held => "held",
            Judgement.Failed => "failed",
            Judgement.Unknown => "unknown",
        };

    internal static JsonMap CellJson(RunResult run)
    {
        JsonMap map = new();
        foreach (CellValue value in run.Cell)
        {
            map.With(value.Key, value.Value);
        }

        return map;
    }

    internal static JsonMap WindowJson(WindowOutcome window) =>
        new JsonMap()
            .WithOnly(
                window.Periods.Count > 1,
                "active_ns",
                window.Periods.Sum(period => (period.End - period.Start).Nanoseconds)
            )
            .With("end_ns", window.End.Nanoseconds)
            .With("latency_p50_ns", window.LatencyP50?.Nanoseconds)
            .With("latency_p99_ns", window.LatencyP99?.Nanoseconds)
            .With("lost", window.Lost)
            .With("name", window.Name)
            .With("clients", window.Clients)
            .With("reads", window.Reads)
            .With("refused", window.Refused)
            .With(
                "regions",
                window.Regions.Select(
                    object? (region, index) =>
                        new JsonMap()
                            .With("invoked", region.Invoked)
                            .With("region", region.Region)
                            .WithOnly(
                                index < window.ServedByRegion.Count,
                                "served",
                                window.ServedByRegion.ElementAtOrDefault(index)
                            )
                            .With("succeeded", region.Succeeded)
                )
            )
            .WithOnly(window.ServedByRegion.Count > 0, "served", window.ServedByRegion.Sum())
            .With("silent_clients", window.SilentClients)
            .With("stale_reads", window.StaleReads)
            .With("start_ns", window.Start.Nanoseconds)
            .With("succeeded", window.Succeeded);

    internal static IEnumerable<object?> ToJsonList<T>(IEnumerable<T> items, Func<T, JsonMap> map) =>
        items.Select(map);

    private static JsonMap ExpectationJson(ExpectationOutcome expectation) =>
        new JsonMap()
            .With("at_ns", expectation.At?.Nanoseconds)
            .With("because", expectation.Because)
            .With("file", FileName.Last(expectation.File))
            .With("judgement", Word(expectation.Judgement))
            .With("line", expectation.Line)
            .With("severity", expectation.IsWarning ? "warn" : "error")
            .With("that", expectation.That)
            .With("was", expectation.Was)
            .WithOnly(expectation.Part.Length > 0, "window", expectation.Part)
            .WithOnly(expectation.Blame is not null, "blame", CausesJson.Of(expectation.Blame))
            .WithOnly(expectation.Delay is not null, "cause", expectation.Delay?.Cause.Cause.ToString())
            .WithOnly(
                expectation.Explanation is not null,
                "explanation",
                ScriptJson.Of(expectation.Explanation)
            );

    private static JsonMap FaultJson(FaultOutcome fault) =>
        new JsonMap()
            .With("activations", fault.Activations.Count)
            .With("effect", fault.Effect)
            .With("end_ns", fault.End?.Nanoseconds)
            .With("id", fault.Id)
            .With("kind", fault.Kind)
            .With("start_ns", fault.Start.Nanoseconds)
            .WithOnly(fault.Reason.Length > 0, "reason", fault.Reason)
            .With("status", FaultText.StatusOf(fault).Replace(' ', '-'))
            .With("target", fault.Target)
            .With("touched_nothing", fault.TouchedNothing);

    private static JsonMap MetricJson(MetricOutcome metric) =>
        new JsonMap()
            .With("name", metric.Name)
            .With("samples", metric.Samples)
            .With("unit", metric.Unit)
            .With("value", metric.Value);

    private static JsonMap ModelJson(ModelOutcome model) =>
        new JsonMap()
            .With("anomaly", model.Anomaly)
            .With("because", model.Because)
            .WithOnly(model.Check.Blame is not null, "blame", CausesJson.Of(model.Check.Blame))
            .WithOnly(
                model.Check.Explanation is not null,
                "explanation",
                ScriptJson.Of(model.Check.Explanation)
            )
            .With("judgement", Word(model.Judgement))
            .With("model", model.Model)
            .With("operations", ToJsonList(model.Operations, OperationJson))
            .With("severity", model.IsWarning ? "warn" : "error")
            .With("workload", model.Workload);

    private static JsonMap CostJson(CostOutcome cost)
    {
        JsonMap json = new JsonMap()
            .With("egress_bytes", cost.Egress.Bytes)
            .With(
                "links",
                ToJsonList(cost.Links, link =>
                    new JsonMap()
                        .With("egress_bytes", link.Egress.Bytes)
                        .With("source", link.Source)
                        .With("target", link.Target)
                        .With("traffic_month_usd", FormatDollars(link.Traffic))
                )
            )
            .With("nodes_month_usd", FormatDollars(cost.Nodes))
            .With("traffic_month_usd", FormatDollars(cost.Traffic));
        return cost.UnbilledNodes is [] ? json : json.With("unbilled_nodes", cost.UnbilledNodes);
    }

    internal static string FormatDollars(Money money) => Figures.Number((double)money.Micros / 1_000_000);

    private static JsonMap RecoveryJson(RecoveryOutcome recovery) =>
        new JsonMap()
            .With("fault", recovery.Fault)
            .With("lost_writes", recovery.LostWrites)
            .WithLosses(recovery.AreAllLossesKnown ? recovery.LossSplit : null)
            .With(
                "phases",
                ToJsonList(recovery.Phases, phase =>
                    new JsonMap().With("length_ns", phase.Length.Nanoseconds).With("name", phase.Name)
                )
            )
            .With("rpo_ns", recovery.Point?.Nanoseconds)
            .With("rto_ns", recovery.Time?.Nanoseconds)
            .With("struck_ns", recovery.Struck.Nanoseconds)
            .With("workload", recovery.Workload)
            .WithOnly(!recovery.AreAllLossesKnown, "are_all_losses_known", false)
            .WithOnly(recovery.TimeAtLeast is not null, "rto_at_least_ns", recovery.TimeAtLeast?.Nanoseconds)
            .WithOnly(!recovery.IsTimeKnown, "is_rto_known", false);

    private static JsonMap SloJson(SloOutcome slo) =>
        new JsonMap()
            .With(
                "alerts",
                ToJsonList(slo.Alerts, alert =>
                    new JsonMap()
                        .With(
                            "fired",
                            ToJsonList(alert.Spans, span =>
                                new JsonMap()
                                    .With("from_ns", span.Fired.Nanoseconds)
                                    .With("to_ns", span.Resolved?.Nanoseconds)
                            )
                        )
                        .With("name", alert.Name)
                )
            )
            .With("bad", slo.BadCount)
            .With("budget_used", Figures.Number(slo.BudgetUsed.Value))
            .With("good", slo.Good)
            .With("name", slo.Name)
            .With("objective", slo.Objective.ToString())
            .With("operations", slo.Count)
            .With("window_ns", slo.Window.Nanoseconds);

    private static JsonMap WorkloadJson(RunResult run, WorkloadOutcome workload) =>
        new JsonMap()
            .With("aborted", workload.Aborted)
            .With("anomalies", workload.Anomalies.Select(anomaly => (object?)anomaly))
            .With("converged_after_ns", workload.ConvergedAfter?.Nanoseconds)
            .With("divergent_keys", workload.DivergentKeys?.Select(key => (object?)key))
            .With("failures", ToJsonList(workload.Failures, HeadlineJson.Of))
            .With("lost_writes", ToJsonList(ClientView.LostWritesOf(run, workload.Name), OperationJson))
            .WithLosses(workload.AreAllLossesKnown ? workload.LossSplit : null)
            .With("name", workload.Name)
            .With("observed", workload.Observed)
            .With(
                "operations",
                workload.History.Operations.Count - workload.History.CountBefore(WarmupEnd(run))
            )
            .With("oldest_stale_read_ns", StaleReadAges(run, workload).Max(age => age?.Nanoseconds))
            .With("stale_reads", workload.AreReadsJudged ? StaleReadAges(run, workload).Count() : null)
            .With("white_box", ToJsonList(workload.WhiteBox, WhiteBoxJson))
            .With("windows", ToJsonList(workload.Windows, WindowJson))
            .WithOnly(!workload.AreAllLossesKnown, "are_all_losses_known", false)
            .WithOnly(
                workload.Requests.CountsRuns,
                "runs",
                workload.Requests.CountsRuns
                    ? ScriptJson.Counts(workload.Requests.CountFrom(WarmupEnd(run)))
                    : null
            )
            .WithOnly(
                EvidenceJson.UnobservedIn(workload) is not null,
                EvidenceJson.UnobservedKey,
                EvidenceJson.UnobservedIn(workload)
            )
            .WithOnly(!workload.IsKept, "stores_data", false)
            .WithOnly(!workload.IsConvergenceKnown, "is_convergence_known", false);

    private static JsonMap WhiteBoxJson(WhiteBoxOutcome outcome) =>
        new JsonMap()
            .With("anomaly", outcome.Anomaly)
            .With("breaches", outcome.Breaches)
            .With("example", outcome.Example)
            .With("is_hidden", outcome.IsHidden)
            .With("model", outcome.Model);

    private static SimTime WarmupEnd(RunResult run) => SimTime.Zero + run.Warmup;

    private static IEnumerable<SimDuration?> StaleReadAges(RunResult run, WorkloadOutcome workload) =>
        workload
            .StaleReads.Where(stale => stale.Read.Invoked >= WarmupEnd(run))
            .Select(stale => (SimDuration?)stale.Age);

    private static JsonMap OperationJson(Operation operation) =>
        new JsonMap()
            .With("argument", operation.Argument.ToString())
            .With("completed_ns", operation.Completed?.Nanoseconds)
            .With("f", operation.Function)
            .With("index", operation.Index)
            .With("invoked_ns", operation.Invoked.Nanoseconds)
            .With("key", operation.Key)
            .With("process", operation.Process)
            .With("result", operation.Result.ToString());
}
