using Simulation.Checkers.Specifications;
using Simulation.Histories;

namespace Simulation.Checkers.Convergence;

/// <summary>
/// Determines whether indeterminate updates that took effect late can explain differing final reads.
/// </summary>
internal static class LateUpdates
{
    /// <summary>
    /// The search limit for state-dependent updates. Above it, the difference is assumed to be explained.
    /// </summary>
    private const int MaxUpdates = 10;

    /// <summary>
    /// Returns whether every read's result is reachable from one common state by applying some of the
    /// updates, each at most once. If so, the replicas may have converged on that state.
    /// </summary>
    /// <param name="specification">The object's sequential specification.</param>
    /// <param name="reads">The last read of each client.</param>
    /// <param name="updates">The indeterminate updates to the same object.</param>
    public static bool CanExplain(
        Specification specification,
        OperationEffect[] reads,
        OperationEffect[] updates
    )
    {
        if (updates.Length == 0)
        {
            return false;
        }

        // If no client read the common state, every read must be reachable from a blind write.
        return reads
                .Select(read => read.Effect.Expected)
                .Distinct()
                .Any(start => Array.TrueForAll(reads, read => CanReach(specification, start, read, updates)))
            || Array.TrueForAll(reads, read =>
                updates
                    .Where(update => IsBefore(update, read) && update.Effect.Kind == EffectKind.Writes)
                    .Any(update => CanReach(specification, update.Effect.Written, read, updates, update))
            );
    }

    private static bool IsBefore(OperationEffect update, OperationEffect read) =>
        update.Operation.InvokedOrder < read.Operation.CompletedOrder;

    private static bool CanReach(
        Specification specification,
        Value start,
        OperationEffect read,
        OperationEffect[] updates,
        OperationEffect? without = null
    )
    {
        Effect[] late =
        [
            .. updates
                .Where(update => IsBefore(update, read) && update != without)
                .Select(update => update.Effect),
        ];
        Value found = read.Effect.Expected;
        bool isDirect =
            start == found
            || Array.Exists(late, effect => effect.Kind == EffectKind.Writes && effect.Written == found);
        bool isPlain = Array.TrueForAll(late, effect =>
            effect.Kind is EffectKind.Writes or EffectKind.Replaces
        );
        return isDirect
            || (!isPlain && late.Length > MaxUpdates)
            || CanReach(specification, start, found, late);
    }

    private static bool CanReach(Specification specification, Value start, Value found, Effect[] late)
    {
        HashSet<(Value State, int Done)> seen = [(start, 0)];
        Queue<(Value State, int Done)> queue = new(seen);
        while (queue.TryDequeue(out (Value State, int Done) current))
        {
            if (current.State == found)
            {
                return true;
            }

            for (int i = 0; i < late.Length; i++)
            {
                // Only computed updates, such as increments, have a different result if applied twice.
                int done = late[i].Kind == EffectKind.Computes ? 1 << i : 0;
                (bool isLegal, Value next) = specification.Step(current.State, late[i]);
                if (isLegal && (current.Done & done) == 0 && seen.Add((next, current.Done | done)))
                {
                    queue.Enqueue((next, current.Done | done));
                }
            }
        }

        return false;
    }
}
