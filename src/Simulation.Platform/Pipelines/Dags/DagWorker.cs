using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>
/// Runs tasks for the step that holds its node or pod. If <paramref name="savesOnNotice"/> is set, it writes
/// a final checkpoint when its pod is terminated.
/// </summary>
internal sealed class DagWorker(int number, DagLayout layout, bool savesOnNotice) : Process
{
    private static readonly SimDuration HelloInterval = 1.Seconds;

    private ProcessTimer _helloTimer = null!;
    private ProcessTimer _taskTimer = null!;
    private long _currentTaskId;
    private long _completedTaskId;
    private bool _isEvicted;
    private DagReport? _cachedReport;

    /// <inheritdoc/>
    public override string Describe() => _currentTaskId == _completedTaskId ? "idle" : "at work";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        TakeRole("worker");
        _helloTimer = CreateTimer("hello", SendHello);
        _taskTimer = CreateTimer("work", FinishTask);
        SendHello();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is not DagTask order)
        {
            if (_isEvicted)
            {
                End();
            }

            return;
        }

        _helloTimer.Cancel();
        if (order.Number > _currentTaskId)
        {
            (_currentTaskId, _cachedReport) = (order.Number, null);
            _taskTimer.Set(order.Duration * Address.Node.Slowness);
        }
        else
        {
            SendReport();
        }
    }

    /// <inheritdoc/>
    protected override void OnStop()
    {
        (_isEvicted, _cachedReport) = (true, null);
        SendReport();
        if (!savesOnNotice)
        {
            End();
        }
    }

    private void SendHello()
    {
        SendReport();
        if (layout.Cluster is null)
        {
            _helloTimer.Set(HelloInterval);
        }
    }

    private void FinishTask()
    {
        (_completedTaskId, _cachedReport) = (_currentTaskId, null);
        SendReport();
    }

    private void SendReport()
    {
        // The incarnations of a pod's slot count down from -1.
        _cachedReport ??= new DagReport(number, Math.Abs(Address.Incarnation), _completedTaskId)
        {
            HasNoTask = _currentTaskId == 0,
            IsEvicted = _isEvicted,
        };
        Send(layout.Master, _cachedReport);
    }
}
