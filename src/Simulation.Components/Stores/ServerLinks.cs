using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Time;

namespace Simulation.Components.Stores;

/// <summary>Makes the links of a store resume when TCP does, and explains the delay in reports.</summary>
internal static class ServerLinks
{
    private static readonly Explained Effects = Explained.LaggingReplica with
    {
        Symptoms = Symptoms.Failures | Symptoms.LateRecovery,
    };

    public static void Register(World world, PeerLinks links) =>
        StalledLinks.Register(world, links with { OnLate = (ends, opened) => Explain(world, ends, opened) });

    private static void Explain(World world, LinkEnds ends, SimTime opened) =>
        MechanismLog
            .In(world)
            ?.AddPeriod(ends.Listener.GroupName, "stalled-link", Effects, opened)
            ?.Describe(
                $"{ends.Dialer.Node.Name} and {ends.Listener.Node.Name} reconnected only at TCP's next attempt, "
                    + $"{Phrases.Format(world.Loop.Now - opened)} after the fault had ended",
                world.Loop.Now - opened
            );
}
