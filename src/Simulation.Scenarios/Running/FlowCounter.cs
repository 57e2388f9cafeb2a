using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Counts the messages between the members of a topology in each step.</summary>
internal sealed class FlowCounter(World world, TopologyMembers members, int stepCount)
{
    /// <summary>The most nodes of one member that are counted separately, since pairs grow quadratically.</summary>
    private const int NodesMax = 12;

    private readonly Dictionary<(int Member, string Place), Sender> _senders = [];
    private readonly List<Sender?> _senderByProcess = [];
    private readonly List<MessageFlow> _flows = [];
    private readonly HashSet<int?> _largeMembers =
    [
        .. from process in world.Processes
        group process.Node.Index by members.Of(process) into nodes
        where nodes.Distinct().Skip(NodesMax).Any()
        select nodes.Key,
    ];

    /// <summary>The step to which messages are added.</summary>
    public int Step { get; set; }

    /// <summary>Counts one message. This runs for every message of a run, so it only indexes arrays.</summary>
    public void Count(ProcessRef source, ProcessRef target)
    {
        if (SenderOf(source) is { } from && SenderOf(target) is { } to && from != to && Step < stepCount)
        {
            int[]? counts = to.Index < from.CountsByTarget.Length ? from.CountsByTarget[to.Index] : null;
            (counts ?? AddFlow(from, to))[Step]++;
        }
    }

    /// <summary>Returns the flows among replicas and along calls, without replies and health checks.</summary>
    public MessageFlow[] Along(IEnumerable<TopologyCall> calls)
    {
        ILookup<int, int> callees = calls
            .Where(call => call.Role != CallRole.Control)
            .ToLookup(call => call.From, call => call.To);

        // A router only directs its callers, which then call its target themselves. A key router has no process.
        HashSet<int?> deployed = [.. world.Processes.Select(members.Of)];
        bool IsRouter(int member) =>
            members.ComponentAt(member)?.Fronted is not null || !deployed.Contains(member);
        bool Calls(int from, int to) =>
            callees[from].Any(next => next == to || (IsRouter(next) && Calls(next, to)));
        return
        [
            .. _flows.Where(flow =>
                flow.From.Member == flow.To.Member
                || (!IsRouter(flow.From.Member) && Calls(flow.From.Member, flow.To.Member))
            ),
        ];
    }

    private int[] AddFlow(Sender from, Sender to)
    {
        int[]?[] row = from.CountsByTarget;
        Array.Resize(ref row, _senders.Count);
        from.CountsByTarget = row;
        _flows.Add(new MessageFlow(from.End, to.End, new int[stepCount]));
        return row[to.Index] = _flows[^1].Counts;
    }

    private Sender? SenderOf(ProcessRef process)
    {
        while (_senderByProcess.Count <= process.Index)
        {
            _senderByProcess.Add(FindSender(world.Processes[_senderByProcess.Count]));
        }

        return _senderByProcess[process.Index];
    }

    private Sender? FindSender(ProcessRef process)
    {
        // A sidecar belongs to the mesh, but carries the calls of its replica.
        if (members.Of(process.SidecarOf ?? process) is not { } member)
        {
            return null;
        }

        Node node = process.Node;
        bool isWholeRegion = node.IsClient || _largeMembers.Contains(member);
        (int, string) key = (member, isWholeRegion ? node.Place.Region : node.Name);
        _senders.TryAdd(key, new Sender(_senders.Count, new FlowEnd(member, node.Index, isWholeRegion)));
        return _senders[key];
    }

    private sealed class Sender(int index, FlowEnd end)
    {
        public int Index => index;

        public FlowEnd End => end;

        public int[]?[] CountsByTarget { get; set; } = [];
    }
}
