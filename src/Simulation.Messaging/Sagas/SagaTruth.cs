using System.Runtime.InteropServices;
using Simulation.Histories;
using Simulation.Messaging.Events;

namespace Simulation.Messaging.Sagas;

/// <summary>Reports the last committed saga of each key to the ground truth. It survives crashes.</summary>
internal sealed class SagaTruth(EventTruth truth)
{
    private readonly Dictionary<string, int> _lastReportedByKey = new(StringComparer.Ordinal);

    /// <summary>Reports that a saga committed at a global position.</summary>
    public void RecordCommit(string key, int saga, long position)
    {
        ref int shown = ref CollectionsMarshal.GetValueRefOrAddDefault(
            _lastReportedByKey,
            key,
            out bool isKnown
        );
        truth.RecordApplied(key, saga, isKnown ? shown : Applied.Nothing, position);
        shown = saga;
    }
}
