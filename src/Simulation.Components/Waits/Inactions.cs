using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Waits;

/// <summary>A period in which a controller did not act for one reason.</summary>
/// <param name="Subject">The name of the component or shard that it controls.</param>
/// <param name="Action">The words that follow the subject, such as <c>did not scale up</c>.</param>
/// <param name="Reason">The reason, such as <c>it was at its maximum of 5 replicas</c>.</param>
/// <param name="IsBlocked">Whether something prevented the action, as opposed to no need for it.</param>
/// <param name="First">The time of the first decision.</param>
/// <param name="Last">The time of the last decision.</param>
internal sealed record Inaction(
    string Subject,
    string Action,
    string Reason,
    bool IsBlocked,
    SimTime First,
    SimTime Last
);

/// <summary>An autoscaler's decision to add replicas.</summary>
/// <param name="Subject">The name of the component that it controls.</param>
/// <param name="Time">The time of the decision.</param>
/// <param name="From">The desired number of replicas before.</param>
/// <param name="To">The desired number of replicas afterwards.</param>
internal sealed record ScaleUp(string Subject, SimTime Time, int From, int To);

/// <summary>Records for the report why controllers did not act. No process reads it.</summary>
internal sealed class Inactions(World world)
{
    private const string NoScaleUp = "did not scale up";
    private const string PartName = "inactions";
    private const int PeriodsMax = 1_000;

    private readonly List<Inaction> _periods = [];
    private readonly List<ScaleUp> _scaleUps = [];
    private readonly Dictionary<(string Subject, string Action), int> _openPeriods = [];

    /// <summary>The periods in the order in which they started.</summary>
    public IReadOnlyList<Inaction> All => _periods;

    /// <summary>The decisions to scale up, in order.</summary>
    public IReadOnlyList<ScaleUp> ScaleUps => _scaleUps;

    /// <summary>The last shallow health check that each replica has passed.</summary>
    public Dictionary<ProcessRef, (string Router, string Endpoint, SimTime Time)> ShallowChecks { get; } = [];

    /// <summary>Returns the inactions of a world.</summary>
    public static Inactions Of(World world)
    {
        if (world.Installed<Inactions>(PartName) is not { } inactions)
        {
            world.Install(PartName, inactions = new Inactions(world));
        }

        return inactions;
    }

    /// <summary>Records an autoscaler's decision.</summary>
    /// <param name="subject">The name of the component that it controls.</param>
    /// <param name="from">The desired number of replicas before.</param>
    /// <param name="to">The desired number of replicas afterwards.</param>
    /// <param name="obstacle">Why it added no replica. It is ignored if it added one.</param>
    public void RecordScaling(string subject, int from, int to, (string? Reason, bool IsBlocked) obstacle)
    {
        Record(subject, NoScaleUp, to > from ? null : obstacle.Reason, obstacle.IsBlocked);
        if (to > from && _scaleUps.Count < PeriodsMax)
        {
            _scaleUps.Add(new ScaleUp(subject, world.Loop.Now, from, to));
        }
    }

    /// <summary>Records a decision. A null reason means that the controller has acted.</summary>
    /// <remarks>A decision starts a new period if more than <c>gapMax</c> has passed since the last one.</remarks>
    public void Record(
        string subject,
        string action,
        string? reason,
        bool isBlocked = true,
        SimDuration? gapMax = null
    )
    {
        SimTime now = world.Loop.Now;
        if (
            _openPeriods.TryGetValue((subject, action), out int index)
            && _periods[index].Reason == reason
            && !(now - _periods[index].Last > gapMax)
        )
        {
            _periods[index] = _periods[index] with { Last = now };
        }
        else if (reason is not null && _periods.Count < PeriodsMax)
        {
            _openPeriods[(subject, action)] = _periods.Count;
            _periods.Add(new Inaction(subject, action, reason, isBlocked, now, now));
        }
        else
        {
            _openPeriods.Remove((subject, action));
        }
    }
}
