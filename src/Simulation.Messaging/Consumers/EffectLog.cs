using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Consumers;

/// <summary>Records a consumer's side effects in the history. Several can be in flight at once.</summary>
internal sealed class EffectLog(World world, ProcessRef self, string broker)
{
    private readonly DataHistory? _history = DataHistory.OfMessages(world, broker);
    private readonly Dictionary<int, int> _processByEffect = [];
    private readonly Stack<int> _idleProcesses = new();

    /// <summary>
    /// Records the start of a side effect. Returns its operation number, or -1 if the message is in no history.
    /// </summary>
    public int Begin(in Message message)
    {
        if (_history is null || message.Identity is not null)
        {
            return -1;
        }

        int process = _idleProcesses.TryPop(out int idle) ? idle : _history.Processes.Begin(self);
        int effect = _history.Recorder.Invoke(
            process,
            Functions.Effect,
            message.Source,
            message.Value,
            world.Loop.Now
        );
        _processByEffect.Add(effect, process);
        return effect;
    }

    /// <summary>Records the outcome of a side effect, which may be indeterminate.</summary>
    public void End(int effect, Outcome outcome, string? reason)
    {
        if (!_processByEffect.Remove(effect, out int process))
        {
            return;
        }

        _history!.Recorder.Complete(effect, outcome, Value.Of(self.GroupName), world.Loop.Now, reason);
        if (outcome != Outcome.Lost)
        {
            _idleProcesses.Push(process);
        }
    }
}
