using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Time;

namespace Simulation.Services.Scaling;

/// <summary>
/// Polls the load of replicas and starts or stops them through the control plane. It cannot scale during a
/// control plane outage.
/// </summary>
/// <param name="name">The service's name.</param>
/// <param name="options">The autoscaling options.</param>
/// <param name="set">The desired replicas.</param>
internal sealed class Autoscaler(string name, AutoscaleOptions options, ReplicaSet set) : Process, IFailsOver
{
    public const string ScaledEvent = "scaled";
    public const string ReplacedEvent = "replica-replaced";

    private readonly Metric[] _metrics = [.. MetricsOf(options)];
    private readonly SimTime[] _lastReportAt = new SimTime[set.Replicas.Count];
    private readonly LoadReport?[] _reports = new LoadReport?[set.Replicas.Count];
    private LevelSeries _replicaGauge = null!;
    private ProcessTimer _pollTimer = null!;
    private int _pollRound;
    private bool _isPostponed;

    /// <summary>Whether a replica is starting, or a lost one can be replaced.</summary>
    public bool IsFailingOver =>
        !World.ControlPlane.IsOut
        && Enumerable
            .Range(0, set.Replicas.Count)
            .Where(set.IsDesired)
            .Any(number =>
                Address.Reaches(set.Replicas[number]) ? !set.IsReady(number) : FindStartable() is not null
            );

    /// <inheritdoc/>
    public override string Describe() => $"{set.DesiredCount} replicas wanted";

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _replicaGauge = World.Metrics.Levels(name, "replicas");
        _replicaGauge.Set(set.DesiredCount);
        _pollTimer = CreateTimer("look", Decide);
        PollReplicas();
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (message is not LoadReport report)
        {
            throw new InvariantViolation($"an autoscaler received an unexpected message: {message}");
        }

        _lastReportAt[report.Number] = Monotonic;
        if (report.Round == _pollRound)
        {
            _reports[report.Number] = report;
        }
    }

    private void Decide()
    {
        ReplaceLost();
        int wanted = set.DesiredCount;
        int[] desired = [.. Enumerable.Range(0, _reports.Length).Where(set.IsDesired)];
        int count = _metrics.Max(metric =>
            metric.Scaler.DecideReplicaCount(
                Monotonic,
                wanted,
                [.. desired.Select(number => LoadOf(number, metric))]
            )
        );
        if (count != wanted && !World.ControlPlane.PutsOff(isFirst: !_isPostponed))
        {
            _isPostponed = false;
            ScaleTo(wanted, count);
        }
        else
        {
            _isPostponed = count != wanted;
        }

        RecordDecision(wanted, count);
        PollReplicas();
    }

    private void RecordDecision(int before, int decided)
    {
        (string?, bool) obstacle =
            decided <= before ? _metrics.Select(metric => metric.Scaler.Obstacle).MaxBy(one => one.IsBlocked)
            : _isPostponed ? ("the control plane was down", true)
            : ("no node was available for another replica", true);
        Inactions.Of(World).RecordScaling(name, before, set.DesiredCount, obstacle);
    }

    private static IEnumerable<Metric> MetricsOf(AutoscaleOptions options)
    {
        if (options.Target.Cpu != Ratio.Zero)
        {
            yield return new(new HorizontalScaler(options.GoalFor(options.Target.Cpu), "CPU usage"), report =>
                report.Load ?? 0
            );
        }

        if (options.Target.Workers is { } workers)
        {
            yield return new(new HorizontalScaler(options.GoalFor(workers), "worker occupancy"), report =>
                report.Occupancy
            );
        }
    }

    /// <summary>Polls all replicas. Each probe also informs the replica whether it should be running.</summary>
    private void PollReplicas()
    {
        _pollRound++;
        Array.Clear(_reports);
        for (int number = 0; number < set.Replicas.Count; number++)
        {
            Send(set.Replicas[number], new LoadProbe(_pollRound, set.IsDesired(number)));
        }

        _pollTimer.Set(options.Every);
    }

    /// <summary>
    /// Returns a replica's load. It is missing if it did not reply, and unready if it has no measurement yet.
    /// </summary>
    private ReplicaLoad LoadOf(int number, Metric metric)
    {
        ReplicaState state =
            _reports[number] is not { } report ? ReplicaState.Missing
            : report.Load is null ? ReplicaState.Unready
            : ReplicaState.Measured;
        return new ReplicaLoad(
            state,
            _reports[number] is { } known ? metric.UsageOf(known) : 0,
            Ratio.One.Millionths
        );
    }

    private void ScaleTo(int from, int to)
    {
        for (int left = from; left > to; left--)
        {
            set.SetDesired(Enumerable.Range(0, set.Replicas.Count).Last(set.IsDesired), isDesired: false);
        }

        for (int current = from; current < to && FindStartable() is { } number; current++)
        {
            set.SetDesired(number, isDesired: true);
        }

        _replicaGauge.Set(set.DesiredCount);
        if (set.DesiredCount != from)
        {
            Array.ForEach(_metrics, metric =>
                metric.Scaler.RecordScaleEvent(Monotonic, from, set.DesiredCount)
            );
            Announce(ScaledEvent, $"{from} -> {set.DesiredCount} replicas");
        }
    }

    /// <summary>Replaces unresponsive replicas.</summary>
    private void ReplaceLost()
    {
        for (int number = 0; number < set.Replicas.Count && !World.ControlPlane.IsOut; number++)
        {
            if (set.IsDesired(number) && IsLost(number) && FindStartable() is { } other)
            {
                set.SetDesired(number, isDesired: false);
                set.SetDesired(other, isDesired: true);
                Announce(ReplacedEvent, $"{set.Replicas[number].Name} -> {set.Replicas[other].Name}");
            }
        }
    }

    /// <summary>
    /// Returns the index of the first replica that can be started, or null if there is none.
    /// </summary>
    private int? FindStartable()
    {
        for (int number = 0; number < set.Replicas.Count; number++)
        {
            if (!set.IsDesired(number) && !IsLost(number))
            {
                return number;
            }
        }

        return null;
    }

    private bool IsLost(int number) => Monotonic - _lastReportAt[number] > options.LostAfter;

    /// <summary>The scaler for one target, and the usage in a report that it compares with the target.</summary>
    private sealed record Metric(HorizontalScaler Scaler, Func<LoadReport, long> UsageOf);
}
