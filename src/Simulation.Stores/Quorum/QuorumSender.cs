using Simulation.Components;

namespace Simulation.Stores.Quorum;

/// <summary>Sends a coordinator's reads and writes to a key's owners, their fallbacks and other regions.</summary>
internal sealed class QuorumSender(IProcessContext context, QuorumOptions options, QuorumPeers peers)
{
    /// <summary>Sends a request to some owners, or to the fallbacks of those that are suspected.</summary>
    public void Send(QuorumRequest coordination, List<int> owners)
    {
        bool isSloppy = options.Quorum == QuorumKind.Sloppy;
        var targets = new List<(int Replica, int Home)>(owners.Count);
        foreach (int owner in owners)
        {
            bool isSuspected = isSloppy && peers.IsSuspect(owner);
            int fallback = isSuspected ? peers.ChooseFallback(coordination) : -1;
            targets.Add((fallback < 0 ? owner : fallback, owner));
            coordination.AddContact(targets[^1].Replica, owner);
        }

        if (
            options.IsRegional
            && coordination is { Version: not null, IsRepair: false, Step: not { Commit: not null } }
        )
        {
            int local = peers.RegionOf(peers.SelfIndex);
            targets.RemoveAll(target => peers.RegionOf(target.Replica) != local);
            foreach (
                IGrouping<int, int> region in owners.GroupBy(peers.RegionOf).Where(one => one.Key != local)
            )
            {
                Relay(coordination, [.. region]);
            }
        }

        // Record all contacts before sending, because this replica replies to itself synchronously.
        foreach ((int replica, int owner) in targets)
        {
            SendTo(coordination, replica, owner);
        }
    }

    /// <summary>Returns the owners to send a request to.</summary>
    public List<int> ChooseTargets(QuorumRequest coordination)
    {
        QuorumRule rule = coordination.Rule;
        string key = coordination.Request.Key;
        List<int> owners = [.. coordination.Version is null ? peers.OwnersOf(key) : peers.WritersOf(key)];
        if (coordination.Version is null)
        {
            owners.RemoveAll(owner => !rule.Counts(owner));
        }

        if (options.Quorum == QuorumKind.Strict && peers.HasDownOwner(key))
        {
            // A step of a transaction is not refused, so it waits for its timeout if too few replicas are up.
            List<int> live = owners.FindAll(owner => !peers.IsDown(owner));
            if (rule.IsMetBy(live))
            {
                (coordination.DownOwners, owners) = ([.. owners.Except(live)], live);
            }
        }

        while (options.Asks == QuorumReach.Quorum && owners.Count > rule.Size)
        {
            int index = context.Random.NextBelow(owners.Count);
            if (rule.IsMetBy(owners, owners[index]))
            {
                owners.RemoveAt(index);
            }
        }

        return owners;
    }

    /// <summary>Sends a write to a random responsive replica of a region, which forwards it to the others.</summary>
    public void Relay(QuorumRequest write, int[] replicas)
    {
        int[] candidates = Array.FindAll(replicas, peers.IsResponsive) is [_, ..] responsive
            ? responsive
            : replicas;
        int relay = candidates[context.Random.NextBelow(candidates.Length)];
        int[] others = Array.FindAll(replicas, replica => replica != relay);
        Array.ForEach(others, other => write.SetRelay(other, relay));
        var put = new Put(write.Id, new StoredVersion(write.Request.Key, write.Version!), HintFor: -1)
        {
            CanBeMissed = CanBeMissed(write),
            ExpiresAt = peers.WriteExpiry,
        };
        peers.Send(relay, new RelayedPut(put, peers.SelfIndex, others));
    }

    /// <summary>Passes on a write that was in flight when a move began, because the streams may miss it.</summary>
    public void SendToNewOwners(QuorumRequest write)
    {
        string key = write.Request.Key;
        foreach (int owner in peers.WritersOf(key).Where(one => !write.HasContacted(one)))
        {
            peers.Send(owner, new Put(0, new StoredVersion(key, write.Version!), HintFor: -1));
        }
    }

    private bool CanBeMissed(QuorumRequest write) =>
        !write.IsRepair && peers.PartialQuorums?.CanBeMissed(write.Request, context.Address.Node) == true;

    private void SendTo(QuorumRequest coordination, int replica, int owner)
    {
        string key = coordination.Request.Key;
        if (coordination.Version is { } version)
        {
            int hintFor = replica == owner ? -1 : owner;
            peers.Send(
                replica,
                new Put(coordination.Id, new StoredVersion(key, version), hintFor)
                {
                    IsRepair = coordination.IsRepair,
                    CanBeMissed = CanBeMissed(coordination),
                    ExpiresAt = peers.WriteExpiry,
                    Commit = coordination.Step?.Commit,
                    OtherShards =
                        coordination.Repaired is [.. var others, _] && version.IsCounterShard ? others : [],
                }
            );
        }
        else
        {
            peers.Send(replica, new Get(coordination.Id, key) { ExpiresAt = peers.ReadExpiry });
        }
    }

    /// <summary>Sends a request to a fallback of each owner that has not replied.</summary>
    public void SendToFallbacks(QuorumRequest coordination)
    {
        foreach (int owner in coordination.MissingOwners())
        {
            int fallback = peers.ChooseFallback(coordination);
            if (fallback >= 0)
            {
                coordination.AddContact(fallback, owner);
                SendTo(coordination, fallback, owner);
            }
        }
    }
}
