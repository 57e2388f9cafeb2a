using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Components.Stores;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Components.Workloads;

/// <summary>
/// The client of a lock workload. Each arrival starts a job that acquires a lock, works, writes to the guarded store
/// and releases the lock. A closed-loop job waits for a held lock, and an open-loop job gives up.
/// </summary>
internal sealed class LockClient(Workload workload, int number) : StatementClient(workload, number)
{
    /// <summary>The mean delay before another attempt to acquire or renew.</summary>
    private static readonly SimDuration RetryDelay = 100.Milliseconds;

    private readonly Dictionary<Value, Job> _jobByOwner = [];
    private IComponentClient? _guarded;
    private int _heldCount;

    private LockPlan Settings => Plan.Lock ?? LockPlan.Default;

    /// <inheritdoc/>
    public override string Describe() => $"{_heldCount} held, {base.Describe()}";

    /// <inheritdoc/>
    protected override void OnArrival(in PlannedOperation planned) => Acquire(planned);

    /// <inheritdoc/>
    protected override void Dispatch(OpenRequest open)
    {
        KvRequest request = RequestOf(open);
        if (request.Function != KvFunction.GuardedWrite)
        {
            SetRequest(open, request with { Expected = Value.Of(Settings.Lease.Nanoseconds) });
            base.Dispatch(open);
            return;
        }

        Value token =
            !Settings.IsFenced ? Value.Nil
            : Settings.Planted == PlantedLockBug.TokenFromClock ? Value.Of(Now.Nanoseconds)
            : _jobByOwner[request.Argument].Token;

        // The write has its own id and key, so that other workloads can use the same store.
        int id = CallIdAllocator.Of(World).Next();
        string key = $"guarded/{Workload.Replicas[0].GroupName}/{request.Key}";
        var write = new KvRequest(id, id, 1, request.Function, key, request.Argument, token)
        {
            Waits = request.Waits,
        };
        open.Wait.End();
        _guarded ??= Workload.Guarded!.CreateClient(new ClientContext(Address, OnWritten));
        _guarded.Begin(write, Plan.Timeout, open);
    }

    /// <inheritdoc/>
    protected override void OnEnded(OpenRequest open, Outcome outcome, Value result, string? error)
    {
        KvRequest request = RequestOf(open);
        if (!_jobByOwner.TryGetValue(request.Argument, out Job? job))
        {
            return;
        }

        switch (request.Function)
        {
            // A grant is useless if it arrives after its lease, and an unanswered request may have taken the lock.
            case KvFunction.Acquire
                when outcome == Outcome.Succeeded && RemainingLease(job) > SimDuration.Zero:
                StartWork(job, result);
                break;
            case KvFunction.Acquire when outcome != Outcome.Refused:
                Call(job, KvFunction.Release);
                break;
            case KvFunction.Acquire or KvFunction.Release:
                Finish(job);
                break;
            case KvFunction.GuardedWrite:
                Release(job);
                break;
            case KvFunction.Renew when !job.IsHolding:
                break;
            case KvFunction.Renew when outcome == Outcome.Succeeded:
                WatchLease(job);
                break;
            case KvFunction.Renew when error == Functions.CasMismatch:
                OnLeaseLost(job);
                break;
            default:
                job.RenewalTimer!.Set(DrawRetryDelay());
                break;
        }
    }

    private void Acquire(PlannedOperation planned)
    {
        if (World.Loop.Now < Plan.Stop)
        {
            string owner = string.Create(
                CultureInfo.InvariantCulture,
                $"{Address.Node.Name}#{++Workload.LockAttemptCount}"
            );
            var job = new Job(planned, Value.Of(owner));
            _jobByOwner.Add(job.Owner, job);
            Call(job, KvFunction.Acquire);
        }
    }

    private void StartWork(Job job, Value token)
    {
        (job.Token, job.IsHolding) = (token, true);
        _heldCount++;
        TakeRole(LockWorkload.HolderRole);
        Announce(LockWorkload.Acquired, Describe(job));

        // The end of the load cuts the work short, so that the history shows how long the lock was held.
        var work = new SimDuration(Settings.Hold.Draw(Random));
        bool isCut = World.Loop.Now + work > Plan.Stop;
        job.WorkEnd = Monotonic + work;
        job.WorkTimer = CreateTimer("work", isCut ? () => Release(job) : () => EndWork(job));
        job.WorkTimer.Set(isCut ? Plan.Stop - World.Loop.Now : work);
        WatchLease(job);
    }

    private void WatchLease(Job job)
    {
        if (Settings.RenewEvery is { } interval)
        {
            (job.RenewalTimer ??= CreateTimer("renewal", () => Call(job, KvFunction.Renew))).Set(
                job.RequestedAt + interval - Monotonic
            );
            (job.ExpiryTimer ??= CreateTimer("expiry", () => OnLeaseLost(job))).Set(RemainingLease(job));
        }
    }

    private void OnLeaseLost(Job job)
    {
        if (Settings.Planted == PlantedLockBug.IgnoreLostLease)
        {
            return;
        }

        Announce(LockWorkload.Lost, Describe(job));

        // After a pause, an overdue write races with this check. The write wins, which is the unsafe order.
        if (job.WorkTimer!.IsSet && Monotonic > job.WorkEnd)
        {
            EndWork(job);
        }

        Release(job);
    }

    private void EndWork(Job job)
    {
        if (Workload.Guarded is null)
        {
            Release(job);
        }
        else
        {
            Call(job, KvFunction.GuardedWrite);
        }
    }

    private void OnWritten(CallResult result)
    {
        var open = (OpenRequest)result.State!;
        (Outcome outcome, string? error) = result.Reply.Status switch
        {
            KvStatus.Done => (Outcome.Succeeded, null),
            KvStatus.Mismatch => (Outcome.Refused, Functions.CasMismatch),
            KvStatus.Refused => (Outcome.Refused, result.Reply.Reason),
            _ => (Outcome.Lost, result.Reply.Reason),
        };
        open.ForwardedFailure = error is null
            ? null
            : result.Reply with
            {
                FailedIn = Workload.Guarded!.Name,
            };
        End(open, outcome, result.Reply.Result, error);
    }

    private void Release(Job job)
    {
        if (!job.IsHolding)
        {
            return;
        }

        job.IsHolding = false;
        job.WorkTimer!.Cancel();
        job.RenewalTimer?.Cancel();
        job.ExpiryTimer?.Cancel();
        TakeRole(--_heldCount > 0 ? LockWorkload.HolderRole : "client");
        Call(job, KvFunction.Release);
    }

    private void Finish(Job job)
    {
        _jobByOwner.Remove(job.Owner);
        if (job.Token.IsNil && Plan.Arrival is Arrival.Closed)
        {
            CreateTimer("retry", () => Acquire(job.Planned)).Set(DrawRetryDelay());
        }
        else
        {
            ScheduleNextArrival();
        }
    }

    private void Call(Job job, KvFunction function)
    {
        if (function is KvFunction.Acquire or KvFunction.Renew)
        {
            job.RequestedAt = Monotonic;
        }

        Begin(job.Planned with { Question = new Question(function, job.Planned.Question.Key, job.Owner) });
    }

    private SimDuration RemainingLease(Job job) => job.RequestedAt + Settings.Lease - Monotonic;

    private SimDuration DrawRetryDelay() => new(1 + Random.NextBelow(2 * RetryDelay.Nanoseconds));

    private string Describe(Job job) => $"{Workload.KeyAt(job.Planned.Question.Key)} token {job.Token}";

    /// <summary>One attempt to acquire a lock, and the work under it. Times are on the monotonic clock.</summary>
    private sealed class Job(PlannedOperation planned, Value owner)
    {
        public PlannedOperation Planned => planned;

        public Value Owner => owner;

        /// <summary>The fencing token, or nil if the work has not started.</summary>
        public Value Token { get; set; }

        public bool IsHolding { get; set; }

        /// <summary>The start of the latest acquire or renewal, from which the client counts its lease.</summary>
        public SimTime RequestedAt { get; set; }

        public SimTime WorkEnd { get; set; }

        public ProcessTimer? WorkTimer { get; set; }

        public ProcessTimer? RenewalTimer { get; set; }

        public ProcessTimer? ExpiryTimer { get; set; }
    }
}
