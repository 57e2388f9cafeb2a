using Akka.Actor;
using Simulation.Components.Clusters.Objects;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Platform.Reconcilers;

namespace Simulation.Platform.Clusters;

/// <summary>
/// Applies the object edits of faults like an administrator, retrying until each one commits.
/// </summary>
internal sealed class ManualChanges(World world, IReadOnlyList<ProcessRef> servers, ObjectTable objects)
    : SimEvent
{
    private readonly Dictionary<ObjectKey, PendingEdit> _pendingEdits = [];

    /// <summary>Starts an edit, replacing any pending edit of the same object.</summary>
    public void Submit(ObjectKey key, Func<ClusterObject, ClusterObject> change) =>
        Fire(_pendingEdits[key] = new PendingEdit(key, change), null, 0);

    /// <summary>Completes a pending edit if the committed object reflects it.</summary>
    public void OnCommitted(CommittedChange change)
    {
        if (
            change.After is { } now
            && _pendingEdits.TryGetValue(now.Key, out PendingEdit? edit)
            && edit.Change(now) == now
        )
        {
            _pendingEdits.Remove(now.Key);
        }
    }

    /// <summary>
    /// Tries the next server. The write carries a revision, so a delayed one cannot undo later changes.
    /// </summary>
    public override void Fire(object? message, object? sender, long tag)
    {
        var edit = (PendingEdit)message!;
        if (
            !ReferenceEquals(_pendingEdits.GetValueOrDefault(edit.Key), edit)
            || objects.Find(edit.Key) is not { } known
        )
        {
            return;
        }

        ProcessRef[] running = [.. servers.Where(server => server.IsUp)];
        if (running.Length > 0)
        {
            running[tag % running.Length]
                .Tell(new ObjectWrite(WriteVerb.Update, edit.Change(known)), ActorRefs.NoSender);
        }

        world.Loop.After(1.Seconds, this, edit, tag: tag + 1);
    }

    private sealed record PendingEdit(ObjectKey Key, Func<ClusterObject, ClusterObject> Change);
}
