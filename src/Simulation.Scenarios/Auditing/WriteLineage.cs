using Simulation.Components;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Scenarios.Auditing;

/// <summary>Traces each write number to its client operation, and records the ledger's events on the hops.</summary>
internal sealed class WriteLineage
{
    /// <summary>The limit on one request's distinct writes from a script to a component. Each needs a path.</summary>
    public const int ScriptWritesMax = 128;

    private readonly FlowGraph _graph;
    private readonly List<WritePath> _paths = [];
    private readonly WriteTable<Entry> _entries = new();
    private readonly Dictionary<FlowNode, WritePath> _clientPaths = [];
    private readonly HashSet<FlowNode> _ambiguous = [];
    private readonly HashSet<int> _untraced = [];
    private readonly Dictionary<FlowNode, string> _dropCauses = [];
    private int _nextIdentity;

    /// <summary>Reads the first <paramref name="count"/> entries of a ledger.</summary>
    /// <param name="runningSteps">The write steps that had not ended by then.</param>
    public WriteLineage(
        FlowGraph graph,
        IReadOnlyList<WriteSource> sources,
        WriteLedger ledger,
        int count,
        IEnumerable<(int Route, int Parent)> runningSteps
    )
    {
        Calls =
            from page in ledger.Pages(count)
            from entry in page
            where entry is { Write: < 0, Event: LedgerEvent.Sent or LedgerEvent.Acknowledged }
            select (entry.Write, entry.Time);
        _graph = graph;
        foreach (WriteSource source in sources)
        {
            WritePath path = AddPath(source, parent: null, default);
            ClientPaths.Add(source, path);

            // The target of a workload whose endpoint forwards to no store is not a node of the graph.
            foreach (
                (_, FlowNode target) in source.Workloads.Where(one =>
                    graph.Find(one.Target.Name) == one.Target
                )
            )
            {
                Spread(path, target, ledger);
            }
        }

        ResolvedRoute?[] routes = [.. ledger.Routes.Select(Resolve)];
        foreach (ArraySegment<LedgerEntry> page in ledger.Pages(count))
        {
            foreach (ref readonly LedgerEntry entry in page.AsSpan())
            {
                if (routes[entry.Route] is { } route)
                {
                    Read(entry, route);
                }
            }
        }

        foreach ((int index, int parent) in runningSteps)
        {
            if (routes[index] is { } route && Trace(parent, route.ClientPath) is ({ } path, int origin))
            {
                Extend(path, index, route.Route).Step!.Add(origin, StepEvents.Running);
            }
        }
    }

    /// <summary>The times at which components sent their own writes and received the acknowledgements.</summary>
    public IEnumerable<(int Write, SimTime Time)> Calls { get; }

    /// <summary>The path of the clients' own writes, for each history.</summary>
    public Dictionary<WriteSource, WritePath> ClientPaths { get; } = [];

    /// <summary>The writes that stores acknowledged to classes, and whether a broker then dropped each.</summary>
    public Dictionary<(FlowNode Store, int Write), bool> ClassWrites { get; } = [];

    /// <summary>Whether a request made more than <see cref="ScriptWritesMax"/> writes.</summary>
    public bool HasTooManyScriptWrites { get; private set; }

    /// <summary>Returns whether operations of several histories reach a component under the same numbers.</summary>
    public bool IsAmbiguous(FlowNode node) => _ambiguous.Contains(node);

    /// <summary>Returns whether a write is, or results from, one of <see cref="WriteKind.Untraced"/>.</summary>
    public bool IsUntraced(int write) => _untraced.Contains(write);

    /// <summary>Returns the setting that first made a broker drop a message, or null.</summary>
    public string? DropCauseOf(FlowNode node) => _dropCauses.GetValueOrDefault(node);

    /// <summary>Returns the path of the client operations whose numbers a component sees, or null.</summary>
    public WritePath? ClientPathAt(FlowNode node) =>
        _ambiguous.Contains(node) ? null : _clientPaths.GetValueOrDefault(node);

    /// <summary>
    /// Returns the path of the client operations that a cache may buffer for a store, or null. The store itself may
    /// never see their numbers.
    /// </summary>
    public WritePath? BufferedClientPathAt(FlowNode store) =>
        _graph
            .Nodes.Where(node => node.Deployed.Truth.Includes(store.Truth))
            .Concat(store.UnflushedWrites.Select(one => one.Cache))
            .Select(ClientPathAt)
            .OfType<WritePath>()
            .Distinct()
            .ToArray()
            is [WritePath only]
            ? only
            : null;

    /// <summary>Returns a write's path, which is null for housekeeping, and its client operation's index.</summary>
    /// <param name="write">The write's number.</param>
    /// <param name="clientPath">See <see cref="ClientPathAt"/>.</param>
    public (WritePath? Path, int Origin) Trace(int write, WritePath? clientPath)
    {
        if (write >= 0)
        {
            return (clientPath, write);
        }

        Entry entry = _entries[write];
        return (entry.Path == 0 ? null : _paths[entry.Path - 1], entry.Origin);
    }

    /// <summary>Returns the outcome that the sender of a renumbered write observed.</summary>
    public Outcome OutcomeOf(int write) => _entries[write].Outcome;

    /// <summary>Marks the components that see the numbers of a history's operations.</summary>
    private void Spread(WritePath path, FlowNode node, WriteLedger ledger)
    {
        if (!_clientPaths.TryAdd(node, path))
        {
            if (_clientPaths[node] == path || !_ambiguous.Add(node))
            {
                return;
            }
        }

        WriteRoute[] own = [.. ledger.Routes.Where(route => route.Caller == node.Name)];
        IEnumerable<FlowNode> next = own.Where(ledger.ForwardsClientNumbers)
            .Select(route => _graph.Find(route.Target))
            .OfType<FlowNode>()
            .Concat(own.Length == 0 ? node.Forwards.Select(forward => forward.To) : [])
            .Concat(node.Relays.Select(relay => relay.Owner));
        foreach (FlowNode other in next)
        {
            Spread(path, other, ledger);
        }
    }

    private ResolvedRoute? Resolve(WriteRoute route)
    {
        FlowNode? caller = _graph.Find(route.Caller);
        if ((caller is null && route.Caller.Length > 0) || _graph.Find(route.Target) is not { } target)
        {
            return null;
        }

        bool isFinal =
            caller?.StatelessBackends().Contains(target) == true
                ? _graph.Relays.Any(relay => relay.To.Behind().Contains(caller))
                : !target.HasStore && _graph.Relays.Any(relay => relay.Owner == caller && relay.To == target);
        WritePath? clientPath =
            route.Workload is { } workload
                ? ClientPaths.Values.FirstOrDefault(path => path.Source.Has(workload))
            : caller is null ? null
            : ClientPathAt(caller);
        return new ResolvedRoute(route, target, clientPath, [.. target.RequiredStores()], isFinal);
    }

    private void Read(in LedgerEntry entry, ResolvedRoute route)
    {
        if (entry.Event == LedgerEvent.Identified)
        {
            _nextIdentity = entry.Parent;
            return;
        }

        if (entry.Event == LedgerEvent.Sent)
        {
            AddWrite(entry, route);
            return;
        }

        if (Trace(entry.Write, route.ClientPath) is not ({ } path, int origin))
        {
            ReadClassWrite(entry, route);
            return;
        }

        switch (entry.Event)
        {
            case LedgerEvent.Acknowledged:
                SetOutcome(entry.Write, Outcome.Succeeded);
                path.Step?.Add(origin, StepEvents.Acknowledged);
                Acknowledge(path, origin, route);
                break;
            case LedgerEvent.StepTaken:
                Extend(path, entry.Route, route.Route).Step!.Add(origin, StepEvents.Taken);
                break;
            case LedgerEvent.Refused:
                SetOutcome(entry.Write, Outcome.Refused);
                break;
            case LedgerEvent.Performed:
                AddEffect(Extend(path, entry.Route, route.Route), route.Target, origin);
                break;
            case LedgerEvent.Dropped when path.Compensated is null:
                _dropCauses.TryAdd(route.Target, route.Route.Step);
                path.Into(route.Target)[origin].Events |= HopEvents.Dropped;
                break;
            case LedgerEvent.Resent when path.Compensated is null:
                path.Into(route.Target)[origin].Events &= ~HopEvents.Dropped;
                break;
            case LedgerEvent.Expired when path.Compensated is null:
                path.Into(route.Target)[origin].Events |= HopEvents.Expired;
                path.Into(route.Target).ExpiryCause = route.Route.Step;
                break;
            case LedgerEvent.Compacted when path.Compensated is null:
                path.Into(route.Target)[origin].Events |= HopEvents.Compacted;
                break;
        }
    }

    private void ReadClassWrite(in LedgerEntry entry, ResolvedRoute route)
    {
        (FlowNode, int) write = (route.Target, entry.Write);
        if (
            entry.Event == LedgerEvent.Acknowledged
            && route.Route is { Kind: WriteKind.Untraced, Caller.Length: > 0 }
        )
        {
            ClassWrites.TryAdd(write, false);
        }
        else if (entry.Event is LedgerEvent.Dropped or LedgerEvent.Resent && ClassWrites.ContainsKey(write))
        {
            ClassWrites[write] = entry.Event == LedgerEvent.Dropped;
        }
    }

    private void AddWrite(in LedgerEntry entry, ResolvedRoute route)
    {
        if (route.Route.Kind == WriteKind.Untraced || IsUntraced(entry.Parent))
        {
            _untraced.Add(entry.Write);
            return;
        }

        if (
            entry.Write >= 0
            || _entries[entry.Write].Path != 0
            || Trace(entry.Parent, route.ClientPath) is not ({ } parent, int origin)
        )
        {
            return;
        }

        WritePath? path = Extend(parent, entry.Route, route.Route with { KeyCount = 0 });
        if (route.Route.Kind == WriteKind.OfScript)
        {
            path = FindScriptPath(path, origin, route.Route.KeyCount);
        }

        _entries[entry.Write] = new Entry { Path = path?.Number ?? 0, Origin = origin };
    }

    /// <summary>Returns the path that an operation's write had before, or else its first unused one.</summary>
    private WritePath? FindScriptPath(WritePath path, int origin, int keyCount)
    {
        for (int count = 0; count < ScriptWritesMax; count++)
        {
            ref (int Identity, int KeyCount) write = ref path.ScriptWrites[origin];
            if (write.Identity == 0 || write.Identity == _nextIdentity)
            {
                write = (_nextIdentity, Math.Max(write.KeyCount, keyCount));
                return path;
            }

            path = path.NextOfScript ??= AddPath(path.Source, path.Parent, path.Route);
        }

        HasTooManyScriptWrites = true;
        return null;
    }

    private void SetOutcome(int write, Outcome outcome)
    {
        if (write < 0)
        {
            _entries[write].Outcome = outcome;
        }
    }

    private static void Acknowledge(WritePath path, int origin, ResolvedRoute route)
    {
        foreach (FlowNode store in path.Compensated is null ? route.Stores : [])
        {
            path.Into(store)[origin].Events |= HopEvents.Acknowledged;
        }

        if (route.IsFinal)
        {
            AddEffect(path, route.Target, origin);
        }
    }

    /// <summary>Counts an effect that no store holds.</summary>
    private static void AddEffect(WritePath path, FlowNode target, int origin)
    {
        ref HopState state = ref (path.Compensated ?? path).Into(target)[origin];
        if (path.Compensated is null)
        {
            state.Events |= HopEvents.Acknowledged;
            state.AddCopy();
        }
        else
        {
            state.Compensations = 1;
        }
    }

    private WritePath Extend(WritePath parent, int index, WriteRoute route)
    {
        if (!parent.Extensions.TryGetValue(index, out WritePath? path))
        {
            path = FindOrAddPath(parent, route);
            parent.Extensions.Add(index, path);
        }

        return path;
    }

    private WritePath FindOrAddPath(WritePath parent, WriteRoute route) =>
        _paths.Find(path => path.Parent == parent && path.Route == route)
        ?? AddPath(parent.Source, parent, route);

    private WritePath AddPath(WriteSource source, WritePath? parent, WriteRoute route)
    {
        WritePath? compensated =
            route.Kind == WriteKind.Compensation
                ? FindOrAddPath(parent!, route with { Kind = WriteKind.Effect })
            : parent?.Compensated is { } step ? FindOrAddPath(step, route)
            : null;
        var path = new WritePath(source, parent, route)
        {
            Number = _paths.Count + 1,
            Compensated = compensated,
        };
        if (route.Kind == WriteKind.OfStep)
        {
            path.Step = new StepPath(_graph.Find(route.Caller)!, _graph.Find(route.Target)!);
            source.Steps.Add(path.Step);
        }

        _paths.Add(path);
        return path;
    }

    /// <summary>A renumbered write. Its path is 0 if it has no client operation.</summary>
    private struct Entry
    {
        public int Path;
        public int Origin;
        public Outcome Outcome;
    }

    /// <summary>A route with its components looked up.</summary>
    /// <param name="Target">The component that is called.</param>
    /// <param name="ClientPath">The path of the client operations whose numbers the caller sees.</param>
    /// <param name="Stores">The stores that must hold a write that the target acknowledges.</param>
    /// <param name="IsFinal">Whether the target applies a relay's effects without storing them.</param>
    private sealed record ResolvedRoute(
        WriteRoute Route,
        FlowNode Target,
        WritePath? ClientPath,
        FlowNode[] Stores,
        bool IsFinal
    );
}
