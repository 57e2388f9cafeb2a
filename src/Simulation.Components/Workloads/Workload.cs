using Simulation.Components.Calls;
using Simulation.Components.Products;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>A deployed workload, with its clients and their logical processes.</summary>
internal sealed class Workload
{
    private readonly List<ProcessRef> _clients = [];
    private readonly KeyTable<string> _keyNames;
    private string[]? _sortedKeys;
    private readonly List<(RetryPlan Plan, FaultEffect.Tally Repeated)> _retryStorms = [];

    private Workload(
        World world,
        WorkloadPlan plan,
        HistoryRecorder recorder,
        IReadOnlyList<ProcessRef> replicas,
        Func<RouteClient, Route> routeOf
    )
    {
        RouteOf = routeOf;
        Plan = plan;
        Recorder = recorder;
        Runs = plan.Function is null ? null : new HistoryRecorder(plan.Name);
        Replicas = replicas;
        Numbers = plan.Share?.Processes ?? new ProcessNumbers();
        Source = LoadSource.For(plan, world.Random);
        Written = plan.ValueSize is { } size ? new WrittenSize(size.Bytes) : null;
        _keyNames = new KeyTable<string>(plan.KeyCount);
    }

    /// <summary>The plan that the workload runs.</summary>
    public WorkloadPlan Plan { get; }

    /// <summary>The clients' processes, in the order of their numbers.</summary>
    public IReadOnlyList<ProcessRef> Clients => _clients;

    /// <summary>Its logical processes in the history, in the order of their numbers.</summary>
    public IReadOnlyList<LogicalProcess> Processes =>
        [.. Numbers.Of(this).Select(number => new LogicalProcess(number, Numbers.ClientOf(number)))];

    /// <summary>The logical process numbers of all workloads that access the same data.</summary>
    public ProcessNumbers Numbers { get; }

    /// <summary>A hash of all operations planned so far; see <see cref="LoadSource.Fingerprint"/>.</summary>
    public ulong LoadFingerprint => Source.Fingerprint;

    internal HistoryRecorder Recorder { get; }

    /// <summary>Records each run of the script's function, or null if the workload has none.</summary>
    internal HistoryRecorder? Runs { get; }

    /// <summary>When each failed call began that a run repeated for longer than the timeout until it worked.</summary>
    internal List<SimTime> Stalls { get; } = [];

    /// <summary>The component behind the target in which an operation failed, by the operation's index.</summary>
    internal Dictionary<int, string> FailedIn { get; } = [];

    /// <summary>Records where the requests wait, or null if the run does not explain them.</summary>
    internal WaitLog? Waits { get; set; }

    /// <summary>Receives a client's number and the replica that served it, after each success. May be null.</summary>
    internal Action<int, ProcessRef>? OnServed { get; set; }

    /// <summary>The processes that answered the requests. It stays empty without <see cref="Waits"/>.</summary>
    internal Responders Responders => field ??= new Responders();

    internal IReadOnlyList<ProcessRef> Replicas { get; }

    /// <summary>Creates the service discovery for a client.</summary>
    internal Func<RouteClient, Route> RouteOf { get; }

    /// <summary>Creates a protocol-specific client. Null if the target does not need one.</summary>
    internal Func<Workload, int, Process>? ClientOf { get; private set; }

    /// <summary>The component that the clients call, or null if only its replicas are known.</summary>
    internal Component? Target { get; private set; }

    /// <summary>Called before each arrival, to check that the load may start.</summary>
    internal Action? BeforeArrival { get; set; }

    /// <summary>The store to which lock holders write, or null.</summary>
    internal Component? Guarded { get; set; }

    /// <summary>Whether each key-value operation is sent as a transaction.</summary>
    internal bool SendsStatements { get; private set; }

    /// <inheritdoc cref="Component.HasIndexRows"/>
    internal bool WritesIndexRows { get; private set; }

    /// <summary>The rules of the target's product.</summary>
    internal KeyRules KeyRules { get; private set; } = KeyRules.Generic;

    /// <summary>The number of attempts to acquire a lock so far, which makes each owner unique.</summary>
    internal long LockAttemptCount { get; set; }

    internal LoadSource Source { get; }

    /// <summary>Sets the size of written values. Null if they are plain numbers.</summary>
    internal WrittenSize? Written { get; }

    /// <summary>Returns the history for checkers to read, with the initial values of the keys added.</summary>
    public History Told(History history)
    {
        Value unwritten = Plan.Kind.InitialValue(Plan);
        return unwritten.IsNil ? history : history.BegunWith(Plan.Keys.Names, unwritten);
    }

    /// <summary>
    /// Deploys a plan's clients, each on its own node with the role <c>client</c>. They start with the world and
    /// stop on their own. All operations have ended by the plan's stop time plus its timeout.
    /// </summary>
    /// <param name="world">The world, which must not have started.</param>
    /// <param name="plan">The plan, with at least one client.</param>
    /// <param name="recorder">Records the history.</param>
    /// <param name="target">The component that the clients call.</param>
    public static Workload Deploy(World world, WorkloadPlan plan, HistoryRecorder recorder, Component target)
    {
        WorkloadPlan own =
            target.BuffersWrites || target.RequiresWholeTransactions
                ? plan with
                {
                    Shape = plan.Shape with
                    {
                        BuffersWrites = target.BuffersWrites,
                        IsStepByStep = plan.Shape.IsStepByStep && !target.RequiresWholeTransactions,
                    },
                }
                : plan;
        if (plan.HasDefaultClients && target.NeedsClientPerReplica)
        {
            // The clients of a region start at different replicas of that region.
            int CountIn(ClientGroup group) =>
                Math.Max(
                    1,
                    target.Replicas.Count(replica => replica.Node.Place.Region == group.Place.Region)
                );
            own = own with
            {
                Clients = [.. plan.Clients.Select(group => group with { Count = CountIn(group) })],
            };
        }

        Workload workload = Deploy(world, own, recorder, target.Replicas, target.RouteOf);
        workload.Target = target;
        workload.ClientOf = target.ClientOf;
        workload.SendsStatements =
            target.AcceptsOnlyTransactions && plan is { Kind.Language: ClientLanguage.Keys, Function: null };
        workload.WritesIndexRows = target.HasIndexRows;
        workload.KeyRules = KeyRules.Of(world, target.Name);
        if (
            plan.Kind == LockWorkload.Kind
            && (workload.SendsStatements || workload.KeyRules.HasAdvisoryLocks)
        )
        {
            LockWorkload.NoteRowLocks(world, target.Name);
        }

        return workload;
    }

    /// <inheritdoc cref="Deploy(World, WorkloadPlan, HistoryRecorder, Component)"/>
    internal static Workload Deploy(
        World world,
        WorkloadPlan plan,
        HistoryRecorder recorder,
        IReadOnlyList<ProcessRef> replicas,
        Func<RouteClient, Route>? routeOf = null
    )
    {
        Invariant.That(replicas.Count > 0);
        var workload = new Workload(world, plan, recorder, replicas, routeOf ?? (_ => Route.ToAny));
        foreach (ClientGroup group in plan.Clients)
        {
            for (int place = 0; place < group.Count; place++)
            {
                int number = workload._clients.Count;
                Node node = world.Topology.AddNode($"{plan.Name}-{number}", group.Place, isClient: true);
                workload._clients.Add(
                    world.Deploy(node, $"client@{node.Name}", workload.ClientFactory(number))
                );
            }
        }

        Invariant.That(workload._clients.Count > 0);
        world.Install(PartName(plan.Name), workload);
        return workload;
    }

    /// <summary>Returns the workload with a name, or null.</summary>
    internal static Workload? Find(World world, string name) => world.Installed<Workload>(PartName(name));

    /// <summary>Returns whether the clients cannot choose the replica of a new connection to a component.</summary>
    internal bool UsesHttpFor(Component target) => Plan.FailsFast || (target.ServesHttp && target.IsAnycast);

    /// <summary>The current retry policy, or null for no retries.</summary>
    internal RetryPlan? Retry => _retryStorms.Count > 0 ? _retryStorms[^1].Plan : Plan.Retry;

    /// <summary>The number of attempts that clients have sent under <see cref="Retry"/>.</summary>
    internal long AttemptCount { get; set; }

    /// <summary>Overrides the retry policy for a retry storm. The latest active storm applies.</summary>
    internal void BeginStorm(RetryPlan plan, FaultEffect.Tally repeated) =>
        _retryStorms.Add((plan, repeated));

    /// <summary>Ends the retry storm that uses a policy.</summary>
    internal void EndStorm(RetryPlan plan) =>
        _retryStorms.RemoveAll(storm => ReferenceEquals(storm.Plan, plan));

    /// <summary>The active duplicate-request faults.</summary>
    internal List<RequestDuplicator> Duplicators { get; } = [];

    /// <summary>Counts a retry toward the effect of the active retry storm, if any.</summary>
    internal void CountRetry()
    {
        if (_retryStorms.Count > 0)
        {
            _retryStorms[^1].Repeated.Add();
        }
    }

    /// <summary>Returns the name of the key with an index.</summary>
    internal string KeyAt(int index) => _keyNames[index] ??= Plan.Keys.NameOf(index);

    /// <summary>Returns the bounds of a range of up to a given number of keys, in ordinal order.</summary>
    internal (string First, string Last) KeyRange(int key, int length)
    {
        _sortedKeys ??= [.. Plan.Keys.Names.Order(StringComparer.Ordinal)];
        int first = Array.BinarySearch(_sortedKeys, KeyAt(key), StringComparer.Ordinal);
        return (_sortedKeys[first], _sortedKeys[first + Math.Min(length, _sortedKeys.Length - first) - 1]);
    }

    private Func<Process> ClientFactory(int number) =>
        () =>
            SendsStatements && Plan.Kind != LockWorkload.Kind
                ? new StatementClient(this, number)
                : Plan.Kind.Client(this, number);

    private static string PartName(string name) => "workload " + name;

    /// <summary>Begins a logical process of a client and returns its number.</summary>
    internal int BeginProcess(ProcessRef client) => Numbers.Begin(this, client);
}

/// <summary>
/// A sequential thread of operations in a history. It has at most one open operation, and ends after an
/// indeterminate one.
/// </summary>
/// <param name="Number">The process number in the history.</param>
/// <param name="Client">The client that runs it.</param>
internal readonly record struct LogicalProcess(int Number, ProcessRef Client);
