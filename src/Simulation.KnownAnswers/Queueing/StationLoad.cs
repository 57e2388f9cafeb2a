using Simulation.Components.Services;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.KnownAnswers.Queueing;

/// <summary>Feeds a work station with an open-loop stream of jobs.</summary>
/// <param name="name">The component name of the station's metrics.</param>
/// <param name="gap">The interarrival time.</param>
/// <param name="options">The station's settings.</param>
internal sealed class StationLoad(string name, Distribution gap, StationOptions options) : Process
{
    private RandomStream _gapRandom = null!;
    private ProcessTimer _arrivalTimer = null!;
    private WorkStation<int> _station = null!;

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _gapRandom = World.Random.Split("gaps");
        _arrivalTimer = CreateTimer("arrival", Arrive);
        _station = new WorkStation<int>(
            Address.Node,
            CreateTimer,
            options,
            World.Random.Split("service"),
            (_, _) => { },
            new StationMeters(World.Metrics, name)
        );
        _arrivalTimer.Set(new SimDuration(gap.Draw(_gapRandom)));
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message) =>
        throw new InvariantViolation("the station load receives no messages");

    private void Arrive()
    {
        _station.TryEnter(0);
        _arrivalTimer.Set(new SimDuration(gap.Draw(_gapRandom)));
    }
}
