using Simulation.Checkers.Convergence;
using Simulation.Checkers.Linearizability;
using Simulation.Checkers.Sequential;
using Simulation.Checkers.Sessions;
using Simulation.Checkers.Specials;
using Simulation.Checkers.Specifications;
using Simulation.Checkers.Staleness;
using Simulation.Checkers.Transactions;
using Simulation.Histories;

namespace Simulation.Checkers;

/// <summary>A black-box checker of histories.</summary>
/// <param name="Name">The checker's name, in kebab-case.</param>
/// <param name="Summary">What the checker verifies and how, in one sentence.</param>
/// <param name="Source">The publication that the checker is based on.</param>
/// <param name="Check">A pure function that returns one verdict per requested model, in the same
/// order.</param>
public sealed record CheckerKind(
    string Name,
    string Summary,
    string Source,
    Func<Inquiry, IReadOnlyList<Verdict>> Check
);

/// <summary>The input to a checker.</summary>
/// <param name="History">The operations that clients observed.</param>
/// <param name="Models">The names of one or more models, all of which use this checker.</param>
/// <param name="Options">The search budget and the semantics of the operations.</param>
public sealed record Inquiry(History History, IReadOnlyList<string> Models, JudgeOptions Options);

/// <summary>
/// The catalogue of checkers. They are listed and run in this order, with cheap checkers before those that
/// search.
/// </summary>
internal static class CheckerCatalog
{
    internal const string Transactions = "transactions";

    /// <summary>The checker for multi-key queries. Other checkers receive the history without them.</summary>
    internal const string FreshQueries = "fresh-queries";

    /// <summary>The built-in checkers, followed by the extensions in <see cref="BroughtJudges"/>.</summary>
    public static IReadOnlyList<CheckerKind> All =>
        BroughtJudges.Checkers.Count == 0 ? BuiltIn : [.. BuiltIn, .. BroughtJudges.Checkers];

    /// <summary>The built-in checkers.</summary>
    internal static IReadOnlyList<CheckerKind> BuiltIn { get; } =
    [
        new CheckerKind(
            "linearizability",
            "checks that each operation takes effect atomically between its invocation and completion",
            "Herlihy and Wing 1990; Gibbons and Korach 1997; Lowe 2017",
            inquiry => [CheckLinearizability(inquiry.History, inquiry.Options)]
        ),
        new CheckerKind(
            "sessions",
            "checks that each client has a view of the writes that satisfies the guarantee",
            "Terry et al. 1994; Ahamad et al. 1995; Bouajjani et al. 2017",
            SessionChecker.Check
        ),
        new CheckerKind(
            "sequential",
            "searches for a total order of all operations, or of all writes, that explains every read",
            "Lamport 1979; Gibbons and Korach 1997; Terry 2013",
            SequentialChecker.Check
        ),
        new CheckerKind(
            "bounded-staleness",
            "checks that reads are stale by at most a given number of versions and a given time",
            "Golab, Li and Shah 2011; Golab, Hurwitz and Li 2013",
            BoundedStalenessCheck.Check
        ),
        new CheckerKind(
            "eventual",
            "checks that the final reads of all clients agree after the last update",
            "Vogels 2009; Shapiro et al. 2011",
            EventualCheck.Check
        ),
        new CheckerKind(
            "bank",
            "checks that every read of all accounts has the same total and no negative balance",
            "Jepsen's bank checker",
            BankCheck.Check
        ),
        new CheckerKind(
            "causal-reverse",
            "checks that a read that observes a write also observes all writes that completed before "
                + "that write began",
            "Jepsen's causal-reverse checker",
            CausalReverseCheck.Check
        ),
        new CheckerKind(
            "counter-bounds",
            "checks that each read is between the sums of the acknowledged and attempted increments",
            "Jepsen's counter-bounds checker",
            CounterBoundsCheck.Check
        ),
        new CheckerKind(
            "growing-counters",
            "searches for an order of multi-counter reads in which no counter decreases",
            "Kingsbury and Alvaro 2020",
            GrowingCountersCheck.Check
        ),
        new CheckerKind(
            "long-fork",
            "checks that reads of a group of write-once keys observe the writes in a compatible order",
            "Jepsen's long-fork checker",
            LongForkCheck.Check
        ),
        new CheckerKind(
            "set-full",
            "tracks each set element from its add to the final reads",
            "Jepsen's set-full checker",
            SetFullCheck.Check
        ),
        new CheckerKind(
            "total-queue",
            "compares the enqueued values with the dequeued values",
            "Jepsen's total-queue checker",
            TotalQueueCheck.Check
        ),
        new CheckerKind(
            MessageModels.Log,
            "tracks each log record from send to poll, and checks that clients agree on the record "
                + "at each offset",
            "Jepsen's Kafka workload",
            LogCheck.Check
        ),
        new CheckerKind(
            "effects",
            "tracks each log record from send to processing, or to poll if the history does not "
                + "record processing",
            "Jepsen's Kafka workload; Kafka's documentation, Message Delivery Semantics",
            LogCheck.Check
        ),
        new CheckerKind(
            "saga-atomic",
            "checks that the steps of each saga agree with each other and with the result returned "
                + "to the client",
            "Garcia-Molina and Salem 1987",
            SagaAtomicCheck.Check
        ),
        new CheckerKind(
            MutualExclusionCheck.Name,
            "compares the periods from each grant of a lock to the start of its release, in true time",
            SpecialModels.LockSource,
            inquiry => [MutualExclusionCheck.Check(LockHistory.Of(inquiry.History))]
        ),
        new CheckerKind(
            FencingCheck.Name,
            "compares the order of the guarded writes with the order of their holders' grants",
            SpecialModels.LockSource,
            inquiry => [FencingCheck.Check(LockHistory.Of(inquiry.History))]
        ),
        new CheckerKind(
            "unique-ids",
            "checks that no id is issued twice",
            "Jepsen's unique-ids checker",
            UniqueIdsCheck.Check
        ),
        new CheckerKind(
            "write-skew",
            "searches for two transactions that each overwrote a value that the other read",
            "Jepsen's write-skew checker",
            WriteSkewCheck.Check
        ),
        new CheckerKind(
            FreshQueries,
            "checks that queries include every key that was definitely present and no value that was "
                + "definitely overwritten",
            "Lamport 1986 (regular registers)",
            FreshQueriesCheck.Check
        ),
        new CheckerKind(
            Transactions,
            "infers dependencies between transactions from their reads and writes, and searches for "
                + "forbidden cycles",
            "Adya 1999; Cerone, Bernardi and Gotsman 2015; Biswas and Enea 2019; Kingsbury and Alvaro 2020",
            TransactionChecker.Check
        ),
    ];

    /// <summary>Returns the checker with the given name, or null if there is none.</summary>
    public static CheckerKind? Find(string name) => All.FirstOrDefault(checker => checker.Name == name);

    private static Verdict CheckLinearizability(History history, JudgeOptions options)
    {
        if ((options.Specification ?? SpecificationCatalog.For(history)) is not { } specification)
        {
            string functions = string.Join(
                ", ",
                history
                    .Operations.Select(operation => operation.Function)
                    .Distinct(StringComparer.Ordinal)
                    .Order(StringComparer.Ordinal)
            );
            string[] applicable =
            [
                .. SpecialModels.Check(history, options).Select(found => found.Model.Name),
            ];
            string hint =
                applicable.Length == 0 ? "" : $"; try one of these models: {string.Join(", ", applicable)}";
            return new Verdict.Undecided($"no specification supports all of {functions}{hint}");
        }

        return LinearizabilityChecker.Check(
            history,
            specification,
            options.FailedCas ?? history.FailedCas,
            options.ConfigurationsMax
        );
    }
}
