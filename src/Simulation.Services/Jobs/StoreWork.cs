using Simulation.Components.Stores;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Jobs;

/// <summary>The time and the errors that a step adds to the operations that a store has served.</summary>
/// <param name="after">Runs an action after a delay.</param>
internal sealed class StoreWork(
    Distribution? time,
    Ratio errors,
    RandomStream random,
    Action<SimDuration, Action> after
)
{
    /// <summary>Passes on a reply when the work is done, or null if the work fails or takes too long.</summary>
    public void Perform(KvReply reply, SimDuration timeLeft, Action<KvReply?> onEnded)
    {
        SimDuration needed = new(time?.Draw(random) ?? 0);
        bool fails = random.NextBits() % (ulong)Ratio.One.Millionths < (ulong)errors.Millionths;
        after(needed < timeLeft ? needed : timeLeft, () =>
            onEnded(fails || needed > timeLeft ? null : reply)
        );
    }
}
