using Simulation.Components;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Options;
using Simulation.Kernel.Storage;
using Simulation.Kernel.Time;

namespace Manual;

/// <summary>The options of <c>kind: mirror</c>.</summary>
public sealed record MirrorOptions
{
    [Option("How often the primary sends the records that the backup lacks.", Min = "1ms")]
    public SimDuration ShipEvery { get; init; } = 20.Milliseconds;
}

/// <summary>Defines <c>kind: mirror</c>, a primary that answers once its backup has the request on disk.</summary>
public sealed class MirrorDefinition : ComponentDefinition<MirrorOptions>
{
    public static ComponentKind Kind { get; } = new MirrorDefinition().ToKind();

    public override string Name => "mirror";

    public override string Summary => "Registers on a fixed primary, with a synchronous copy of its log.";

    public override Component Deploy(ComponentDeployment deployment, MirrorOptions options)
    {
        Node[] nodes = [.. deployment.World.Topology.Nodes.Where(node => !node.IsClient)];
        ProcessRef backup = deployment.World.Deploy(
            nodes[^1],
            $"{deployment.Name}.backup@{nodes[^1].Name}",
            () => new MirrorBackup()
        );
        ProcessRef primary = deployment.World.Deploy(nodes[0], $"{deployment.Name}@{nodes[0].Name}", () =>
            new MirrorPrimary(backup, options, deployment.Truth)
        );
        return new Component(deployment.Name, "a primary and a backup", [primary], deployment.Truth);
    }
}

/// <summary>Consecutive records of the primary's log.</summary>
public sealed record MirrorRecords(long First, IReadOnlyList<KvRequest> Records);

/// <summary>The length of the backup's durable log.</summary>
public sealed record MirrorAck(long End);

/// <summary>A process with a log. A restart creates a new instance, which finds only what is on the disk.</summary>
public abstract class MirrorReplica : Process
{
    private readonly Queue<(long Ticket, long End)> _syncs = new();

    protected DiskLog<KvRequest> Log => field ??= Disk.OpenLog<KvRequest>("log");

    /// <summary>The length of the log that survives a power failure.</summary>
    protected long DurableEnd { get; private set; }

    /// <summary>Returns the state that <c>simlab replay</c> shows.</summary>
    public override string Describe() => $"{DurableEnd} durable records";

    protected override void OnStart()
    {
        Log.CutDamaged();
        Sync();
    }

    protected void Sync() => _syncs.Enqueue((Disk.Sync(), Log.End));

    protected override void OnSynced(long ticket)
    {
        while (_syncs.Count > 0 && _syncs.Peek().Ticket <= ticket)
        {
            DurableEnd = _syncs.Dequeue().End;
        }
    }
}

/// <summary>Appends the records that it lacks. Messages can be lost, repeated and reordered.</summary>
public sealed class MirrorBackup : MirrorReplica
{
    protected override void OnMessage(ProcessRef source, object message)
    {
        (long first, IReadOnlyList<KvRequest> records) = (MirrorRecords)message;
        while (first <= Log.End && Log.End < first + records.Count)
        {
            Log.Append(records[(int)(Log.End - first)]);
        }

        Sync();
        Send(source, new MirrorAck(DurableEnd));
    }
}

/// <summary>Logs every request, and executes it when the backup has acknowledged it.</summary>
public sealed class MirrorPrimary(ProcessRef backup, MirrorOptions options, GroundTruth truth) : MirrorReplica
{
    private readonly Dictionary<string, (Value Value, int Write)> _registers = [];
    private readonly Dictionary<long, ProcessRef> _clients = [];
    private readonly HashSet<(int Client, long Sequence)> _writes = [];
    private long _executed;

    protected override void OnStart()
    {
        base.OnStart();
        CreateTimer("ship").Set(options.ShipEvery);
    }

    protected override void OnTimer(ProcessTimer timer)
    {
        List<KvRequest> records = [];
        for (long position = _executed; position < DurableEnd; position++)
        {
            records.Add(Log[position]);
        }

        Send(backup, new MirrorRecords(_executed, records));
        timer.Set(options.ShipEvery);
    }

    protected override void OnMessage(ProcessRef source, object message)
    {
        switch (message)
        {
            case KvRequest { Function: KvFunction.Read or KvFunction.Write } request:
                _clients[Log.End] = source;
                Log.Append(request);
                Sync();
                break;
            case KvRequest other:
                Send(source, KvReply.Refused(other.Operation, KvReply.OnlyRegisters));
                break;
            case MirrorAck ack:
                while (_executed < Math.Min(ack.End, DurableEnd))
                {
                    Execute(_executed++);
                }

                break;
        }
    }

    private void Execute(long position)
    {
        KvRequest request = Log[position];
        bool isWrite = request.Function == KvFunction.Write;
        (Value value, int write) = _registers.GetValueOrDefault(request.Key, (Value.Nil, Applied.Nothing));

        // A repeated write must not overwrite a later one.
        if (isWrite && _writes.Add((request.Client, request.Sequence)))
        {
            _registers[request.Key] = (request.Argument, request.Operation);
            truth.Apply(
                World.Loop.Now,
                Address.Node.Index,
                request.Key,
                request.Operation,
                write,
                isAcceptance: true
            );
        }

        if (_clients.Remove(position, out ProcessRef? client))
        {
            Send(client, KvReply.Done(request.Operation, isWrite ? Value.Nil : value));
        }
    }
}
