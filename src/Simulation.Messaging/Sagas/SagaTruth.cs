using System.Runtime.InteropServices;
using Simulation.Components.Events;
using Simulation.Histories;

namespace Simulation.Components.Sagas;

/// <summary>Tells the ground truth which saga was the last to commit for each key; outlives crashes.</summary>
internal sealed class SagaTruth(EventTruth truth)
{
    private readonly Dictionary<string, int> _shown = new(StringComparer.Ordinal);

    /// <summary>A saga has committed, at a position in the order of all.</summary>
    public void Show(string key, int saga, long position)
    {
        ref int shown = ref CollectionsMarshal.GetValueRefOrAddDefault(_shown, key, out bool isKnown);
        truth.Show(key, saga, isKnown ? shown : Applied.Nothing, position);
        shown = saga;
    }
}
