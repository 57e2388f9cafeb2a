using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.Search;

/// <summary>
/// Identifies a failure for deduplication. It consists of the failed assertion, the anomalies, the components,
/// and the classes of the faults that were active.
/// </summary>
/// <param name="Claim">The first failed expectation as written, or <c>model: anomaly</c> without one.</param>
/// <param name="Anomalies">Names of the anomalies found, sorted, each once.</param>
/// <param name="Components">Names of the components whose histories show them, sorted, each once.</param>
/// <param name="FaultClasses">
/// The sorted, distinct classes of the faults that had an effect and were active during the anomaly's
/// operations. Covers the whole run if the time of the failure is unknown. For lost writes, these are the classes
/// of the faults that destroyed the most of them.
/// </param>
internal sealed record FailureSignature(
    string Claim,
    string Anomalies,
    string Components,
    string FaultClasses
)
{
    /// <summary>
    /// Describes the faults of the run that a component is not designed to survive, and under which the real product
    /// can fail too. It is empty if there were none.
    /// </summary>
    public string ExceededLimits { get; init; } = "";

    /// <summary>The signature of a run; null when nothing failed. Warnings do not count.</summary>
    public static FailureSignature? Of(RunResult result)
    {
        List<ModelOutcome> models = FailedModels(result);
        ExpectationOutcome? expectation = FailedExpectation(result);
        if (expectation is null && models.Count == 0)
        {
            return null;
        }

        IEnumerable<FaultOutcome> faults = expectation?.LossCauses is { } causes
            ? result.Faults.Where(fault => causes.Contains(fault.Id, StringComparer.Ordinal))
            : FaultsActiveAtFailure(result);
        return new FailureSignature(
            expectation?.That ?? $"{models[0].Model}: {models[0].Anomaly}",
            JoinSorted(models.Select(model => model.Anomaly)),
            JoinSorted(models.Select(model => TargetOf(result, model))),
            JoinSorted(faults.Select(fault => fault.Class))
        )
        {
            ExceededLimits = JoinSorted(
                result.Faults.SelectMany(fault => fault.ExceededLimits).Select(Describe)
            ),
        };
    }

    /// <summary>
    /// Returns the time of a run's first failure, which is the end of the anomaly's last operation or the time
    /// that the expectation reports. Null if nothing failed or the time is unknown.
    /// </summary>
    public static SimTime? MomentOf(RunResult result) => FailureInterval(result, _ => true)?.To;

    /// <summary>Returns the explanation of a run's first failure, or an empty string if nothing failed.</summary>
    public static string BecauseOf(RunResult result) =>
        result
            .Expectations.Where(one => one is { Judgement: Judgement.Failed, IsWarning: false })
            .Select(one => one.Because)
            .Concat(FailedModels(result).Select(one => one.Because))
            .FirstOrDefault("");

    /// <summary>
    /// Returns whether another failure violates the same assertion with no additional anomalies, ignoring
    /// faults, unless only the other run exceeds a limit of the design. Shrinking must preserve this.
    /// </summary>
    public bool BreaksTheSame(FailureSignature? other) =>
        other is not null
        && other.Claim == Claim
        && (other.ExceededLimits.Length == 0 || ExceededLimits.Length > 0)
        && SplitNames(other.Anomalies).All(SplitNames(Anomalies).Contains)
        && (other.Anomalies.Length > 0 || Anomalies.Length == 0);

    /// <inheritdoc/>
    public override string ToString() =>
        string.Join(
            "; ",
            new[] { Claim, Anomalies, Components, FaultClasses, ExceededLimits }.Where(part =>
                part.Length > 0
            )
        );

    /// <summary>Returns the parts that the failures of one bug share, given the run that has this signature.</summary>
    internal string GroupIn(RunResult result)
    {
        string claim = FailedExpectation(result)?.That ?? FailedModels(result)[0].Model;
        return (this with { Claim = claim, Anomalies = "", FaultClasses = "" }).ToString();
    }

    private static ExpectationOutcome? FailedExpectation(RunResult result) =>
        result.Expectations.FirstOrDefault(one => one is { Judgement: Judgement.Failed, IsWarning: false });

    private static string Describe(ExceededLimit exceeded) =>
        exceeded.Limit == DesignLimit.ClockError
            ? $"{exceeded.Component} had a larger clock error than it tolerates by design"
            : $"{exceeded.Component} lost power on {(exceeded.Limit == DesignLimit.PowerOfAllNodes ? "all" : "some")} "
                + "nodes and by design acknowledges before fsync";

    private static IEnumerable<FaultOutcome> FaultsActiveAtFailure(RunResult result)
    {
        IEnumerable<FaultOutcome> effective = result.Faults.Where(fault => !fault.TouchedNothing);

        // Every fault can contribute failed requests, so the first one does not narrow down the cause.
        return FailureInterval(result, expectation => !expectation.IsAtFirstOfMany) is var (from, to)
            ? effective.Where(fault => fault.IsInForce(from, to))
            : effective;
    }

    private static (SimTime From, SimTime To)? FailureInterval(
        RunResult result,
        Func<ExpectationOutcome, bool> isIncluded
    )
    {
        List<Operation> shown = [.. FailedModels(result).Take(1).SelectMany(model => model.Operations)];
        if (shown.Count > 0)
        {
            return (
                shown.Min(operation => operation.Invoked),
                shown.Max(operation => operation.Completed ?? operation.Invoked)
            );
        }

        SimTime? reportedAt = result
            .Expectations.Where(one =>
                one is { Judgement: Judgement.Failed, IsWarning: false } && isIncluded(one)
            )
            .Select(one => one.At)
            .FirstOrDefault(at => at is not null);
        return reportedAt is { } at ? (at, at) : null;
    }

    private static List<ModelOutcome> FailedModels(RunResult result) =>
        [.. result.Models.Where(model => model is { Judgement: Judgement.Failed, IsWarning: false })];

    private static string TargetOf(RunResult result, ModelOutcome model) =>
        result.Workloads.FirstOrDefault(workload => workload.Name == model.Workload)?.Target ?? "";

    private static string[] SplitNames(string joined) =>
        joined.Split(", ", StringSplitOptions.RemoveEmptyEntries);

    private static string JoinSorted(IEnumerable<string> names) =>
        string.Join(
            ", ",
            names
                .Where(name => name.Length > 0)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal)
        );
}
