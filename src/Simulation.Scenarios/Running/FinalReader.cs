using Simulation.Components;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Kernel.Topologies;
using Simulation.Measurement.Facts;
using Simulation.Scenarios.Auditing;
using Simulation.Scenarios.Loading;

namespace Simulation.Scenarios.Running;

/// <summary>
/// Reads each written key through each replica of a script's class after the settling phase, as Jepsen does. The reads
/// join the history, and take the place of the ground truth.
/// </summary>
internal sealed class FinalReader
{
    /// <summary>The rounds for replicas that disagree, which span five minutes if convergence is checked.</summary>
    private const int RoundsMax = 4;
    private const int PatientRoundsMax = 16;
    private static readonly SimDuration RoundInterval = 20.Seconds;

    private readonly World _world;
    private readonly ScenarioCell _cell;
    private readonly LiveLoad _load;
    private readonly Source[] _sources;
    private readonly Dictionary<(HistoryRecorder, ProcessRef), int> _processes = [];

    /// <summary>The replicas that answered a final read themselves.</summary>
    private readonly HashSet<ProcessRef> _servers = [];

    /// <summary>Reserves a logical process for each replica. Call this before the records are created.</summary>
    public FinalReader(World world, ScenarioCell cell, LiveLoad load, FlowGraph flows)
    {
        (_world, _cell, _load) = (world, cell, load);
        _sources =
        [
            .. from one in load.Workloads.Index()
            let options = cell.Workloads[one.Index]
            where load.ClassOf(one.Item) is not null
            where
                WorkloadReach.ReadsFromStores(cell, options)
                && ScriptedHistories.FindObstacle(cell, options) is null
            select new Source(
                one.Index,
                one.Item,
                flows.Find(ComponentGraph.ReceiverOf(cell.Components, options.Target, options.Endpoint)!)!
            ),
        ];
        foreach (Source source in _sources)
        {
            foreach (ProcessRef replica in source.Groups.SelectMany(group => group.Replicas))
            {
                _processes[(source.Workload.Recorder, replica)] = source.Workload.Numbers.Begin(replica);
            }
        }
    }

    public bool IsNeeded => _sources.Length > 0;

    /// <summary>A sentence for each class with a replica whose reads only the final reads have tested.</summary>
    public IReadOnlyList<string> Notes { get; private set; } = [];

    /// <summary>Reads the keys, and sets the <see cref="WorkloadRecord.Final"/> of their workloads.</summary>
    public void Read(IReadOnlyList<WorkloadRecord> records, Place place)
    {
        ActorGroup[] groups = [.. _sources.SelectMany(one => one.Groups).Distinct()];
        HashSet<ProcessRef> tested = [.. groups.SelectMany(group => group.Readers)];
        var client = new FinalReadClient(_world, place);
        foreach (IGrouping<HistoryRecorder, Source> shared in _sources.GroupBy(one => one.Workload.Recorder))
        {
            FinalKey[] keys =
            [
                .. shared
                    .SelectMany(one => KeysOf(one, records[one.Index]))
                    .DistinctBy(key => key.Name, StringComparer.Ordinal),
            ];
            HistoryEvidence[] evidence = [.. shared.Select(one => records[one.Index].Evidence)];
            bool isPatient = shared.Any(one => ModelChecker.RequestsEventual(_cell, one.Workload.Plan.Name));
            FinalKey[] open = [.. keys.Where(key => key.Store is not null)];
            for (
                int round = 0;
                open.Length > 0 && round < (isPatient ? PatientRoundsMax : RoundsMax);
                round++
            )
            {
                client.Wait(round == 0 ? SimDuration.Zero : RoundInterval);
                ReadRound(client, shared.Key, open);
                open = [.. open.Where(key => !key.IsAgreed)];
            }

            _load.Refresh(records, shared.Key);
            foreach ((Source source, HistoryEvidence before) in shared.Zip(evidence))
            {
                WorkloadRecord record = records[source.Index];
                record.Final = new FinalJudge(
                    record,
                    [.. keys.Where(key => record.OwnsKey?.Invoke(key.Name) != false)],
                    MayRepeat(source)
                ).Judge(before, HasCache(source));
            }
        }

        Notes =
        [
            .. from one in groups
            let idle = one
                .Replicas.Where(_servers.Contains)
                .Except(tested)
                .Select(replica => replica.Node.Name)
                .ToArray()
            where idle.Length > 0 && one.Replicas.Exists(tested.Contains)
            select $"No client read from {one.Options.Run} on {string.Join(", ", idle)}, so stale reads there would go "
                + "unnoticed. Add clients, or give the workload 'roam: 50%'.",
        ];
    }

    private static IEnumerable<FinalKey> KeysOf(Source source, WorkloadRecord record) =>
        from name in record
            .History.Lend()
            .Where(one => !one.OnlyReads)
            .SelectMany(KeysOf)
            .Distinct(StringComparer.Ordinal)
        let kind = source.Workload.Plan.Kind
        select new FinalKey(
            name,
            kind.Language == ClientLanguage.Transactions ? null : kind.ReadFunction,
            source.Receiver.RequiredStores(name).Select(one => ActorGroup.Of(one.Deployed)).LastOrDefault()
        );

    private static IEnumerable<string> KeysOf(Operation write) =>
        write.Key is { } key ? [key] : write.Argument.AsList!.Select(step => step.Items[1].AsText!);

    private bool MayRepeat(Source source) =>
        _cell.Workloads[source.Index] is var options
        && (options.Retry is not null || source.Groups.All(group => group.Name != options.Target));

    private bool HasCache(Source source) =>
        ComponentGraph
            .ReachableFrom(_cell.Components, _cell.Workloads[source.Index].Target)
            .Any(name => ComponentGraph.Find(_cell.Components, name)!.Kind.Part == ComponentPart.Cache);

    private void ReadRound(FinalReadClient client, HistoryRecorder recorder, FinalKey[] keys)
    {
        // A replica that fails gets no reads of further keys, because each would take several timeouts.
        Dictionary<ProcessRef, KvReply> failed = [];
        foreach (FinalKey key in keys)
        {
            key.Reads.Clear();
            key.Failure = null;
            foreach (ProcessRef replica in key.Store!.Replicas.Where(one => one.IsAlive))
            {
                KvReply reply = failed.GetValueOrDefault(replica) ?? Read(client, recorder, key, replica);

                // A replica that redirects to no other does not claim to have the key.
                if (reply is not ({ Status: KvStatus.Done } or { Status: KvStatus.Redirect, Target: null }))
                {
                    failed[replica] = reply;
                    key.Failure ??= $"{replica.Node.Name}: {reply.Reason ?? "too many redirects"}";
                }
            }
        }
    }

    private KvReply Read(FinalReadClient client, HistoryRecorder recorder, FinalKey key, ProcessRef replica)
    {
        (KvReply reply, ProcessRef server, SimTime start) = client.Read(
            replica,
            key.Name,
            key.Function,
            key.Store!.Replicas.Count
        );
        if (reply.Status == KvStatus.Done)
        {
            Value Steps(Value value) =>
                Value.Of([Value.Of(Value.Of(Functions.StepRead), Value.Of(key.Name), value)]);
            int process = _processes[(recorder, replica)];
            int read = key.Function is null
                ? recorder.Invoke(process, Functions.Transaction, key: null, Steps(Value.Nil), start)
                : recorder.Invoke(process, Functions.Read, key.Name, Value.Nil, start);
            recorder.Complete(
                read,
                Outcome.Succeeded,
                key.Function is null ? Steps(reply.Result) : reply.Result,
                _world.Loop.Now
            );
            key.Reads.Add(new(read, server.Node.Name, reply.Result));
            _servers.Add(server);
        }

        return reply;
    }

    /// <summary>A workload whose data is in a class.</summary>
    /// <param name="Receiver">The component that receives its operations, after any endpoints.</param>
    private sealed record Source(int Index, Workload Workload, FlowNode Receiver)
    {
        public IEnumerable<ActorGroup> Groups =>
            Receiver.Behind().Select(one => ActorGroup.Of(one.Deployed)).OfType<ActorGroup>();
    }
}

/// <summary>A written key, with the latest round of its final reads.</summary>
/// <param name="Function">The read, or null for a transaction.</param>
/// <param name="Store">The replicas, or null if the key is routed to a store that has ground truth.</param>
internal sealed record FinalKey(string Name, KvFunction? Function, ActorGroup? Store)
{
    public List<FinalRead> Reads { get; } = [];

    /// <summary>The node and error of a read that failed, or null.</summary>
    public string? Failure { get; set; }

    public bool IsAnswered => Failure is null && Reads.Count > 0;

    public bool IsAgreed => IsAnswered && Reads.TrueForAll(read => read.Value == Reads[0].Value);
}

/// <summary>A successful final read, with its index in the history and the node that served it.</summary>
internal sealed record FinalRead(int Index, string Node, Value Value);
