using System.Globalization;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;
using Simulation.Kernel.Tracing;

namespace Simulation.Kernel.Faults;

/// <summary>One entry of a scenario's <c>faults:</c>.</summary>
/// <param name="Id">Unique in the scenario.</param>
/// <param name="Kind">What goes wrong.</param>
/// <param name="Options">A checked instance of the kind's options record.</param>
/// <param name="At">When it begins.</param>
/// <param name="Length">How long it lasts; null to the end of the run.</param>
/// <param name="Every">How long from one beginning to the next; null happens once.</param>
/// <param name="Jitter">By how much, at most, each repeated beginning is moved later.</param>
public sealed record PlannedFault(
    string Id,
    FaultKind Kind,
    object Options,
    SimTime At,
    SimDuration? Length,
    SimDuration? Every,
    SimDuration Jitter
)
{
    /// <summary>It begins before this instant, or not at all.</summary>
    public SimTime Until { get; init; } = SimTime.MaxValue;

    /// <summary>What sets it off from <see cref="At"/> on; null for the time alone.</summary>
    public FaultTrigger? Upon { get; init; }
}

/// <summary>What sets a fault off, the first time that it happens.</summary>
/// <param name="Signal">
/// What somebody tells of, such as <c>leader-elected</c>, or another fault's end, such as <c>cut healed</c>.
/// </param>
/// <param name="Delay">How long after that the fault begins.</param>
public sealed record FaultTrigger(string Signal, SimDuration Delay)
{
    /// <summary>The signal that a fault gives when it has healed.</summary>
    /// <param name="fault">The fault's id.</param>
    public static string Healed(string fault) => fault + " healed";
}

/// <summary>
/// One entry of a scenario's <c>faults:</c> while a run goes on: when it was in force, what it did.
/// </summary>
public sealed class ScheduledFault
{
    private readonly World _world;
    private readonly RandomStream _random;
    private readonly Fault _fault;
    private readonly Turn _begin;
    private readonly Turn _end;
    private readonly List<(SimTime Start, SimTime? End)> _activations = [];
    private readonly List<(int From, int To)> _leaderSpans = [];
    private FaultContext? _context;
    private bool _isOver;
    private bool _hasEnd;

    private ScheduledFault(World world, PlannedFault plan)
    {
        _world = world;
        _random = world.Random.Split("fault/" + plan.Id);
        _fault = plan.Kind.Create(plan.Options);
        _begin = new Turn(Begin);
        _end = new Turn(End);
        Plan = plan;
    }

    /// <summary>What the scenario says.</summary>
    public PlannedFault Plan { get; }

    /// <summary>What it did to the world, over all activations.</summary>
    public FaultEffect Effect { get; } = new();

    /// <summary>
    /// What it did, and what became of those who led meanwhile: <c>1,284 messages dropped, leader lost at
    /// 20.4s</c>.
    /// </summary>
    public string EffectLine => DescribeEffect(_world.Loop.Now);

    /// <summary>Whom the last activation was aimed at.</summary>
    public string Target => _fault.Target;

    /// <summary>When it was in force; the end is null while it still is.</summary>
    public IReadOnlyList<(SimTime Start, SimTime? End)> Activations => _activations;

    /// <summary>The nodes that this fault has stopped and that the scenario never brings back.</summary>
    public IReadOnlyList<Node> PermanentlyLostNodes => _hasEnd ? [] : _fault.NodesDownUntilHealed;

    /// <summary>Returns <see cref="EffectLine"/> for a run whose load ended at <paramref name="end"/>.</summary>
    public string DescribeEffect(SimTime end)
    {
        if (Plan.Upon is { } trigger && _activations.Count == 0)
        {
            return $"never began: nothing told of '{trigger.Signal}'";
        }

        string consequences =
            Effect.IsEmpty || !_fault.ReachesLeaders
                ? ""
                : Consequences.Of(_world.Roles.LeaderChanges, _leaderSpans, end);
        string times =
            _activations.Count > 1
                ? string.Create(CultureInfo.InvariantCulture, $"{_activations.Count} times: ")
                : "";
        return times + (consequences.Length == 0 ? Effect.Line : $"{Effect.Line}, {consequences}");
    }

    /// <summary>Puts a fault on the world's schedule.</summary>
    /// <param name="world">The world to hurt.</param>
    /// <param name="plan">What goes wrong, and when.</param>
    /// <param name="healAt">When it is healed for good, however long it was to last; null for never.</param>
    public static ScheduledFault Schedule(World world, PlannedFault plan, SimTime? healAt = null)
    {
        var fault = new ScheduledFault(world, plan)
        {
            _hasEnd = plan.Length is not null || healAt is not null,
        };
        world.Loop.At(plan.At, plan.Upon is null ? fault._begin : new Turn(fault.Listen));
        if (healAt is { } time)
        {
            world.Loop.At(time, new Turn(fault.HealForGood));
        }

        return fault;
    }

    /// <summary>Heals it if it is in force; it never begins again.</summary>
    public void HealForGood()
    {
        _isOver = true;
        End();
    }

    private void Listen() => _world.Happenings.Signalled += Hear;

    private void Hear(string signal)
    {
        if (signal == Plan.Upon!.Signal)
        {
            _world.Happenings.Signalled -= Hear;
            _world.Loop.After(Plan.Upon.Delay, _begin);
        }
    }

    private void Begin()
    {
        if (_isOver || _world.Loop.Now >= Plan.Until)
        {
            return;
        }

        if (Plan.Every is { } every)
        {
            _world.Loop.After(every + Wobble(), _begin);
        }

        if (_context is not null)
        {
            return;
        }

        _context = new FaultContext(_world, _random, Effect, Plan.Length);
        _activations.Add((_world.Loop.Now, null));
        _leaderSpans.Add((_world.Roles.LeaderChanges.Count, int.MaxValue));
        _fault.Inject(_context);
        _world.RecordChange(TraceKind.FaultChanged, null, Plan.Id, $"injected {Plan.Kind.Name} {Target}");
        // What began late lasts to the end of the run.
        if (Plan.Length is { } length && (Plan.Upon is null || _world.Loop.Now + length <= Plan.Until))
        {
            _world.Loop.After(length, _end);
        }
    }

    private void End()
    {
        if (_context is null)
        {
            // It was healed for good before its time.
            return;
        }

        _fault.Heal(_context);
        _context = null;
        _activations[^1] = (_activations[^1].Start, _world.Loop.Now);
        _leaderSpans[^1] = (_leaderSpans[^1].From, CountBefore(_world.Loop.Now));
        _world.RecordChange(TraceKind.FaultChanged, null, Plan.Id, $"healed {Plan.Kind.Name}");
        _world.Happenings.Signal(FaultTrigger.Healed(Plan.Id));
    }

    /// <summary>
    /// How many changes of leaders there were before now: what happens at the instant of the heal is the doing of
    /// whatever begins then.
    /// </summary>
    private int CountBefore(SimTime now)
    {
        IReadOnlyList<LeaderChange> changes = _world.Roles.LeaderChanges;
        int count = changes.Count;
        while (count > _leaderSpans[^1].From && changes[count - 1].Time == now)
        {
            count--;
        }

        return count;
    }

    private SimDuration Wobble() =>
        Plan.Jitter == SimDuration.Zero
            ? SimDuration.Zero
            : new SimDuration(_random.NextBelow(Plan.Jitter.Nanoseconds));

    private sealed class Turn(Action action) : SimEvent
    {
        public override void Fire(object? message, object? sender, long tag) => action();
    }
}
