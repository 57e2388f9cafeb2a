using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Measuring;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the claims about throughput that rest on a component whose requests cost no CPU time.</summary>
/// <param name="cell">A valid cell.</param>
/// <param name="rateOf">Returns a workload's peak load, in operations per second.</param>
internal sealed class UnlimitedHardware(ScenarioCell cell, Func<WorkloadOptions, double> rateOf)
{
    private const string ServiceTime = "service-time";

    /// <summary>The rate that any server sustains.</summary>
    private const double TrivialRate = 10;

    /// <summary>A count that takes a lower rate only guards against an idle run.</summary>
    private const double CountedRateMin = 100;

    /// <summary>The load that takes about a quarter of a core at PostgreSQL's typical cost of a write.</summary>
    private const double HeavyRate = 1_000;

    /// <summary>The load that takes about a quarter of a core at the typical costs of Redis.</summary>
    private const double HeavyCacheRate = 20_000;

    /// <summary>The workloads that reach each component.</summary>
    private ILookup<string, WorkloadOptions> Callers =>
        field ??= cell
            .Workloads.SelectMany(
                workload =>
                    WorkloadReach
                        .Of(cell, workload)
                        .Select(one => one.Component)
                        .Distinct(StringComparer.Ordinal),
                (workload, component) => (Workload: workload, Component: component)
            )
            .ToLookup(one => one.Component, one => one.Workload, StringComparer.Ordinal);

    /// <summary>The components without a limit that a workload reaches.</summary>
    public IReadOnlyList<UnlimitedComponent> Components =>
        field ??= [
            .. from component in cell.Components
            let remedy = RemedyFor(component)
            where remedy is not null && Callers.Contains(component.Name)
            let heavy = component.Kind.Part == ComponentPart.Cache ? HeavyCacheRate : HeavyRate
            select new UnlimitedComponent(
                component.Name,
                remedy,
                Callers[component.Name].Sum(rateOf) >= heavy
            ),
        ];

    /// <summary>Warns before the run, with the written rates. A component's first claim gets the warning.</summary>
    public static void Check(ScenarioCell cell, YamlMap root, ProblemList problems)
    {
        UnlimitedHardware hardware = new(cell with { Written = root }, WrittenRateOf);
        foreach (
            var (claim, component) in hardware.ClaimsAmong(cell.Expectations.Where(one => one.File is null))
        )
        {
            YamlNode? that = (root["expect"] as YamlList)
                ?.Items.Select(entry => (entry as YamlMap)?["that"])
                .FirstOrDefault(one =>
                    one is YamlScalar text && (text.Span.Line, text.Text) == (claim.Line, claim.Text)
                );
            problems.Warning(
                ProblemCode.DoesNotFit,
                (that ?? root).Span,
                component.DoubtAbout($"'{claim.Text}'"),
                component.Remedy
            );
        }
    }

    /// <summary>Adds the warnings to a simulated run, whose rates include closed loops, scripts and spikes.</summary>
    public static RunResult AddTo(RunResult run, ScenarioCell cell)
    {
        if (!run.IsRepeatable)
        {
            return run;
        }

        ILookup<string, WorkloadOutcome> outcomes = run.Workloads.ToLookup(
            one => one.Name,
            StringComparer.Ordinal
        );
        double PeakOf(WorkloadOptions workload) =>
            outcomes[workload.Name]
                .SelectMany(one => one.Seconds)
                .Select(second => (double)second.Succeeded)
                .Append(WrittenRateOf(workload))
                .Max();
        UnlimitedHardware hardware = new(cell, PeakOf);
        string[] warnings =
        [
            .. hardware
                .ClaimsAmong(cell.Expectations)
                .Select(one => one.Component.WarningAbout($"'{one.Claim.Text}'")),
        ];
        if (warnings is [])
        {
            // The report shows throughput and latency even if nothing is expected of them.
            warnings =
            [
                .. new UnlimitedHardware(cell, workload => PeakOf(workload) / 2)
                    .Components.Where(one => one.IsHeavilyLoaded)
                    .Select(one => one.WarningAbout("The throughput")),
            ];
        }

        return run with
        {
            Unlimited = hardware.Components,
            HardwareWarnings = warnings,
            Warnings = [.. run.Warnings, .. RunWarning.All("unlimited-cpu", warnings)],
        };
    }

    /// <summary>Returns a sentence for each database whose <c>cpu</c> does not apply to its routers.</summary>
    public static IEnumerable<string> DescribeFreeRouters(ScenarioCell cell) =>
        from component in cell.Components
        where component.Options is ICpuOptions { CpuPlan.HasFreeRouters: true }
        select $"The routers of '{component.Name}' use no CPU time, so the machines that they need are not counted.";

    private static double WrittenRateOf(WorkloadOptions workload) =>
        workload.Stages.Select(stage => stage.To.PerSecond).Append(workload.Rate?.PerSecond ?? 0).Max();

    /// <summary>
    /// Refuses a store's <c>service-time</c> if it matters whether that is a delay or the work of one server.
    /// </summary>
    public static void CheckServiceTimes(ScenarioCell cell, YamlMap root, ProblemList problems)
    {
        UnlimitedHardware hardware = new(cell with { Written = root }, WrittenRateOf);
        foreach (PlannedComponent store in cell.Components.Where(one => one.Kind.Part == ComponentPart.Store))
        {
            if (
                (root["components"] as YamlMap)?[store.Name] is YamlMap keys
                && keys.EntryOf(ServiceTime) is { } entry
                && keys.EntryOf("workers") is null
                && store.Kind.Facts(store.Options).Any(one => one is { Path: ServiceTime, Value: not null })
                && !hardware.HasLimit(store)
                && hardware.IsAmbiguous(store)
                && !cell.Options.Assumptions.Any(one =>
                    one.Path?.Split('.') is ["components", var name, ..] && name == store.Name
                )
            )
            {
                problems.Error(
                    ProblemCode.DoesNotFit,
                    entry.Key.Span,
                    $"'{ServiceTime}' could be a delay or a limit of '{store.Name}', and under this load the "
                        + "two differ",
                    "write 'workers: 1' to serve one request at a time, or 'workers: off' if only the delay matters"
                );
            }
        }
    }

    /// <summary>Returns whether a closed loop calls a store, or one worker would be over half busy.</summary>
    private bool IsAmbiguous(PlannedComponent store) =>
        store.Options is IKeyStoreOptions { ServiceTime: { } time }
        && (
            Callers[store.Name].Any(one => one.IsClosedLoop)
            || Callers[store.Name].Sum(rateOf) * time.EstimateMeanSeconds() > 0.5
        );

    /// <summary>Returns the first expectation that relies on the speed of each unlimited component.</summary>
    private IEnumerable<(PlannedExpectation Claim, UnlimitedComponent Component)> ClaimsAmong(
        IEnumerable<PlannedExpectation> expectations
    ) =>
        expectations
            .SelectMany(
                claim => Components.Where(component => ReliesOn(claim.Expectation, component)),
                (claim, component) => (Claim: claim, Component: component)
            )
            .DistinctBy(one => one.Component);

    private bool ReliesOn(Expectation expectation, UnlimitedComponent component)
    {
        if (expectation is not Expectation.Compare { Metric: var call } compare)
        {
            return expectation is Expectation.AlertQuiet && component.IsHeavilyLoaded;
        }

        string owner = cell.OwnerOf(call) ?? "";
        bool isRelated = Callers[component.Name]
            .Any(workload =>
                call.Filters.All(filter => filter.Key != "workload" || filter.Value == workload.Name)
                && (!Callers.Contains(owner) || Callers[owner].Contains(workload))
            );
        bool showsOverload =
            call.Metric == MetricCatalog.Operations
            || MetricCatalog.Find(call.Metric)?.Nature
                is { Subjects: Subjects.Service, ImprovesWithOutage: false };
        bool isCustom = MetricCatalog.Find(call.Metric) is null;
        bool isTimed = showsOverload || (isCustom && compare.Unit is MetricUnit.Duration or MetricUnit.Rate);
        return isRelated
            && (
                (component.IsHeavilyLoaded && isTimed)
                || ((showsOverload || isCustom) && DemandsRate(compare))
            );
    }

    /// <summary>Returns whether a comparison is a lower bound on a rate, or on a count that implies one.</summary>
    private bool DemandsRate(Expectation.Compare compare)
    {
        double limit = compare.Limit.ToDouble();
        return compare
                is {
                    Divisor: null,
                    Operator: Comparison.Greater or Comparison.GreaterOrEqual or Comparison.Equal
                }
            && compare.Unit switch
            {
                MetricUnit.Rate => limit >= TrivialRate,
                MetricUnit.Count when compare.Metric.Aggregate is null or Aggregate.Count => limit
                    >= CountedRateMin * (cell.Options.Duration - cell.Options.Warmup).TotalSeconds,
                _ => false,
            };
    }

    /// <summary>Returns how to limit a component, or null if it has a limit or only forwards requests.</summary>
    private string? RemedyFor(PlannedComponent component)
    {
        if (
            cell.Options.Topology.MessageCost != SimDuration.Zero
            || component.Parent is not null
            || HasLimit(component)
        )
        {
            return null;
        }

        return component.Kind switch
        {
            _ when (component.Options as IKeyStoreOptions)?.Product?.Model.PartitionLimit is { } limit =>
                $"set 'kind: database' and 'capacity' to the rate of one partition, which is at most {limit}",
            _ when component.Options is ICpuOptions =>
                $"set 'cpu' on {component.Name}, such as 'cpu: {{read: 140us, write: 260us, threads: 8}}'",
            { HoldsData: true } or { Programs: not null } => UnlimitedComponent.SetMessageCost,
            _ when component is { Endpoints: [], Uses: [] }
                    && component.Kind.Facts(component.Options).Any(fact => fact.Path == ServiceTime) =>
                $"set the 'service-time' of {component.Name} above zero",
            _ => null,
        };
    }

    private bool HasLimit(PlannedComponent component)
    {
        SetupFact[] facts = [.. component.Kind.Facts(component.Options)];
        string? ValueOf(string path) => Array.Find(facts, fact => fact.Path == path)?.Value;
        if (facts is [])
        {
            // A kind without facts, such as an extension's, has a limit if the scenario gives it one of these keys.
            return cell.Written?["components"] is YamlMap components
                && components[component.Name] is YamlMap keys
                && (keys["cpu"] ?? keys["capacity"] ?? keys[ServiceTime]) is not null;
        }

        // A database serves any number of requests at once, unless workers or cores limit it.
        bool IsBounded() =>
            component.Kind.Part != ComponentPart.Store
            || ValueOf("workers") is not null
            || !TopologyBuilder
                .CoresIn(
                    cell.Options.Topology,
                    ValueOf("primary") is { } primary
                        ? [primary]
                        : component.Kind.Replicas(component.Options).Places
                )
                .Contains(null);
        return (ValueOf("cpu") ?? ValueOf("capacity")) is not null
            || (ValueOf(ServiceTime) is not null && IsBounded());
    }
}
