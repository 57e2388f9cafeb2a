using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores.Quorum;

/// <summary>
/// The replicas of a store as one of them sees them: which are home to a key, which could stand in, and which are
/// silent.
/// </summary>
/// <param name="self">The replica's place among all.</param>
/// <param name="peers">All replicas, itself included.</param>
/// <param name="lists">The preference list of each key.</param>
/// <param name="options">How many homes a key has, and who counts for a quorum.</param>
/// <param name="clock">The replica's.</param>
/// <param name="tell">How the replica sends.</param>
internal sealed class QuorumPeers(
    int self,
    IReadOnlyList<ProcessRef> peers,
    PreferenceLists lists,
    QuorumOptions options,
    NodeClock clock,
    Action<ProcessRef, object> tell
)
{
    private readonly SuspectList _suspects = new(peers.Count, options.SuspectFor);
    private readonly int _copies = Math.Min(options.Copies, peers.Count);

    /// <summary>The replica's own place.</summary>
    public int Self => self;

    /// <summary>How many replicas there are.</summary>
    public int Count => peers.Count;

    /// <summary>A replica's address.</summary>
    public ProcessRef this[int replica] => peers[replica];

    /// <summary>Sends a message to a replica, which may be this one.</summary>
    public void Tell(int replica, object message) => tell(peers[replica], message);

    /// <summary>The replicas that are home to a key, the first one first.</summary>
    public IEnumerable<int> HomesOf(string key) => lists.Of(key).Take(_copies);

    /// <summary>Whether this replica and another are both home to a key.</summary>
    public bool IsShared(string key, int other)
    {
        IEnumerable<int> homes = HomesOf(key);
        return homes.Contains(self) && homes.Contains(other);
    }

    /// <summary>
    /// Returns a fallback that seems to be up and has not been contacted, or -1 if there is none. Prefers a failure
    /// domain in which the request has no reachable replica yet.
    /// </summary>
    public int StandIn(Coordination coordination)
    {
        IReadOnlyList<int> list = lists.Of(coordination.Request.Key);
        return lists.Placement.ChooseNext(
            list.Skip(_copies).Where(replica => !coordination.HasAsked(replica) && !IsSuspect(replica)),
            list.Where(
                (replica, index) => (index < _copies || coordination.HasAsked(replica)) && !IsSuspect(replica)
            )
        );
    }

    /// <summary>How many of those that could take a write of a key seem to be up.</summary>
    public int CountReachable(string key)
    {
        IReadOnlyList<int> list = lists.Of(key);
        int count = options.Quorum == QuorumKind.Sloppy ? list.Count : _copies;
        return list.Take(count).Count(replica => !IsSuspect(replica));
    }

    /// <summary>Whether a replica is taken to be down.</summary>
    public bool IsSuspect(int replica) => _suspects.IsSuspect(replica, clock.Now);

    /// <summary>A replica has kept silent.</summary>
    public void Suspect(int replica)
    {
        if (replica != self)
        {
            _suspects.Suspect(replica, clock.Now);
        }
    }

    /// <summary>A replica has said something; returns its place.</summary>
    public int Hear(ProcessRef replica)
    {
        int place = PlaceOf(replica);
        _suspects.Hear(place);
        return place;
    }

    private int PlaceOf(ProcessRef replica)
    {
        for (int index = 0; index < peers.Count; index++)
        {
            if (ReferenceEquals(peers[index], replica))
            {
                return index;
            }
        }

        throw new InvariantViolation($"{replica.Name} is a replica of this store");
    }
}
