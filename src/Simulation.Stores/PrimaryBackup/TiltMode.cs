using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Stores.PrimaryBackup;

/// <summary>
/// TILT mode, which a Sentinel enters after a stall or a clock jump. The Sentinel then finds no master down and
/// reconfigures no server, but it still votes.
/// </summary>
/// <remarks>Source: <c>sentinelCheckTiltCondition</c> in Redis 7.0, which runs about ten times a second.</remarks>
internal sealed class TiltMode(IProcessContext context)
{
    private static readonly SimDuration Trigger = 2.Seconds;
    private static readonly SimDuration Period = 30.Seconds;
    private static readonly SimDuration CheckInterval = 100.Milliseconds;

    private readonly Node _node = context.Address.Node;
    private readonly SimTime _startedAt = context.World.Loop.Now;
    private SimDuration _clockSteps = StepsOf(context.Address.Node.Clock);
    private int _checkedOutages;
    private SimTime? _enteredAt;

    public bool IsActive
    {
        get
        {
            Check();
            return TrueTime - _enteredAt < Period;
        }
    }

    private SimTime TrueTime => context.World.Loop.Now;

    /// <summary>Enters the mode if the node has stalled, or its clock has jumped, since the last check.</summary>
    public void Check()
    {
        while (
            _checkedOutages < _node.Outages.Count && _node.Outages[_checkedOutages] is (var start, { } end)
        )
        {
            // An outage that the process has survived was a pause.
            _enteredAt = start >= _startedAt && end - start > Trigger ? end : _enteredAt;
            _checkedOutages++;
        }

        SimDuration steps = StepsOf(_node.Clock);
        SimDuration betweenChecks = CheckInterval + steps - _clockSteps;
        _enteredAt = betweenChecks < SimDuration.Zero || betweenChecks > Trigger ? TrueTime : _enteredAt;
        _clockSteps = steps;
    }

    /// <summary>Returns the sum of a clock's jumps.</summary>
    private static SimDuration StepsOf(NodeClock clock) => clock.Now - clock.Monotonic;
}
