using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.Quorum;

/// <summary>The continuation of a read or write that is part of a Paxos round or of an increment.</summary>
/// <param name="OnQuorum">Receives the merged versions of a read, or none after a write.</param>
/// <param name="OnTimeout">Runs instead if too few replicas reply.</param>
internal sealed record QuorumStep(Action<KeyVersion[]> OnQuorum, Action OnTimeout)
{
    /// <summary>The Paxos proposal that the write commits, or null.</summary>
    public PaxosProposal? Commit { get; init; }
}

/// <summary>
/// A request that a coordinator has sent to replicas, tracked until all reply or it times out.
/// </summary>
/// <param name="id">The request's ID at this coordinator.</param>
/// <param name="request">The client's request.</param>
/// <param name="version">The version to write, or null for a read.</param>
/// <param name="rule">The replies that form a quorum.</param>
internal sealed class QuorumRequest(
    long id,
    KvRequest request,
    ProcessRef client,
    KeyVersion? version,
    QuorumRule rule
)
{
    private readonly List<Contact> _contacts = [];
    private int[] _lost = [];

    public long Id => id;

    public KvRequest Request => request;

    public ProcessRef Client => client;

    public KeyVersion? Version => version;

    public QuorumRule Rule => rule;

    /// <summary>The <see cref="RingView.Epoch"/> in which a write was sent. Null for a read or a repair.</summary>
    public int? Epoch { get; init; }

    /// <summary>The continuation that replaces the reply to the client, or null.</summary>
    public QuorumStep? Step { get; init; }

    /// <summary>The result of a read if this is the write that repairs its quorum before it replies, or null.</summary>
    public KeyVersion[]? Repaired { get; init; }

    /// <summary>How much longer the request waits for its quorum after its current timeout.</summary>
    public SimDuration ExtraTime { get; set; }

    /// <summary>The owners that a read has not contacted but still may, nearest first.</summary>
    public int[] Spares { get; set; } = [];

    /// <summary>The owners that were not contacted, because gossip has marked them down.</summary>
    public int[] DownOwners { get; set; } = [];

    /// <summary>The replicas that return only a digest of their versions.</summary>
    public int[] DigestSenders { get; set; } = [];

    /// <summary>Whether a read must be repeated without digests, because they differ or it has no data.</summary>
    public bool LacksData =>
        DigestSenders.Length > 0
        && (
            Replies.All(reply => DigestSenders.Contains(reply.Place))
            || Replies.Any(reply => !Siblings.AreEqual(reply.Versions, Replies.First().Versions))
        );

    public bool IsRepair => Repaired is not null;

    /// <summary>The time at which a read was sent to the nearest replicas, or null for any other request.</summary>
    public SimTime? ReadAt { get; set; }

    /// <summary>Whether the client has received a reply.</summary>
    public bool HasRepliedToClient { get; set; }

    public bool HasQuorum =>
        rule.IsMetBy(_contacts.Where(contact => contact.HasReplied).Select(contact => contact.Replica));

    /// <summary>Whether every owner of the key, or its fallback, has replied.</summary>
    public bool IsComplete => MissingOwners().Count == 0;

    /// <summary>The versions returned by each replica that replied, in the order contacted.</summary>
    public IEnumerable<(int Place, KeyVersion[] Versions)> Replies =>
        _contacts.Where(contact => contact.HasReplied).Select(contact => (contact.Replica, contact.Versions));

    /// <summary>Merges the versions from all replies.</summary>
    public KeyVersion[] MergeReplies(Siblings siblings)
    {
        KeyVersion[] all = Replies.Aggregate(Array.Empty<KeyVersion>(), (merged, answer) =>
            siblings.Merge(merged, answer.Versions)
        );
        return all is [.., { YieldsToPreloaded: true }] && Replies.Any(reply => reply.Versions.Length == 0)
            ? siblings.Merge(all, KeyVersion.Preloaded)
            : all;
    }

    /// <summary>
    /// Records which versions a read-modify-write has passed over. Its result may replace them before any replica has
    /// compared them with the version that it read.
    /// </summary>
    public void RecordChoice(KeyVersion? chosen, ConflictRecorder conflicts)
    {
        if (chosen is not { IsCounterShard: false } || KvFunctions.IsRead(request.Function))
        {
            return;
        }

        foreach (Contact contact in _contacts)
        {
            if (Siblings.Shown(contact.Versions) is { IsPurged: false } other)
            {
                conflicts.Displace(chosen.Operation, other.Operation, isServing: false);
            }
        }
    }

    /// <summary>Returns whether a replica has been contacted.</summary>
    public bool HasContacted(int replica) => ContactOf(replica) is not null;

    /// <summary>
    /// Records that a replica was contacted, as an owner of the key or as an owner's fallback.
    /// </summary>
    public void AddContact(int replica, int owner)
    {
        // A quorum counts each replica once.
        Invariant.That(!HasContacted(replica));
        _contacts.Add(new Contact(replica, owner));
    }

    /// <summary>Records that a contacted replica gets the request through another one.</summary>
    public void SetRelay(int replica, int relay) => ContactOf(replica)!.Relay = ContactOf(relay);

    /// <summary>Records a replica's reply.</summary>
    public void RecordReply(int replica, KeyVersion[] versions)
    {
        Contact? contact = ContactOf(replica);
        Invariant.That(contact is not null);
        contact.HasReplied = true;
        contact.Versions = versions;
    }

    /// <summary>Returns the owners for which no reply has arrived, in the order contacted.</summary>
    public IReadOnlyList<int> MissingOwners() =>
        [
            .. _contacts
                .Select(contact => contact.Owner)
                .Distinct()
                .Where(owner => !_contacts.Exists(contact => contact.Owner == owner && contact.HasReplied)),
        ];

    /// <summary>Returns the replicas that have not replied, unless their relay has not either.</summary>
    public IEnumerable<int> UnresponsiveReplicas() =>
        _contacts
            .Where(contact => contact is { HasReplied: false, Relay: null or { HasReplied: true } })
            .Select(contact => contact.Replica);

    /// <summary>Counts a lost message, and returns whether the remaining replicas can still form a quorum.</summary>
    public bool CanReachQuorumWithout(int[] replicas)
    {
        _lost = [.. _lost, .. replicas];
        return rule.IsMetBy(_contacts.Select(contact => contact.Replica).Concat(Spares), _lost);
    }

    private Contact? ContactOf(int replica)
    {
        foreach (Contact contact in _contacts)
        {
            if (contact.Replica == replica)
            {
                return contact;
            }
        }

        return null;
    }

    private sealed class Contact(int replica, int owner)
    {
        public int Replica => replica;

        public int Owner => owner;

        public Contact? Relay { get; set; }

        public bool HasReplied { get; set; }

        public KeyVersion[] Versions { get; set; } = [];
    }
}
