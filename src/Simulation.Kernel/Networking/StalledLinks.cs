using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Kernel.Networking;

/// <summary>Two servers with a lasting connection.</summary>
/// <param name="Dialer">The end that opens the connection.</param>
/// <param name="Listener">The other end.</param>
internal readonly record struct LinkEnds(ProcessRef Dialer, ProcessRef Listener);

/// <summary>Connections of one kind between the servers of a store.</summary>
/// <param name="Link">Their timeouts.</param>
/// <param name="Connected">Returns the servers that have such a connection now.</param>
internal sealed record PeerLinks(PeerLink Link, Func<IEnumerable<LinkEnds>> Connected)
{
    /// <summary>Whether both ends dial, so that a restart of either makes a new connection.</summary>
    public bool AreMutual { get; init; }

    /// <summary>Whether a server that gains or loses the leadership makes new connections.</summary>
    public bool EndWithRole { get; init; }

    /// <summary>
    /// Called when a link resumes late, with the time at which its path had opened. It is for reports.
    /// </summary>
    public Action<LinkEnds, SimTime>? OnLate { get; init; }

    /// <summary>Returns the links of a group in which every server dials every other.</summary>
    public static PeerLinks Among(PeerLink link, IReadOnlyList<ProcessRef> servers) =>
        new(link, () =>
            servers.SelectMany(
                (one, index) => servers.Skip(index + 1).Select(other => new LinkEnds(one, other))
            )
        )
        {
            AreMutual = true,
        };
}

/// <summary>
/// Keeps a link between servers closed after a silent cut, until TCP's next retransmission or the product's next dial
/// finds its path open.
/// </summary>
/// <remarks>
/// Invariant: the rule is in the network exactly while a link is stalled, so that other messages stay on the fast path.
/// </remarks>
internal sealed class StalledLinks : PacketRule, IEventTarget
{
    private const string PartName = "stalled links";
    private const string Reason = "stalled connection";

    private readonly World _world;
    private readonly RandomStream _random;
    private readonly List<PeerLinks> _registered = [];
    private readonly OrderedDictionary<(int Lower, int Higher), Stall> _stalls = [];
    private readonly HashSet<SimTime> _wakeUps = [];
    private bool _isInNetwork;
    private bool _isReviewing;
    private SimTime? _roleChangedAt;
    private SimTime? _resumedLateAt;

    private StalledLinks(World world)
    {
        _world = world;
        _random = world.Random.Split(PartName);
        world.ActiveFaults.Changed += Review;
        world.Roles.LeaderChanged += change => OnRoleChanged(change.Process);
    }

    private SimTime Now => _world.Loop.Now;

    /// <summary>Makes some links of a store resume when TCP does.</summary>
    public static void Register(World world, PeerLinks links)
    {
        if (world.Installed<StalledLinks>(PartName) is not { } rule)
        {
            world.Install(PartName, rule = new StalledLinks(world));
        }

        rule._registered.Add(links);
    }

    /// <summary>Returns whether a link with an open path has waited for its next attempt since a time.</summary>
    public static bool HaveWaitedSince(World world, SimTime time) =>
        world.Installed<StalledLinks>(PartName) is { } rule
        && (rule._resumedLateAt > time || rule._stalls.Values.Any(stall => stall.OpenSince is not null));

    public override bool Blocks(in Packet packet) => _stalls.ContainsKey(KeyOf(packet.Source, packet.Target));

    public override PacketFate Decide(in Packet packet)
    {
        if (!_stalls.TryGetValue(KeyOf(packet.Source, packet.Target), out Stall? stall))
        {
            return PacketFate.Pass;
        }

        if (stall.IsGivenUp(Now) || IsSilent(stall.Ends))
        {
            return PacketFate.Drop(Reason);
        }

        // The connection is still open, so it sends this after the retransmission.
        stall.Buffered.Add(packet);
        return PacketFate.Held;
    }

    void IEventTarget.Fire(object? message, object? sender, long tag)
    {
        _wakeUps.Remove(Now);
        Review();
    }

    private static (int, int) KeyOf(ProcessRef one, ProcessRef other) =>
        (Math.Min(one.Index, other.Index), Math.Max(one.Index, other.Index));

    private void OnRoleChanged(ProcessRef process)
    {
        _roleChangedAt = Now;
        foreach (Stall stall in _stalls.Values)
        {
            stall.IsReplaced |=
                stall.Links.EndWithRole && (stall.Ends.Dialer == process || stall.Ends.Listener == process);
        }

        if (_world.Network.HasRules)
        {
            WakeAt(Now);
        }
    }

    private void Review()
    {
        if (_isReviewing)
        {
            return;
        }

        _isReviewing = true;
        ILookup<bool, Stall> byLasting = _stalls.Values.ToLookup(Lasts);
        _stalls.Clear();
        foreach (Stall stall in byLasting[true])
        {
            _stalls.Add(KeyOf(stall.Ends.Dialer, stall.Ends.Listener), stall);
        }

        _registered.ForEach(AddSilent);
        UpdateNetwork(hasResumed: byLasting.Contains(false));
        _isReviewing = false;
        foreach (Stall stall in byLasting[false])
        {
            Flush(stall);
        }
    }

    /// <summary>Sends the buffered packets of a stall that has ended, unless its connection has ended too.</summary>
    private void Flush(Stall stall)
    {
        bool isOpen = !stall.IsReplaced && !stall.IsGivenUp(Now) && HasConnection(stall.Links, stall.Ends);
        foreach (Packet packet in stall.Buffered)
        {
            if (isOpen)
            {
                _world.Network.Release(packet);
            }
            else
            {
                _world.Network.Drop(packet.Source, packet.Target, packet.Message, Reason);
            }
        }
    }

    private void AddSilent(PeerLinks links)
    {
        if (links.AreMutual && !_world.Network.HasRules)
        {
            return;
        }

        foreach (LinkEnds ends in links.Connected())
        {
            (int, int) key = KeyOf(ends.Dialer, ends.Listener);
            if (!_stalls.ContainsKey(key) && HasConnection(links, ends) && IsSilent(ends))
            {
                var idle = new SimDuration(_random.NextBelow(links.Link.IdleMax.Nanoseconds + 1));
                _stalls.Add(key, new Stall(links, ends, Now + idle) { IsNew = IsNew(links, ends) });
            }
        }
    }

    /// <summary>Returns whether a link has just come about, through a change of roles or its dialer's start.</summary>
    private bool IsNew(PeerLinks links, LinkEnds ends) =>
        (links.EndWithRole && _roleChangedAt == Now)
        || (ends.Dialer.Node.Outages is [.., var outage] && outage.End == Now);

    /// <summary>Returns whether a stall goes on, and schedules the attempt that can end it.</summary>
    private bool Lasts(Stall stall)
    {
        stall.IsReplaced |= stall.Links.EndWithRole && !stall.Links.Connected().Contains(stall.Ends);
        if (stall.IsReplaced || !HasConnection(stall.Links, stall.Ends))
        {
            return false;
        }

        if (IsSilent(stall.Ends))
        {
            stall.OpenSince = null;
            return true;
        }

        if (stall.IsNew || Now <= stall.Since)
        {
            // Nothing was sent on a connection during the cut.
            return false;
        }

        SimTime attempt = stall.Since + stall.Links.Link.AttemptAtOrAfter(Now - stall.Since);
        if (attempt > Now)
        {
            stall.OpenSince ??= Now;
            WakeAt(attempt);
        }
        else if (stall.OpenSince is { } opened)
        {
            _resumedLateAt = Now;
            stall.Links.OnLate?.Invoke(stall.Ends, opened);
        }

        return attempt > Now;
    }

    /// <summary>Returns false if an end that dials is dead, because it dials at once when it restarts.</summary>
    private static bool HasConnection(PeerLinks links, LinkEnds ends) =>
        ends.Dialer.Node != ends.Listener.Node
        && IsAlive(ends.Dialer)
        && (!links.AreMutual || IsAlive(ends.Listener));

    private static bool IsAlive(ProcessRef process) => process.CurrentProcess is not null;

    /// <summary>Returns whether packets vanish. After a refusal, a pause or a kill, the kernel still answers.</summary>
    private bool IsSilent(LinkEnds ends)
    {
        var there = new Packet(ends.Dialer, ends.Listener, ConnectionSignal.Acknowledgement, SizeBytes: 0);
        var back = new Packet(ends.Listener, ends.Dialer, ConnectionSignal.Acknowledgement, SizeBytes: 0);
        return ends.Listener.Node.IsMachineDown
            || _world.Network.Rules.Any(rule =>
                rule != this && rule.SilencesConnections && (rule.Blocks(there) || rule.Blocks(back))
            );
    }

    private void UpdateNetwork(bool hasResumed)
    {
        bool wasInNetwork = _isInNetwork;
        _isInNetwork = _stalls.Count > 0;
        if (_isInNetwork && !wasInNetwork)
        {
            _world.Network.AddRule(this);
        }
        else if (wasInNetwork && !_isInNetwork)
        {
            _world.Network.RemoveRule(this);
        }
        else if (hasResumed)
        {
            _world.ActiveFaults.OnChanged();
        }
    }

    private void WakeAt(SimTime time)
    {
        if (_wakeUps.Add(time))
        {
            _world.Loop.After(time - Now, this, null, null, 0);
        }
    }

    private sealed record Stall(PeerLinks Links, LinkEnds Ends, SimTime Since)
    {
        /// <summary>Whether the path was silent before the ends had a connection.</summary>
        public bool IsNew { get; init; }

        /// <summary>Whether a change of roles has made the connection obsolete.</summary>
        public bool IsReplaced { get; set; }

        /// <summary>The time at which the path opened, or null while it is silent.</summary>
        public SimTime? OpenSince { get; set; }

        public List<Packet> Buffered { get; } = [];

        public bool IsGivenUp(SimTime now) => now >= Since + Links.Link.GiveUp;
    }
}
