using Simulation.Components;
using Simulation.Components.Waits;
using Simulation.Services.Jobs;

namespace Simulation.Services.Dependencies;

/// <summary>Counts a replica's calls in flight to each dependency, to explain what its workers wait for.</summary>
/// <param name="components">The dependencies in configured order.</param>
internal sealed class OpenCallCounts(IReadOnlyList<Component> components)
{
    /// <summary>For each dependency, its own count, followed by that of each store if it is a key router.</summary>
    private readonly int[][] _counts = [.. components.Select(one => new int[1 + one.RoutedStores.Count])];

    public void Begin(Call call) => CountOf(call) += WeightOf(call);

    public void End(Call call) => CountOf(call) -= WeightOf(call);

    /// <summary>Adds to a backlog the dependency that at least half of its workers wait for, if there is one.</summary>
    public QueueBacklog WithBlocker(QueueBacklog backlog)
    {
        Component? busiest = null;
        int most = (backlog.Workers - 1) / 2;
        for (int index = 0; index < _counts.Length; index++)
        {
            for (int slot = 0; slot < _counts[index].Length; slot++)
            {
                if (_counts[index][slot] > most)
                {
                    busiest = slot == 0 ? components[index] : components[index].RoutedStores[slot - 1];
                    most = _counts[index][slot];
                }
            }
        }

        return busiest is null || backlog.Workers == 0
            ? backlog
            : backlog with
            {
                BlockedOn = busiest.Replicas[0],
                BlockedWorkers = Math.Min(most, backlog.Workers),
            };
    }

    /// <summary>No worker waits for an asynchronous call, which carries no record of waits.</summary>
    private static int WeightOf(Call call) => call.Request.Waits == default ? 0 : 1;

    private ref int CountOf(Call call) =>
        ref _counts[call.Dependency][1 + components[call.Dependency].RouteIndexOf(call.Request.Key)];
}
