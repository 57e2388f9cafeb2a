using Simulation.Kernel.Nodes;

namespace Simulation.Kernel.Faults;

/// <summary>The <c>pause</c> fault with <c>service</c>, like SIGSTOP.</summary>
internal sealed class ReplicaPause(PauseOptions options) : Fault
{
    private ReplicaSelection _selection = ReplicaSelection.None;

    public override string Target => _selection.Description;

    public override void Inject(FaultContext context)
    {
        _selection = options.SelectReplicas(context);
        foreach (ProcessRef process in _selection.Processes)
        {
            ProcessFaults.Of(process).Pause(this, endsWithProcess: !_selection.IncludesLaterReplicas);
        }

        context.Effect.Of("replica paused", "replicas paused").Add(_selection.ReplicaCount);
    }

    public override void Heal(FaultContext context)
    {
        foreach (ProcessRef process in _selection.Processes)
        {
            ProcessFaults.Of(process).Resume(this);
        }
    }
}
