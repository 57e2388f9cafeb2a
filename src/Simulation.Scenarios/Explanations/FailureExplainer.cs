using Simulation.Components.Scripts;
using Simulation.Components.Stores;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Explanations;

/// <summary>
/// Explains a failed check. It follows the keys that the failing request used to the requests that wrote them, chooses
/// the anomaly on those keys that is closest to the failure, and adds the other anomalies of the same requests.
/// </summary>
internal sealed class FailureExplainer(StepLog log, WriteEvidence evidence, ScriptStep failure)
{
    /// <summary>The maximum number of steps that are kept of the requests involved.</summary>
    private const int StepsMax = 5_000;

    private const int SourcesMax = 2;
    private const int AnomaliesMax = 3;

    /// <summary>The number of steps that are analysed together. Consecutive windows overlap by half.</summary>
    private const int WindowLength = 20_000;

    public ScriptExplanation Explain(ScriptText script)
    {
        ScriptStep[] own = FindOwnSteps();
        HashSet<StepKey> keys = KeysOf(own);
        ScriptStep[] sources = FindSources(own, keys);
        HashSet<long> direct = [.. own.Concat(sources).Select(step => step.Order)];
        (bool, bool, bool, long) RankOf(StepAnomaly anomaly)
        {
            // Of a request's own anomalies the latest matters. Of the others, the first starts the damage.
            bool isDirect = anomaly.Steps.Any(step => direct.Contains(step.Order));
            bool isOwnTurn = anomaly.Turn.Request == failure.Request;
            return (
                anomaly.IsOftenHarmless && !isOwnTurn,
                !isDirect,
                anomaly.IsOftenHarmless,
                isDirect && failure.Request != ScriptPlan.Verify ? -anomaly.Turn.Order : anomaly.Turn.Order
            );
        }

        // Keys expire all the time, which matters only to the requests that found them gone.
        HashSet<string> involved = [failure.Request, .. sources.Select(step => step.Request)];
        bool CanExplain(StepAnomaly one) =>
            one.Keys.Any(keys.Contains)
            // Readers often race to fill a cache, which explains nothing that failed before the second fill.
            && (
                one is not { Pattern: AnomalyPattern.SameVersion, IsOftenHarmless: true }
                || one.Steps.All(step => step.Start <= failure.End)
            )
            && (
                one is not { Pattern: AnomalyPattern.Expired, IsOftenHarmless: true }
                || involved.Contains(one.Turn.Request)
            );
        StepAnomaly? main = FindAnomalies([.. own, .. StepsOfOthers(sources)])
            .Where(CanExplain)
            .MinBy(one => (RankOf(one), one.Pattern));
        if (main is not { IsOftenHarmless: false })
        {
            ScriptStep? read = own.LastOrDefault(step => step.Kind == StepKind.Read);
            main = new Phantoms(log, evidence, failure).Find(own, keys)
                ?? (read is null ? null : new StrandedWrites(log, evidence).Find(read))
                ?? main;
        }

        ScriptStep[] others = StepsOfOthers(main?.Steps ?? sources);
        StepAnomaly[] anomalies = main is null ? [] : [main, .. FindRelated(main, [.. own, .. others])];
        return new ScriptExplanation(
            script.File,
            [.. anomalies.Select(one => one.Describe())],
            new StepSelection(script, failure, anomalies).Select(own, sources, others)
        );
    }

    /// <summary>Returns the failing request's steps before the failure. For verify, those are its last reads.</summary>
    private ScriptStep[] FindOwnSteps()
    {
        IEnumerable<ScriptStep> own = log.Where(step => step.Request == failure.Request);
        own =
            failure.Request == ScriptPlan.Verify
                ? FindLastReads(own)
                : own.Where(step => step.Order < failure.Order);
        return [.. own.TakeLast(StepsMax).OrderBy(step => step.Order)];
    }

    /// <summary>Returns the steps that ended between an earlier check and the failure.</summary>
    private IEnumerable<ScriptStep> FindLastReads(IEnumerable<ScriptStep> own)
    {
        ScriptStep[] ended = [.. own.TakeWhile(step => step.Order != failure.Order).TakeLast(StepsMax)];
        int lastRead = Array.FindLastIndex(ended, step => step.Kind is StepKind.Read or StepKind.Scan);
        ScriptStep[] last = ended[
            (Array.FindLastIndex(ended[..(lastRead + 1)], step => step.Kind == StepKind.Check) + 1)..
        ];
        if (failure.Kind == StepKind.Count)
        {
            // A loop that counts what is wrong has no check between its rounds.
            return last.Reverse().DistinctBy(step => step.Site);
        }

        // A loop over the results of a Promise.all has one check for each read, in the same order.
        ScriptStep[] reads = [.. last.Where(step => step.Kind == StepKind.Read).OrderBy(step => step.Order)];
        ScriptStep[] checks =
        [
            .. own.Where(step => step.Site == failure.Site && step.Start == failure.Start).Take(StepsMax),
        ];
        return reads.Length > 1 && reads.Length == checks.Length
            ? reads.Where((_, index) => checks[index].Order == failure.Order)
            : last;
    }

    /// <summary>Returns the writes of other requests that the last reads saw, and the counts of the same ids.</summary>
    private ScriptStep[] FindSources(ScriptStep[] own, HashSet<StepKey> keys)
    {
        HashSet<int> read =
        [
            .. own.Select(step => step.ReadFrom).OfType<int>().Select(evidence.AttemptOf).OfType<int>(),
        ];
        Dictionary<StepKey, ScriptStep> lastUses = own.Append(failure)
            .Where(step => step.HasKey)
            .GroupBy(step => step.Key)
            .ToDictionary(same => same.Key, same => same.Last());
        Dictionary<StepKey, ScriptStep> sources = [];
        foreach (
            ScriptStep step in log.Where(step => keys.Contains(step.Key) && step.Request != failure.Request)
        )
        {
            ScriptStep use = lastUses[step.Key];
            if (
                step.Attempts.Any(read.Contains)
                || (
                    use is { ReadFrom: null, Kind: not StepKind.Publish }
                    && step.Start <= use.Start
                    && evidence.TookEffect(step)
                )
            )
            {
                sources[step.Key] = step;
            }
        }

        return [.. sources.Values.OrderBy(step => lastUses[step.Key].Order).TakeLast(SourcesMax)];
    }

    /// <summary>Returns the other anomalies of the requests in an anomaly, which may be its causes.</summary>
    private IEnumerable<StepAnomaly> FindRelated(StepAnomaly main, ScriptStep[] steps)
    {
        HashSet<string> requests = [.. main.Steps.Select(step => step.Request)];
        int Shared(StepAnomaly one) =>
            one.Steps.Count(step => main.Steps.Any(other => other.Order == step.Order));
        bool IsRelated(StepAnomaly one) =>
            one.Pattern == AnomalyPattern.Expired && !one.IsOftenHarmless
                ? requests.Contains(one.Steps[0].Request)
                : one.Steps.All(step => requests.Contains(step.Request));
        return FindAnomalies(steps)
            .Where(one => one.Pattern != main.Pattern && IsRelated(one))
            // A replica's method is often an endless loop, whose rounds are not meant to be atomic together.
            .Where(one => one is not { Pattern: AnomalyPattern.Skew, Turn.Owner.Replica: not null })
            .Take(StepsMax)
            .GroupBy(one => one.Pattern, (_, same) => same.MaxBy(Shared)!)
            .OrderBy(one => one.Pattern)
            .Take(AnomaliesMax - 1);
    }

    /// <summary>Returns the anomalies before the failure on the keys of some steps.</summary>
    private IEnumerable<StepAnomaly> FindAnomalies(ScriptStep[] steps)
    {
        HashSet<StepKey> keys = KeysOf(steps);
        IEnumerable<ScriptStep> relevant = log.Where(step =>
            step.HasKey
                ? keys.Contains(step.Key) || step.Status != KvStatus.Done
                : step.Kind is not (StepKind.Check or StepKind.Count)
        );
        return from window in Windows(relevant)
            let order = new OrderAnomalies(window.History)
            let executions = new ExecutionAnomalies(window.History)
            from step in window.Judged
            where !step.HasKey || keys.Contains(step.Key)
            from anomaly in order.At(step).Concat(executions.At(step)).OfType<StepAnomaly>()
            where anomaly.Turn.Order <= failure.Order
            // A caller cannot have acted on a timeout that came after the failure.
            where
                anomaly is not { Pattern: AnomalyPattern.UnknownOutcome, Turn.Kind: StepKind.Endpoint }
                || anomaly.Turn.End <= failure.Start
            select anomaly;
    }

    /// <summary>Splits steps into windows, so that each step is judged once, among its neighbours.</summary>
    private IEnumerable<(VersionHistory History, ScriptStep[] Judged)> Windows(IEnumerable<ScriptStep> steps)
    {
        const int OldWritesMax = 4;
        List<ScriptStep> window = [];
        ScriptStep[] oldWrites = [];
        (int start, int half) = (0, WindowLength / 2);
        foreach (ScriptStep step in steps)
        {
            window.Add(step);
            if (window.Count == WindowLength)
            {
                yield return (
                    new([.. oldWrites, .. window], evidence),
                    [.. window[start..(half + (half / 2))]]
                );
                oldWrites =
                [
                    .. oldWrites
                        .Concat(window[..half].Where(one => one.IsEffect && evidence.TookEffect(one)))
                        .GroupBy(one => one.Key)
                        .SelectMany(same => same.TakeLast(OldWritesMax)),
                ];
                window.RemoveRange(0, half);
                start = half / 2;
            }
        }

        yield return (new([.. oldWrites, .. window], evidence), [.. window[start..]]);
    }

    /// <summary>Returns all steps of some steps' requests, except for the failing request and setup.</summary>
    private ScriptStep[] StepsOfOthers(IEnumerable<ScriptStep> steps)
    {
        HashSet<string> requests =
        [
            .. steps
                .Select(step => step.Request)
                .Where(name => name != failure.Request && name != ScriptPlan.Setup),
        ];
        return requests.Count == 0
            ? []
            :
            [
                .. log.Where(step => requests.Contains(step.Request) && step.Order < failure.Order)
                    .TakeLast(StepsMax),
            ];
    }

    private HashSet<StepKey> KeysOf(IEnumerable<ScriptStep> steps) =>
        [.. steps.Append(failure).Where(step => step.HasKey).Select(step => step.Key)];
}
