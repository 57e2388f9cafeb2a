using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>Schedules the start of one client's operations.</summary>
/// <param name="workload">The client's workload.</param>
/// <param name="number">The client's number.</param>
/// <param name="begin">Starts an operation.</param>
internal sealed class Arrivals(
    World world,
    Workload workload,
    int number,
    ProcessRef client,
    TimerFactory createTimer,
    Action<PlannedOperation> begin
) : IPacedClient
{
    private PlannedArrival? _nextArrival;

    /// <summary>Fires when an operation is due.</summary>
    private ProcessTimer Timer => field ??= createTimer("arrival", OnDue);

    private WorkloadPlan Plan => workload.Plan;

    private bool IsOpenModel => Plan.Arrival is Arrival.Open;

    /// <summary>
    /// Schedules the first operation, skipping those that were due while the client's node was down.
    /// </summary>
    public void Start()
    {
        workload.Source.Subscribe(number, this);
        SimTime now = world.Loop.Now;
        ScheduleNext(fromNow: Plan.Start > now ? Plan.Start - now : SimDuration.Zero, skipsPast: true);
    }

    private void OnDue()
    {
        workload.BeforeArrival?.Invoke();
        PlannedArrival planned = _nextArrival!.Value;
        if (IsOpenModel)
        {
            ScheduleNext(SimDuration.Zero, skipsPast: false);
        }

        if (world.Loop.Now < Plan.Stop && workload.Source.Begin(number, planned) is { } operation)
        {
            begin(operation);
        }
    }

    /// <summary>Schedules the next operation of a closed-loop workload when the previous one ends.</summary>
    public void OnEnded()
    {
        if (!IsOpenModel)
        {
            ScheduleNext(SimDuration.Zero, skipsPast: false);
        }
    }

    /// <summary>Reschedules the next operation after the arrival rate has changed.</summary>
    void IPacedClient.OnPaceChanged()
    {
        if (client.Node.State == NodeState.Down)
        {
            return;
        }

        if (_nextArrival is { } planned)
        {
            Timer.Set(workload.Source.ActualTimeOf(planned.Due) - world.Loop.Now);
        }
        else
        {
            ScheduleNext(SimDuration.Zero, skipsPast: false);
        }
    }

    /// <summary>Sets the timer for the next operation, optionally skipping overdue ones.</summary>
    private void ScheduleNext(SimDuration fromNow, bool skipsPast)
    {
        SimTime now = world.Loop.Now;
        while (workload.Source.Next(number) is { } planned)
        {
            _nextArrival = planned;
            SimTime due = IsOpenModel
                ? workload.Source.ActualTimeOf(planned.Due)
                : now + fromNow + (planned.Due - SimTime.Zero);
            if (due >= now || !skipsPast)
            {
                Timer.Set(due > now ? due - now : SimDuration.Zero);
                return;
            }
        }

        _nextArrival = null;
    }
}
