using Simulation.Components.Sharding;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Faults;
using Simulation.Kernel.Time;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Summarizes the moves of a run and their effect on clients.</summary>
internal static class ReshardingMeasurer
{
    private const int SliceCount = 300;

    /// <summary>The size below which a move ends within 50 ms at the default rate.</summary>
    private const long NegligibleBytes = 1 << 20;

    /// <summary>Returns the moves so far, by component, without those that had nothing to change.</summary>
    public static IReadOnlyList<ReshardingOutcome> Measure(World world, SimTime runEnd) =>
        [
            .. MoveProgress
                .AllIn(world)
                .Where(move => move.Failure is not { Kind: ShortfallKind.NotApplied })
                .GroupBy(move => move.ComponentName, StringComparer.Ordinal)
                .Select(moves => new ReshardingOutcome(
                    moves.Key,
                    [.. moves.Select(move => ToOutcome(move, world.Loop.Now))],
                    Slice(moves, runEnd),
                    moves.First().RequestsBefore,
                    moves.All(move => move.Ended is not null)
                        ? RequestsSince(moves.MaxBy(move => move.Ended)!)
                        : []
                )
                {
                    RemainingBytes = moves.Sum(move => move.RemainingBytes),
                }),
        ];

    /// <summary>Adds the failures and losses of the workloads that reach each component.</summary>
    public static IReadOnlyList<ReshardingOutcome> WithClients(
        RunFacts facts,
        IReadOnlyList<WorkloadOutcome> workloads
    ) =>
        [
            .. from outcome in facts.Reshardings
            let users = workloads
                .Where(one => facts.ReachableFrom(one.Target).Contains(outcome.Component))
                .ToList()
            select outcome with
            {
                FailedRequests = users.Sum(one =>
                    one.History.Lend().Count(request => FailedDuring(request, outcome))
                ),
                LostWrites =
                    users.Exists(one => one.CanLoseWrites) && users.TrueForAll(one => one.AreAllLossesKnown)
                        ? users.Sum(one => one.LostWrites.Count)
                        : null,
            },
        ];

    /// <summary>Returns a note for each component whose moves were fast only because it was almost empty.</summary>
    public static IEnumerable<string> NotesOn(RunFacts facts) =>
        from outcome in facts.Reshardings
        where
            outcome.FirstUnfinished is null
            && outcome.Moves.Sum(move => move.CopiedBytes) is > 0 and < NegligibleBytes
        select $"Resharding {outcome.Component} copied less than 1 MiB. To move a realistic amount, "
            + "preload more keys or set 'storage.data'.";

    private static bool FailedDuring(Operation request, ReshardingOutcome outcome) =>
        !request.IsAnswered
        && outcome.Moves.Any(move => request.Invoked <= move.End && !(request.Completed < move.Requested));

    private static long[] RequestsSince(MoveProgress move) =>
        [
            .. move.CountRequests()
                .Select((count, shard) => count - move.RequestsAtEnd.ElementAtOrDefault(shard)),
        ];

    private static MoveOutcome ToOutcome(MoveProgress move, SimTime now)
    {
        (SimDuration total, SimDuration longest, SimDuration current) = (default, default, default);
        foreach ((MoveSample sample, SimTime until) in Periods(move, now))
        {
            bool isBlocked = sample.Phase == MovePhase.Blocked;
            total += isBlocked ? until - sample.Time : SimDuration.Zero;
            current = isBlocked ? current + (until - sample.Time) : SimDuration.Zero;
            longest = current > longest ? current : longest;
        }

        return new MoveOutcome(
            move.Change,
            move.Requested,
            move.Begun,
            move.Ended ?? now,
            move.FindShortfall()?.Reason,
            move.Samples is [.., var last] ? last.CopiedBytes : 0,
            total,
            longest
        )
        {
            Shard = move.Shard,
            IsRemoval = move.IsRemoval,
            PlannedWith = move.PlannedWith?.Change,
        };
    }

    private static ReshardingSlice[] Slice(IEnumerable<MoveProgress> moves, SimTime runEnd)
    {
        long width = Math.Max(1, runEnd.Nanoseconds / SliceCount);
        var slices = new ReshardingSlice[SliceCount];
        long[] addedBytes = new long[SliceCount];
        foreach (MoveProgress move in moves)
        {
            long copied = 0;
            foreach ((MoveSample sample, SimTime until) in Periods(move, runEnd))
            {
                long first = Math.Min(sample.Time.Nanoseconds / width, SliceCount - 1);
                addedBytes[first] += sample.CopiedBytes - copied;
                copied = sample.CopiedBytes;
                for (long index = first; index < SliceCount && index * width <= until.Nanoseconds; index++)
                {
                    ref ReshardingSlice slice = ref slices[index];
                    bool isShown =
                        slice.Phase is null || sample.Time.Nanoseconds <= (index * width) + (width / 2);
                    slice = slice with
                    {
                        Phase = isShown ? NameOf(sample.Phase) : slice.Phase,
                        WasBlocked = slice.WasBlocked || sample.Phase == MovePhase.Blocked,
                    };
                }
            }
        }

        long total = 0;
        return [.. slices.Select((slice, index) => slice with { CopiedBytes = total += addedBytes[index] })];
    }

    private static IEnumerable<(MoveSample Sample, SimTime Until)> Periods(MoveProgress move, SimTime now) =>
        move.Samples.Zip(move.Samples.Skip(1).Select(next => next.Time).Append(move.Ended ?? now));

    private static string NameOf(MovePhase phase) =>
        phase switch
        {
            MovePhase.Copy => ReshardingSlice.Copy,
            MovePhase.CatchUp => ReshardingSlice.CatchUp,
            MovePhase.Blocked => ReshardingSlice.Blocked,
            MovePhase.CleanUp => ReshardingSlice.CleanUp,
            _ => ReshardingSlice.Waiting,
        };
}
