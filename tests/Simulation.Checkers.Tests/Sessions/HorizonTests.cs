using Simulation.Checkers.Causal;
using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Testing;

namespace Simulation.Checkers.Tests.Sessions;

/// <summary>Compares the searches around stale reads with complete ones, on logs too long for brute force.</summary>
public sealed class HorizonTests
{
    [ScaledTheory]
    [InlineData(nameof(Guarantee.MonotonicReads))]
    [InlineData(nameof(Guarantee.MonotonicWrites))]
    [InlineData(nameof(Guarantee.WritesFollowReads))]
    [InlineData(nameof(Guarantee.Pram))]
    [InlineData(nameof(Guarantee.CausalMemory))]
    public void Horizons_do_not_change_the_conflict_of_any_session(string name)
    {
        Guarantee guarantee = Enum.Parse<Guarantee>(name);
        HashSet<bool> verdicts = [];
        foreach (SessionLog log in RandomLogs())
        {
            ViewCheck complete = new(log, guarantee, null, new WorkBudget(log, long.MaxValue));
            ViewCheck bounded = new(log, guarantee, log.CandidateOrder, new WorkBudget(log, long.MaxValue));
            for (int session = 0; session < log.SessionCount; session++)
            {
                List<int>? expected = complete.FindConflict(session);
                Assert.Equal(expected, bounded.FindConflict(session));
                verdicts.Add(expected is null);
            }
        }

        Assert.Equal(2, verdicts.Count);
    }

    [ScaledTheory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(int.MaxValue)]
    public void Causal_convergence_agrees_with_the_transitive_closure(int lazyPasses)
    {
        HashSet<bool> verdicts = [];
        foreach (SessionLog log in RandomLogs())
        {
            SessionDecision decision = CausalConvergence.Decide(
                log,
                new WorkBudget(log, long.MaxValue),
                out _,
                lazyPasses
            );
            Assert.Equal(Converges(log), decision.Holds);
            verdicts.Add(decision.Holds);
        }

        Assert.Equal(2, verdicts.Count);
    }

    private static IEnumerable<SessionLog> RandomLogs()
    {
        Random random = new(1);
        foreach (int seed in TestScale.Seeds(3_000).Select(seed => seed - 1))
        {
            History history = new LaggingReplicas(
                random.Next(20, 128),
                random.Next(2, 10),
                random.Next(1, 8),
                random.Next(30)
            )
            {
                LastWriterWins = seed % 2 == 0,
                Roaming = seed % 3 * 0.05,
            }.Generate(seed);
            yield return SessionLogCandidates
                .Of(history.Operations, new Register(hasCas: false), FailedCas.DidNotHappen)!
                .LikeliestLog;
        }
    }

    /// <summary>Checks the definition on a log of at most 128 steps, each of which follows its causal past.</summary>
    private static bool Converges(SessionLog log)
    {
        int[] steps = [.. Enumerable.Range(0, log.Count)];
        var past = new UInt128[log.Count];
        UInt128 Through(int step) => step < 0 ? UInt128.Zero : past[step] | (UInt128.One << step);
        Array.ForEach(steps, step =>
            past[step] = Through(log.PreviousStep[step]) | Through(log.SourceWrites[step])
        );
        bool Precedes(int before, int after) => (past[after] & (UInt128.One << before)) != UInt128.Zero;
        List<(int Write, int Source)> conflicts =
        [
            .. from read in steps
            where !log.IsWrite(read)
            from write in steps.Where(log.IsWrite)
            where
                log.Keys[write] == log.Keys[read] && write != log.SourceWrites[read] && Precedes(write, read)
            select (write, log.SourceWrites[read]),
        ];
        if (conflicts.Exists(conflict => conflict.Source == SessionLog.InitialWrite))
        {
            return false;
        }

        conflicts.ForEach(conflict => past[conflict.Source] |= Through(conflict.Write));
        foreach (int middle in steps)
        {
            Array.ForEach(steps, step => past[step] |= Precedes(middle, step) ? past[middle] : UInt128.Zero);
        }

        return !Array.Exists(steps, step => Precedes(step, step));
    }
}
