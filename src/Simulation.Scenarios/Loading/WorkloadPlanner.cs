using Simulation.Components.Calls;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Components.Stores.Levels;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Loading;

/// <summary>Converts a workload's options into the plan that its clients execute.</summary>
internal static class WorkloadPlanner
{
    public static WorkloadPlan Plan(ScenarioCell cell, WorkloadOptions options)
    {
        WorkloadKind kind = cell.Kinds.FindWorkload(options.Kind)
            ?? throw new InvariantViolation("the kind was checked");
        SimTime stop = StopTimeOf(cell, options);
        WorkloadPlan plan = new()
        {
            Name = options.Name,
            RunsOnce = options.RunsOnce,
            Kind = kind,
            Shape = TransactionShapeOf(options),
            Records = new RecordShape
            {
                Attributes = options.Attributes ?? new RecordShape().Attributes,
                Stretch = options.Stretch ?? new RecordShape().Stretch,
            },
            Lock = LockPlan.Of(options, IsFenced(cell, options)),
            ValueSize = options.Value,
            ReadAfter = options.ReadAfter ?? SimDuration.Zero,
            Clients = ClientGroupsOf(cell, options),
            HasDefaultClients = options.Clients.Count == 0 && !options.RunsOnce,
            Arrival = ArrivalOf(options),
            KeyCount = options.Keys.Count,
            KeyStem = options.Keys.Space.Stem,
            HasPreloadedKeys = options.Keys.Preload,
            IsPreloaded = options.Keys.Preload && WorkloadReach.ReadsFromStores(cell, options),
            PickKey = KeyPickText.Parse(options.Keys.Pick, options.Keys.Count, out _)!.Pick,
            Mix = MixOf(options, kind),
            Roam = options.Roam,
            HasRoam = options.HasRoam,
            Retry = RetryPlanOf(options.Retry),
            Producer = options.Producer ?? new ProducerOptions(),
            Transport = options.Transport,
            Endpoint = new EndpointContext(options.Endpoint) { Workload = options.Name },
            Consistency = RequestConsistency.Of(options.Reads, options.Writes),
            WrittenFailFast = options.FailFast,
            Start = SimTime.Zero + options.Starts,
            Stop = kind.Language == ClientLanguage.Messages ? stop - options.Drain : stop,
            DrainFrom = options.Drain > SimDuration.Zero ? stop - options.Drain : SimTime.MaxValue,
            Only = options.Only,
            Stream = options.Stream,
        };
        plan = plan.WithTimeout(options.Timeout);
        return options.Run is null ? plan : ScriptClient.Adapt(plan, options.Run);
    }

    /// <summary>Returns whether a workload guards a store that checks fencing tokens.</summary>
    public static bool IsFenced(ScenarioCell cell, WorkloadOptions options) =>
        options.Guards is { } name
        && ComponentGraph.Find(cell.Components, name)?.Options is IFencingOptions { Fencing: true };

    /// <summary>Returns the data of a workload with <c>preload</c>.</summary>
    public static PreloadedKeys PreloadedKeysOf(ScenarioCell cell, WorkloadOptions options)
    {
        double rate = PeakRateOf(cell, options);
        HashSet<string> reached = WorkloadReach
            .Of(cell, options)
            .Select(one => one.Component)
            .ToHashSet(StringComparer.Ordinal);
        PlannedComponent[] routers =
        [
            .. cell.Components.Where(one => one.Options is IKeyRoutes && reached.Contains(one.Name)),
        ];
        bool IsRoutedElsewhere(string store, string key) =>
            routers.Any(router => router.Uses.Contains(store))
            && routers.All(router => ((IKeyRoutes)router.Options).StoreOf(key) != store);
        return new PreloadedKeys(
            options.Keys.Space,
            Value.Preloaded(options.Value is { } size ? new ValueSize(size.Bytes) : ValueSize.OfNumber),
            reached,
            KeyPickText.Parse(options.Keys.Pick, options.Keys.Count, out _)!,
            rate * MixOf(options, cell.Kinds.FindWorkload(options.Kind)!).Read.Value
        )
        {
            // A script can also read the stores behind its router directly.
            HidesKeysRoutedElsewhere = cell.Script is not null,
            IsRoutedElsewhere = routers.Length == 0 ? null : IsRoutedElsewhere,
        };
    }

    /// <summary>Returns the load on a component's storage engine, or nothing if it has none.</summary>
    public static IReadOnlyList<TableLoad> TableLoadsOf(ScenarioCell cell, PlannedComponent component) =>
        [
            .. from options in component.Options is IStorageOwner { QueryPrefixes: not null }
                ? cell.Workloads
                : []
            let fraction = WorkloadReach.FractionAt(cell, options, component.Name)
            where fraction > 0
            select new TableLoad(
                Plan(cell, options),
                KeyPickText.Parse(options.Keys.Pick, options.Keys.Count, out _)!,
                fraction * PeakRateOf(cell, options)
            ),
        ];

    /// <summary>Returns the configured operation mix, or the default one.</summary>
    public static OperationMix MixOf(WorkloadOptions options, WorkloadKind kind) =>
        options.Mix is { } mix ? mix.ToMix()
        : options.Op is null ? kind.Mix
        : new OperationMix { Read = Ratio.Zero, Write = Ratio.One };

    /// <summary>A closed loop's rate is not known yet, so a client counts as one request per second.</summary>
    public static double PeakRateOf(ScenarioCell cell, WorkloadOptions options) =>
        options.Rate is { } initial
            ? options.Stages.Select(stage => stage.To.PerSecond).Append(initial.PerSecond).Max()
            : ClientGroupsOf(cell, options).Sum(group => group.Count);

    private static SimTime StopTimeOf(ScenarioCell cell, WorkloadOptions options) =>
        options.Lasts is { } lasts && SimTime.Zero + options.Starts + lasts < cell.End
            ? SimTime.Zero + options.Starts + lasts
            : cell.End;

    private static TransactionShape TransactionShapeOf(WorkloadOptions options)
    {
        TransactionShape defaults = new();
        return new()
        {
            MinLength = options.MinTxnLength ?? defaults.MinLength,
            MaxLength = options.MaxTxnLength ?? defaults.MaxLength,
            MaxWritesPerKey = options.MaxWritesPerKey ?? defaults.MaxWritesPerKey,
            HasCommonKeys = options.CommonKeys == true,
            Total = options.Total ?? defaults.Total,
            ReadsForUpdate = options.ForUpdate == true,
            GroupSize = options.GroupSize ?? defaults.GroupSize,
            IsStepByStep = options.StepByStep,
        };
    }

    private static IReadOnlyList<ClientGroup> ClientGroupsOf(ScenarioCell cell, WorkloadOptions options) =>
        options.Clients.Count == 0
            ?
            [
                .. cell
                    .Options.Topology.Regions.Take(options.RunsOnce ? 1 : int.MaxValue)
                    .Select(region => CreateClientGroup(cell, region.Key, 1)),
            ]
            : [.. options.Clients.Select(group => CreateClientGroup(cell, group.Key, group.Value))];

    private static ClientGroup CreateClientGroup(ScenarioCell cell, string place, int count) =>
        new(TopologyBuilder.ClientPlace(cell.Options.Topology, place), count);

    private static Arrival ArrivalOf(WorkloadOptions options)
    {
        if (options.Rate is not { } rate)
        {
            return new Arrival.Closed(options.Think ?? Distribution.Constant(0));
        }

        RateCurve? curve =
            options.Stages.Count > 0 || rate.Events == 0 ? RateCurve.Of(rate, options.Stages) : null;
        SimDuration gap = curve?.Gap ?? rate.Interval;
        return new Arrival.Open(
            options.Arrival switch
            {
                ArrivalPattern.Poisson => new Exponential(gap.Nanoseconds),
                ArrivalPattern.Constant => Distribution.Constant(gap.Nanoseconds),
            }
        )
        {
            Curve = curve,
        };
    }

    private static RetryPlan? RetryPlanOf(RetryOptions? options) =>
        options is null
            ? null
            : new RetryPlan
            {
                Count = options.Max,
                WrittenAttemptTimeout = options.AttemptTimeout,
                BackOff = options.Backoff,
                HasJitter = options.Jitter == BackoffJitter.Full,
                Budget = options.Budget,
            };
}
