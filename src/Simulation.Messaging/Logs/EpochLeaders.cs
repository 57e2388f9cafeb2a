using Simulation.Kernel;

namespace Simulation.Messaging.Logs;

/// <summary>Tracks the leader of each partition epoch, to assert that no epoch has two leaders.</summary>
internal sealed class EpochLeaders
{
    private readonly Dictionary<(int Partition, int Epoch), int> _leaders = [];

    /// <summary>Records a new leader and asserts that no other broker has led in the same epoch.</summary>
    public void AssertUnique(int partition, int epoch, int broker)
    {
        if (_leaders.TryGetValue((partition, epoch), out int known))
        {
            Invariant.That(known == broker);
        }

        _leaders[(partition, epoch)] = broker;
    }
}
