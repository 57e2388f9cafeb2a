using Simulation.Checkers;
using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Measurement.Facts;

namespace Simulation.Scenarios.Running;

/// <summary>Decides from the final reads of a class which writes are lost, and whether it converged.</summary>
/// <param name="record">The workload, whose history has the final reads.</param>
/// <param name="mayRepeat">Whether a retry can make a write run twice.</param>
internal sealed class FinalJudge(WorkloadRecord record, FinalKey[] keys, bool mayRepeat)
{
    private const long SearchSteps = 1_000_000;

    private readonly FinalKey[] _keys = [.. keys.Where(key => key.Store is not null)];
    private readonly ILookup<string, Operation> _writes = record
        .Whole.Operations.Where(one => one is { OnlyReads: false, Outcome: not Outcome.Refused })
        .SelectMany(PerKey)
        .ToLookup(one => one.Key!, StringComparer.Ordinal);

    /// <summary>Returns the findings.</summary>
    /// <param name="hasCache">Whether clients may read from a cache, which can differ from the replicas.</param>
    public FinalState Judge(HistoryEvidence clientEvidence, bool hasCache)
    {
        (IEnumerable<int> Lost, bool AreAll)[] found = Array.ConvertAll(_keys, FindLosses);
        Operation[] lost =
        [
            .. found
                .SelectMany(one => one.Lost)
                .Distinct()
                .Order()
                .Select(index => record.Whole.Operations[index]),
        ];
        string? unanswered = Array.Find(_keys, key => !key.IsAnswered) is { } silent
            ? $"the final read of {silent.Name} from {record.Class} failed ({silent.Failure ?? "no replica served it"})"
            : null;
        string? doubt =
            Array.TrueForAll(found, one => one.AreAll) ? null
            : unanswered is not null ? $"More writes may have been lost, because {unanswered}."
            : lost.Length == 0 && HasOneOrder() ? null
            : _keys.Any(key => key.Function == KvFunction.ReadCounter)
                ? $"The final sum in {record.Class} cannot show which increments it has. "
                    + $"'history({record.History.Name}) is eventual' checks its bounds."
            : $"The final reads of {record.Class} cannot show a write that was lost and then overwritten. "
                + "A workload of kind set shows every loss.";
        Verdict? convergence = _keys.Select(FindViolation).FirstOrDefault(one => one is not null)
            ?? (
                unanswered is not null ? new Verdict.Undecided(unanswered)
                : hasCache || _keys.Length < keys.Length || _keys.Length == 0 ? null
                : new Verdict.Holds()
            );
        return new(
            [.. lost.Where(record.Asked)],
            doubt,
            convergence,
            clientEvidence,
            [.. _keys.Select(key => key.Store!.Name).Distinct(StringComparer.Ordinal)]
        );
    }

    /// <summary>Splits a transaction into its writes. An append counts as an addition to a set.</summary>
    private static IEnumerable<Operation> PerKey(Operation write) =>
        write.Function != Functions.Transaction
            ? [write]
            : write
                .Argument.AsList!.Where(step => step.Items[0].AsText != Functions.StepRead)
                .Select(step =>
                    write with
                    {
                        Function =
                            step.Items[0].AsText == Functions.StepAppend ? Functions.Add : Functions.Write,
                        Key = step.Items[1].AsText,
                        Argument = step.Items[2],
                    }
                );

    private static string Describe(FinalKey key, FinalRead read) =>
        $"{read.Node} returned {key.Name} = {ScriptCallText.Describe(read.Value)}";

    /// <summary>If one order explains all operations, each write has survived or was replaced by a later one.</summary>
    private bool HasOneOrder() =>
        Checkers.Judge.Check(
            record.Checked.InMemory(),
            _keys[0].Function is null ? "strict-serializable" : "linearizable",
            new JudgeOptions { ConfigurationsMax = SearchSteps, HasEvidence = false }
        ) is Verdict.Holds;

    /// <summary>A write is lost only if every replica has answered without it.</summary>
    private (IEnumerable<int> Lost, bool AreAll) FindLosses(FinalKey key)
    {
        List<Operation> writes = [.. _writes[key.Name]];
        if (key.Reads.Count == 0 || writes.Count == 0)
        {
            return ([], writes.Count == 0);
        }

        // Replicas that disagree on a counter may together have all of its increments.
        bool isCounter = key.Function == KvFunction.ReadCounter;
        (List<Operation> Lost, bool AreAll)[] found =
        [
            .. key
                .Reads.Select(read => read.Value)
                .Distinct()
                .Select(value =>
                    isCounter
                        ? FindCounterLosses(writes, value.AsNumber)
                        : FinalReads.FindLosses(writes, value)
                ),
        ];
        int[] lost =
        [
            .. found.Select(one => one.Lost.Select(write => write.Index)).Aggregate(Enumerable.Intersect),
        ];
        return lost.Length == 0 || (isCounter ? key.IsAgreed : key.IsAnswered)
            ? (lost, found.All(one => one.AreAll) && !(isCounter && mayRepeat))
            : ([], false);
    }

    /// <summary>A sum shows how many increments are missing, but not which. An extra one may hide a lost one.</summary>
    private static (List<Operation> Lost, bool AreAll) FindCounterLosses(List<Operation> adds, long sum) =>
        (
            [
                .. adds.Where(one => one.Outcome == Outcome.Succeeded)
                    .Skip((int)Math.Clamp(sum, 0, adds.Count)),
            ],
            sum == adds.Count
                || (sum < adds.Count && adds.TrueForAll(one => one.Outcome == Outcome.Succeeded))
        );

    private Verdict? FindViolation(FinalKey key)
    {
        if (key.Reads is not [var first, ..])
        {
            return null;
        }

        IReadOnlyList<Operation> all = record.Whole.Operations;
        if (key.Reads.Find(read => read.Value != first.Value) is { } other)
        {
            return new Verdict.Violated(
                "divergent-at-the-end",
                $"the replicas of {record.Class} never converge: {Describe(key, first)}, and {Describe(key, other)}",
                [all[first.Index], all[other.Index]]
            );
        }

        return WhyImpossible(key, first.Value) is { } reason
            ? new Verdict.Violated(
                "impossible-final-value",
                $"in its final read, {Describe(key, first)}, but {reason}",
                [all[first.Index]]
            )
            : null;
    }

    private string? WhyImpossible(FinalKey key, Value value)
    {
        Operation[] writes = [.. _writes[key.Name]];
        int acknowledged = writes.Count(one => one.Outcome == Outcome.Succeeded);
        if (key.Function == KvFunction.ReadCounter)
        {
            return value.AsNumber < acknowledged ? $"{acknowledged} increments were acknowledged"
                : value.AsNumber > writes.Length ? $"only {writes.Length} increments can have taken effect"
                : null;
        }

        if (value.AsList?.CountBy(one => one).FirstOrDefault(one => one.Value > 1) is { Value: > 1 } twice)
        {
            return $"{twice.Key} was added only once";
        }

        HashSet<Value> written = [.. writes.Select(one => FinalReads.ValueWrittenBy(one) ?? one.Argument)];
        return value is { IsNil: true } or { IsList: true, Items: [] }
            ? acknowledged > 0 && !written.Contains(Value.Nil)
                ? "writes to it were acknowledged"
                : null
            : (value.AsList ?? [value])
                .Except(written)
                .Select(one => $"no write of {one} can have taken effect")
                .FirstOrDefault();
    }
}
