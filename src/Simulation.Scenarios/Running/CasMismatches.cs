using Simulation.Checkers;
using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>Treats a compare-and-set that returned false as a read of another value.</summary>
internal static class CasMismatches
{
    /// <summary>The search is limited, because each write with an unknown outcome may explain a mismatch.</summary>
    private const long StepsPerOperation = 20;

    private const long StepsMin = 50_000;

    /// <summary>
    /// Checks the models that held again, with the mismatches. A product may decide a mismatch on another path than
    /// its reads, which only linearizability forbids. A class answers both itself.
    /// </summary>
    /// <returns>The verdicts of the second search, for those models only.</returns>
    public static IReadOnlyList<ModelVerdict> Recheck(
        WorkloadRecord record,
        History history,
        IReadOnlyList<ModelVerdict> verdicts,
        JudgeOptions options
    )
    {
        ConsistencyModel[] held =
        [
            .. from found in verdicts
            where
                found is { Verdict: Verdict.Holds, Model.Scope: ModelScope.Operations }
                && (
                    found.Model.Name == "linearizable"
                    || (record.Class is not null && !ModelChecker.IsEventual(found.Model.Name))
                )
            select found.Model,
        ];
        if (held is [] || !history.Has(Functions.Cas) || !history.Lend().Any(IsObservation))
        {
            return [];
        }

        History observed = history with { Operations = [.. history.Operations.Select(WithoutOtherRefusal)] };
        return Checkers.Judge.CheckAll(
            observed,
            held,
            options with
            {
                FailedCas = FailedCas.ObservedDifference,
                ConfigurationsMax = Math.Min(
                    options.ConfigurationsMax,
                    StepsMin + (StepsPerOperation * observed.Operations.Count)
                ),
            }
        );
    }

    /// <summary>Returns a warning for each workload whose second search ran out of steps.</summary>
    public static IEnumerable<string> NotesOn(IEnumerable<ModelOutcome> models) =>
        from model in models
            .Where(one => one.HasUncheckedMismatches)
            .DistinctBy(one => one.Workload, StringComparer.Ordinal)
        select $"The search for a cas of {model.Workload} that wrongly returned false did not finish. "
            + "To check those results too, use more keys or shorter faults.";

    /// <summary>A history records a preloaded value or a tombstone as absent, unlike some stores.</summary>
    private static bool IsObservation(Operation operation) =>
        operation
            is {
                Function: Functions.Cas,
                Outcome: Outcome.Refused,
                Error: Functions.CasMismatch,
                Argument.AsList: [{ IsAbsent: false }, _]
            };

    /// <summary>Turns a compare-and-set that was refused for another reason into a refused read.</summary>
    private static Operation WithoutOtherRefusal(Operation operation) =>
        operation is { Function: Functions.Cas, Outcome: Outcome.Refused } && !IsObservation(operation)
            ? operation with
            {
                Function = Functions.Read,
                Argument = Value.Nil,
            }
            : operation;
}
