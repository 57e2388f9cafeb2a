using Simulation.Kernel.Faults;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Components.Workloads;

/// <summary>The active hot-key faults of a workload.</summary>
internal sealed class HotSpots
{
    private readonly List<HotSpot> _spots = [];

    public void Begin(HotSpot spot) => _spots.Add(spot);

    public void End(HotSpot spot) => _spots.Remove(spot);

    /// <summary>Returns a plan whose key choices are drawn as usual and then redirected to any hot keys.</summary>
    /// <param name="plan">The original plan.</param>
    /// <param name="generator">The zero-based index of the generator that uses the plan.</param>
    public WorkloadPlan WithHotKeys(WorkloadPlan plan, int generator) =>
        plan with
        {
            PickKey = random => RedirectKey(plan.PickKey(random), generator),
        };

    private int RedirectKey(int key, int generator)
    {
        foreach (HotSpot spot in _spots)
        {
            key = spot.RedirectKey(key, generator);
        }

        return key;
    }
}

/// <summary>A hot key, which receives a fraction of a workload's key choices.</summary>
/// <param name="key">The key's index.</param>
/// <param name="share">The fraction of choices.</param>
/// <param name="random">The stream from which each generator's stream is split.</param>
/// <param name="redirected">Counts the choices that were changed.</param>
internal sealed class HotSpot(int key, Ratio share, RandomStream random, FaultEffect.Tally redirected)
{
    private readonly List<RandomStream> _randomByGenerator = [];

    /// <summary>Whether a generator has picked a key that could have been redirected.</summary>
    public bool HasSeenOtherKeys { get; private set; }

    /// <summary>Returns the hot key with the configured probability, and otherwise the picked key.</summary>
    public int RedirectKey(int picked, int generator)
    {
        while (_randomByGenerator.Count <= generator)
        {
            _randomByGenerator.Add(random.Split($"lane/{_randomByGenerator.Count}"));
        }

        HasSeenOtherKeys |= picked != key;
        if (!share.Happens(_randomByGenerator[generator]) || picked == key)
        {
            return picked;
        }

        redirected.Add();
        return key;
    }
}
