using Simulation.Checkers.Sessions;
using Simulation.Checkers.Transactions;
using Simulation.Checkers.Transactions.Graphs;
using Simulation.Checkers.Transactions.Registers;
using Simulation.Histories;

namespace Simulation.Checkers.Sequential;

/// <summary>
/// A complete search for a sequentially consistent order of register operations. It treats each step as a
/// transaction, and each compare-and-set as one transaction with a read and a write. It then checks strong
/// session serializability.
/// </summary>
/// <remarks>
/// Sources: Lamport, IEEE ToC 1979; Papadimitriou, "The serializability of concurrent database updates", JACM
/// 1979, for the polygraph.
/// </remarks>
internal static class SequentialOrder
{
    private static readonly OrderModel Model = new(
        "strong-session-serializable",
        HasSnapshots: false,
        ExcludesWriters: false,
        AntiDependency.Ordered,
        EdgeKinds.Session
    );

    /// <summary>
    /// Checks a log and returns a minimized conflict, if any. The result is unknown if the budget runs out.
    /// </summary>
    /// <param name="log">The steps, with the write that each read observed.</param>
    /// <param name="budget">The remaining search steps. The method subtracts those that it uses.</param>
    public static SessionDecision Find(SessionLog log, ref long budget)
    {
        if (CountWritePairs(log) is var pairs && pairs > budget)
        {
            return SessionDecision.Unknown(
                $"{pairs} pairs of writes to the same key would have to be ordered, which exceeds the budget"
            );
        }

        int[] first = FirstSteps(log);
        if (first.Length > Pruning.MaxNodes)
        {
            return SessionDecision.Unknown(OrderCheck.TooLarge(first.Length, orderedPairs: 0).Reason);
        }

        History history = new("", [.. first.Select((step, index) => ToTransaction(log, step, index))]);
        RegisterFacts facts = new(TransactionLog.Of(history)!);
        int[] all = [.. Enumerable.Range(0, first.Length)];
        OrderResult finding = OrderCheck.Run(facts, Model, all, ref budget);
        return finding switch
        {
            OrderResult.Satisfiable => new SessionDecision(null, -1),
            OrderResult.Unsatisfiable found => new SessionDecision(Steps(found.Conflict), -1),
            _ => SessionDecision.Unknown(((OrderResult.Unknown)finding).Reason),
        };

        List<int> Steps(IReadOnlyList<int> suspects) =>
            [
                .. ConflictMinimizer
                    .Run(facts, Model, suspects, all)
                    .SelectMany(index =>
                        Enumerable.Range(first[index], StartsAtomicCas(log, first[index]) ? 2 : 1)
                    ),
            ];
    }

    private static long CountWritePairs(SessionLog log)
    {
        long[] writes = new long[log.KeyCount];
        for (int step = 0; step < log.Count; step++)
        {
            writes[log.Keys[step]] += log.IsWrite(step) ? 1 : 0;
        }

        return writes.Sum(count => count * (count - 1) / 2);
    }

    private static int[] FirstSteps(SessionLog log) =>
        [.. Enumerable.Range(0, log.Count).Where(step => !log.IsAtomicCasWrite(step))];

    private static bool StartsAtomicCas(SessionLog log, int step) =>
        step + 1 < log.Count && log.IsAtomicCasWrite(step + 1);

    private static Operation ToTransaction(SessionLog log, int step, int index) =>
        new()
        {
            Index = index,
            Process = log.Sessions[step],
            Function = Functions.Transaction,
            Argument = StartsAtomicCas(log, step)
                ? Value.Of(EncodeStep(log, step), EncodeStep(log, step + 1))
                : Value.Of([EncodeStep(log, step), .. CasOrderingSteps(log, step)]),
            Outcome = Outcome.Succeeded,
            InvokedOrder = index,
            CompletedOrder = log.IsIndeterminate(step) ? int.MaxValue : index,
        };

    /// <summary>
    /// Orders the read of a split compare-and-set before its write. The read also writes an auxiliary
    /// register, and the write reads it.
    /// </summary>
    private static IEnumerable<Value> CasOrderingSteps(SessionLog log, int step)
    {
        if (log.IsCasWrite(step))
        {
            yield return AuxiliaryStep(Functions.StepRead, step);
        }
        else if (step + 1 < log.Count && log.IsCasWrite(step + 1))
        {
            yield return AuxiliaryStep(Functions.StepWrite, step + 1);
        }
    }

    private static Value AuxiliaryStep(string function, int write) =>
        Value.Of(Value.Of(function), Value.Of($"half of {write}"), Value.Of(write));

    /// <summary>
    /// Encodes a step with a unique value for each write, so that each read identifies its writer.
    /// </summary>
    private static Value EncodeStep(SessionLog log, int step)
    {
        bool isWrite = log.IsWrite(step);
        int writer = isWrite ? step : log.SourceWrites[step];
        return Value.Of(
            Value.Of(isWrite ? Functions.StepWrite : Functions.StepRead),
            Value.Of(log.Keys[step]),
            writer == SessionLog.InitialWrite ? Value.Nil : Value.Of(writer)
        );
    }
}
