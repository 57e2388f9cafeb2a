using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Clusters.Reconciling;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Operators;

/// <summary>A user's scheduled creation, update or deletion of a group.</summary>
internal sealed record GroupChange(SimTime At, CustomObject Group, bool IsDeletion);

/// <summary>
/// A user who creates, updates and deletes objects, retrying until each change succeeds. Changes to one
/// object are applied in order. The queues of changes survive a crash of this process.
/// </summary>
internal sealed class GroupUser(IReadOnlyList<ProcessRef> servers, IReadOnlyList<Queue<GroupChange>> changes)
    : ApiProcess
{
    private static readonly SimDuration RetryDelay = 1.Seconds;

    private ApiClient _api = null!;
    private ProcessTimer _timeoutTimer = null!;

    /// <inheritdoc/>
    protected override ApiClient Api => _api;

    /// <summary>Returns the scenario's changes, with one queue per object.</summary>
    public static Queue<GroupChange>[] ChangesOf(OperatorOptions options) =>
        [
            .. options
                .Objects.OrderBy(wanted => wanted.From)
                .GroupBy(wanted => wanted.Name)
                .Select(same => new Queue<GroupChange>(
                    same.SelectMany(wanted => ChangesOf(options.Resource, wanted))
                )),
        ];

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _api = new ApiClient(this, servers, first: 0);
        _api.Watch([]);
        _timeoutTimer = CreateTimer("patience", CheckTimeouts);
        CheckTimeouts();
        foreach (Queue<GroupChange> remaining in changes)
        {
            ProcessTimer timer = null!;
            timer = CreateTimer("change", () => Apply(remaining, timer));
            ScheduleNext(remaining, timer);
        }
    }

    private static IEnumerable<GroupChange> ChangesOf(string resource, WantedGroup wanted)
    {
        var group = new CustomObject(resource, wanted.Name)
        {
            Members = wanted.Members,
            Version = wanted.Version,
        };
        yield return new GroupChange(SimTime.Zero + wanted.From, group, IsDeletion: false);
        if (wanted.Until is { } until)
        {
            yield return new GroupChange(SimTime.Zero + until, group, IsDeletion: true);
        }
    }

    private void CheckTimeouts()
    {
        if (changes.Any(remaining => remaining.Count > 0))
        {
            _api.CheckTimeouts();
            _timeoutTimer.Set(10.Seconds);
        }
    }

    private void ScheduleNext(Queue<GroupChange> remaining, ProcessTimer timer)
    {
        if (remaining.TryPeek(out GroupChange? next))
        {
            timer.Set(next.At > World.Loop.Now ? next.At - World.Loop.Now : SimDuration.Zero);
        }
    }

    /// <summary>
    /// Reads the object and writes that instance, so a delayed write cannot affect a successor. A terminating
    /// object must be gone before it is created again.
    /// </summary>
    private void Apply(Queue<GroupChange> remaining, ProcessTimer timer)
    {
        (_, CustomObject group, bool isDeletion) = remaining.Peek();
        _api.Write(new ObjectWrite(WriteVerb.Read, group), read =>
        {
            ObjectWrite? write = read switch
            {
                { Object: { } found } when isDeletion => new(WriteVerb.Delete, found),
                { Object: CustomObject { IsLeaving: false } found } => new(
                    WriteVerb.Update,
                    found with
                    {
                        Members = group.Members,
                        Version = group.Version,
                    }
                ),
                { Status: WriteStatus.NotFound } when !isDeletion => new(WriteVerb.Create, group),
                _ => null,
            };
            if (write is null)
            {
                Finish(isDone: read.Status == WriteStatus.NotFound);
            }
            else
            {
                _api.Write(write, result => Finish(isDone: result.Status == WriteStatus.Done));
            }
        });

        void Finish(bool isDone)
        {
            if (!isDone)
            {
                timer.Set(RetryDelay);
                return;
            }

            remaining.Dequeue();
            ScheduleNext(remaining, timer);
        }
    }
}
