using Simulation.Histories;

namespace Simulation.Components.Stores;

/// <summary>Reports to the ground truth how a store's replicas choose between the versions of a key.</summary>
internal sealed class ConflictRecorder(StoreDeployment deployment)
{
    private readonly ConflictLog _log = deployment.Truth.ConflictLog ??= [];

    /// <summary>Records that the store creates a version for a request.</summary>
    /// <param name="current">The write that a read-modify-write has read, or null if the key had none.</param>
    /// <param name="majorityOf">See <see cref="ConflictEntry.MajorityOf"/>.</param>
    public void Receive(KvRequest request, int? current, short majorityOf = ConflictEntry.NoReplicas)
    {
        if (request.Function is KvFunction.Write or KvFunction.Delete)
        {
            Add(ConflictEvent.Received, request.Operation, Applied.Nothing, majorityOf);
        }
        else
        {
            Add(ConflictEvent.Derived, request.Operation, current ?? Applied.Nothing, majorityOf);
        }
    }

    /// <summary>Records that the store sends a write's acknowledgement.</summary>
    public void Acknowledge(int write) => Add(ConflictEvent.Acknowledged, write);

    /// <summary>Records that a replica has compared an arriving version with the one that it held.</summary>
    /// <param name="held">The write that was visible, or null if the key had none.</param>
    /// <param name="winner">The write that is visible afterwards.</param>
    /// <param name="isServing">Whether the replica serves a request, as opposed to background replication.</param>
    public void Resolve(int? held, int arriving, int winner, bool isServing)
    {
        Displace(winner, held ?? Applied.Nothing, isServing);
        Displace(winner, arriving, isServing);
    }

    /// <summary>Records that a replica prefers one write to another, unless they are the same.</summary>
    public void Displace(int winner, int loser, bool isServing)
    {
        if (loser != winner && loser != Applied.Nothing)
        {
            Add(isServing ? ConflictEvent.WonInRequest : ConflictEvent.WonInBackground, winner, loser);
        }
    }

    private void Add(
        ConflictEvent what,
        int write,
        int displaced = Applied.Nothing,
        short majorityOf = ConflictEntry.NoReplicas
    )
    {
        if (write != Applied.Nothing)
        {
            _log.Add(
                new ConflictEntry(deployment.World.Loop.Now, what, write, displaced)
                {
                    MajorityOf = majorityOf,
                }
            );
        }
    }
}
