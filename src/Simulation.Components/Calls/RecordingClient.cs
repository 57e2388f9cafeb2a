using Simulation.Components.Stores;
using Simulation.Kernel.Time;

namespace Simulation.Components.Calls;

/// <summary>Records each write in the ledger before it is sent. The context records the outcomes.</summary>
internal sealed class RecordingClient(IComponentClient inner, WriteRecorder writes) : IComponentClient
{
    public void Begin(KvRequest request, SimDuration timeout, object? state = null)
    {
        writes.Sent(request);
        inner.Begin(request, timeout, state);
    }

    public void Cancel(int operation) => inner.Cancel(operation);
}
