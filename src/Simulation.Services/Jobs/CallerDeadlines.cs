using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;

namespace Simulation.Services.Jobs;

/// <summary>Tracks a replica's in-flight requests that have a deadline or can be cancelled.</summary>
/// <param name="callContext">The replica's timer functions.</param>
/// <param name="cancelled">Counts abandoned requests.</param>
/// <remarks>
/// Source: gRPC, "Deadlines" and "Cancellation". A request carries its remaining time as <c>grpc-timeout</c>.
/// </remarks>
/// <param name="onExpired">Receives a request whose deadline has passed.</param>
internal sealed class CallerDeadlines(CallContext callContext, CountSeries cancelled, Action<Job> onExpired)
{
    private const string TimerName = "deadline";

    private readonly List<DeadlineWatch> _watches = [];
    private DeadlineWatch? _firstIdleWatch;

    /// <summary>Created on the first cancellation, which most replicas never receive.</summary>
    private Dictionary<int, Job>? _jobsByAttempt;

    /// <summary>Starts tracking an accepted request.</summary>
    public void Begin(Job job)
    {
        if (job.CallerDeadline is not { } end)
        {
            return;
        }

        if (_firstIdleWatch is not { } watch)
        {
            _watches.Add(watch = CreateWatch());
        }

        _firstIdleWatch = watch.NextIdle;
        watch.Job = job;
        watch.Timer.Set(end - callContext.Monotonic);
        job.Deadline = watch;
        if (job.AttemptId is { } attempt)
        {
            _jobsByAttempt?[attempt] = job;
        }
    }

    /// <summary>Stops tracking a completed or rejected request.</summary>
    public void End(Job job)
    {
        if (job.Deadline is { } watch)
        {
            watch.Timer.Cancel();
            watch.Job = null;
            watch.NextIdle = _firstIdleWatch;
            _firstIdleWatch = watch;
            job.Deadline = null;
        }

        if (job.AttemptId is { } attempt)
        {
            _jobsByAttempt?.Remove(attempt);
        }
    }

    private DeadlineWatch CreateWatch()
    {
        DeadlineWatch watch = null!;
        return watch = new(callContext.CreateTimer(TimerName, () => onExpired(Abandon(watch.Job!))));
    }

    /// <summary>Returns the request that a caller cancelled, or null if it has already completed.</summary>
    public Job? TakeAbandoned(Cancel cancel) =>
        GetJobsByAttempt().TryGetValue(cancel.Attempt, out Job? job) ? Abandon(job) : null;

    /// <summary>Returns the requests that were abandoned because their connection closed.</summary>
    public IEnumerable<Job> TakeAbandoned(Connection connection)
    {
        Job[] lost =
        [
            .. GetJobsByAttempt()
                .Values.Where(job => ReferenceEquals(job.Connection, connection))
                .OrderByDescending(job => job.AttemptId),
        ];
        return lost.Select(Abandon);
    }

    /// <summary>Returns whether a request arrived after its deadline, and counts it if so.</summary>
    public bool IsLate(Job job)
    {
        bool isLate = callContext.Monotonic >= job.CallerDeadline;
        cancelled.Add(isLate ? 1 : 0);
        return isLate;
    }

    private Dictionary<int, Job> GetJobsByAttempt() =>
        _jobsByAttempt ??= _watches
            .Select(watch => watch.Job)
            .OfType<Job>()
            .Where(job => job.AttemptId is not null)
            .OrderByDescending(job => job.ArrivedAt)
            .DistinctBy(job => job.AttemptId)
            .ToDictionary(job => job.AttemptId!.Value);

    private Job Abandon(Job job)
    {
        End(job);
        cancelled.Add();
        return job;
    }
}

/// <summary>A pooled timer for request deadlines.</summary>
internal sealed class DeadlineWatch(ProcessTimer timer)
{
    public ProcessTimer Timer => timer;

    /// <summary>The request, or null while the timer is in the pool.</summary>
    public Job? Job { get; set; }

    /// <summary>The next entry in the free list.</summary>
    public DeadlineWatch? NextIdle { get; set; }
}
