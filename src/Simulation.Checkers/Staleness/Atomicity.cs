using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Specifications;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Checkers.Staleness;

/// <summary>The k-atomicity and delta-atomicity of the worst key in a register history.</summary>
/// <param name="VersionsLeast">A lower bound on k, which is 1 for a linearizable history. Null if it cannot
/// be determined.</param>
/// <param name="VersionsMost">An upper bound on k. It equals the lower bound if the search finished.</param>
/// <param name="Age">Delta: the minimum time by which reads must start earlier to make the history
/// linearizable. Null if it cannot be determined. Measured in events if the history has no
/// timestamps.</param>
internal sealed record AtomicityResult(int? VersionsLeast, int? VersionsMost, SimDuration? Age);

/// <summary>
/// Measures the smallest k and delta for which a client history is k-atomic and delta-atomic.
/// </summary>
/// <remarks>Sources: Golab, Li and Shah, PODC 2011 (delta); Golab, Hurwitz and Li, ICDCS 2013 (k).</remarks>
internal static class Atomicity
{
    private static readonly Register ReadWriteRegister = new(hasCas: false);

    /// <summary>
    /// Measures a history. Takes near-linear time if values are unique and the bounds on k coincide.
    /// Otherwise it searches within the budget.
    /// </summary>
    public static AtomicityResult Measure(History history, JudgeOptions options)
    {
        if (!ReadWriteRegister.Understands(history))
        {
            return new AtomicityResult(null, null, null);
        }

        int? least = 1;
        int? most = 1;
        SimDuration? age = SimDuration.Zero;
        long budget = options.ConfigurationsMax;
        foreach (
            ObjectHistory one in KeyPartitioner.PartitionByKey(
                history.Operations,
                ReadWriteRegister,
                FailedCas.DidNotHappen
            )
        )
        {
            bool? isAtomic = LinearizabilityChecker.CheckObject(one, ref budget).IsLinearizable;
            if (isAtomic != true)
            {
                (int Least, int Most)? versions = VersionsOf(one, ref budget);
                least = versions is null ? null : Math.Max(versions.Value.Least, least ?? 0);
                most = versions is null || most is null ? null : Math.Max(versions.Value.Most, most.Value);
                SimDuration? own = isAtomic is null ? null : AgeOf(one, ref budget);
                age = own is null || age is null ? null : (own > age ? own : age);
            }
        }

        return new AtomicityResult(most is null ? null : least, most, age);
    }

    /// <summary>
    /// Checks that every read returns one of the last <paramref name="versions"/> versions.
    /// </summary>
    internal static Verdict CheckVersions(History history, int versions, long configurationsMax)
    {
        bool isWithinBound = true;
        foreach (
            ObjectHistory one in KeyPartitioner.PartitionByKey(
                history.Operations,
                ReadWriteRegister,
                FailedCas.DidNotHappen
            )
        )
        {
            isWithinBound &= KAtomicityBounds.Compute(one) is { } bounds && bounds.Most <= versions;
        }

        return isWithinBound
            ? new Verdict.Holds()
            : LinearizabilityChecker.Check(
                history,
                new BoundedRegister(versions),
                FailedCas.DidNotHappen,
                configurationsMax
            );
    }

    /// <summary>
    /// Checks that the history is linearizable if every read starts <paramref name="age"/> earlier.
    /// </summary>
    internal static Verdict CheckAge(History history, SimDuration age, long configurationsMax)
    {
        Verdict verdict = LinearizabilityChecker.Check(
            history with
            {
                Operations = ShiftedReads.Shift(history.Operations, age),
            },
            ReadWriteRegister,
            FailedCas.DidNotHappen,
            configurationsMax
        );
        return verdict is Verdict.Violated violated
            ? violated with
            {
                Operations =
                [
                    .. violated
                        .Operations.Select(one => history.Operations[one.Index])
                        .OrderBy(one => one.Index),
                ],
            }
            : verdict;
    }

    private static (int Least, int Most)? VersionsOf(ObjectHistory history, ref long budget)
    {
        if (KAtomicityBounds.Compute(history) is not { } bounds)
        {
            return null;
        }

        int least = Math.Max(bounds.Least, 2);
        while (least < bounds.Most)
        {
            ObjectHistory bounded = KeyPartitioner.Build(
                [.. history.Operations],
                new BoundedRegister(least),
                FailedCas.DidNotHappen
            );
            bool? answer = LinearizabilityChecker.CheckObject(bounded, ref budget).IsLinearizable;
            if (answer is null)
            {
                return (least, bounds.Most);
            }

            if (answer == true)
            {
                return (least, least);
            }

            least++;
        }

        return (least, least);
    }

    private static SimDuration? AgeOf(ObjectHistory history, ref long budget)
    {
        // A shift beyond the start of the history cannot help.
        SimTime first = history.Operations[0].Invoked;
        SimTime last = history.Operations.Max(operation => operation.Invoked);
        long low = 0;
        long high = (last - first).Nanoseconds + 1;
        if (IsAtomic(history, high, ref budget) != true)
        {
            return null;
        }

        while (low < high)
        {
            long middle = low + ((high - low) / 2);
            if (IsAtomic(history, middle, ref budget) is not { } isAtomic)
            {
                return null;
            }

            (low, high) = isAtomic ? (low, middle) : (middle + 1, high);
        }

        return new SimDuration(low);
    }

    private static bool? IsAtomic(ObjectHistory history, long shift, ref long budget)
    {
        ObjectHistory shifted = KeyPartitioner.Build(
            ShiftedReads.Shift(history.Operations, new SimDuration(shift)),
            ReadWriteRegister,
            FailedCas.DidNotHappen
        );
        return LinearizabilityChecker.CheckObject(shifted, ref budget).IsLinearizable;
    }
}
