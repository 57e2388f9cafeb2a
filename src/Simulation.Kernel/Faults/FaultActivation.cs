using Simulation.Kernel.Time;

namespace Simulation.Kernel.Faults;

/// <summary>
/// The evidence that one activation of a fault took place. The activation must reach a target that can feel it, and
/// the target must carry out any action that the fault requests.
/// </summary>
/// <remarks>The checks only read the world, so they never change a run.</remarks>
internal sealed class FaultActivation
{
    private Func<FaultShortfall?>? _findObstacle;
    private Func<SimTime, FaultShortfall?>? _findOutcome;

    /// <summary>Whether the fault has checked its target, so that it is applied even if it did no harm.</summary>
    public bool IsChecked => _findObstacle is not null || _findOutcome is not null;

    /// <summary>Why the activation did not reach a target, or null if it did.</summary>
    public FaultShortfall? Obstacle => _findObstacle?.Invoke();

    /// <summary>Records that the activation has no target. The first reason is the one reported.</summary>
    public void Miss(string reason, string remedy) => Require(() => new FaultShortfall(reason, remedy));

    /// <summary>
    /// Adds a check of the target, which returns null if it passes. The check runs when the activation ends, because
    /// a process may start or open its disk in the meantime.
    /// </summary>
    public void Require(Func<FaultShortfall?> check) =>
        _findObstacle = _findObstacle is { } earlier ? () => earlier() ?? check() : check;

    /// <summary>Sets the check of a requested action, which may outlast the activation.</summary>
    /// <param name="check">Takes the end of the run, and returns null if the action has reached a definite end.</param>
    public void TrackAction(Func<SimTime, FaultShortfall?> check) => _findOutcome = check;

    /// <summary>Runs the checks of the target for the last time.</summary>
    public void End()
    {
        if (_findObstacle is not null)
        {
            FaultShortfall? obstacle = Obstacle;
            _findObstacle = () => obstacle;
        }
    }

    /// <summary>Returns why the activation did not take place in full, or null if it did.</summary>
    public FaultShortfall? FindShortfall(SimTime runEnd) => Obstacle ?? _findOutcome?.Invoke(runEnd);
}
