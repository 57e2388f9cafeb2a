using Simulation.Import.Model;
using Simulation.Import.Requests;

namespace Simulation.Import.Inference;

/// <summary>
/// Infers the order, parallelism and frequency of an endpoint's calls. Requests are grouped by the set of
/// dependencies that they call, so calls that occur together, or exclude each other, also do so in the model.
/// </summary>
internal sealed class StepInference(CallSites sites)
{
    private const int BranchesMax = 16;
    private const int RepeatMax = 1000;

    /// <summary>The number of later calls with which a call is compared, which keeps a wide fan-out cheap.</summary>
    private const int NeighboursMax = 32;

    /// <summary>Returns the steps for the calls of some requests.</summary>
    public List<Step> Infer(List<Call[]> samples) =>
        samples.TrueForAll(calls => calls.Length == 0)
            ? []
            : WithBranches(sites.SeparatePositions(new CacheMisses(sites).Group(samples)));

    private static Step Group(GroupKind kind, List<Step> steps) =>
        steps is [var only] ? only : new GroupStep(kind, steps);

    private static IEnumerable<int> TargetsOf(Call[] sample) => sample.Select(call => call.Target).Distinct();

    /// <summary>
    /// Returns whether calls overlap by over a quarter of the shorter one, which rounding rarely causes.
    /// </summary>
    private static bool Overlap(Call left, Call right) =>
        Math.Min(left.End, right.End) - Math.Max(left.Start, right.Start)
        > Math.Min(left.End - left.Start, right.End - right.Start) / 4;

    /// <summary>Returns the pairs of targets, in both orders, that overlap in most requests that call both.</summary>
    private static HashSet<(int, int)> FindOverlaps(List<Call[]> samples)
    {
        Dictionary<(int Low, int High), int> counts = [];
        HashSet<(int, int)> pairs = [];
        foreach (Call[] calls in samples)
        {
            pairs.Clear();
            for (int first = 0; first < calls.Length; first++)
            {
                int end = Math.Min(calls.Length, first + NeighboursMax);
                for (int second = first + 1; second < end && calls[second].Start < calls[first].End; second++)
                {
                    (int left, int right) = (calls[first].Target, calls[second].Target);
                    (int, int) pair = (Math.Min(left, right), Math.Max(left, right));
                    if (left != right && Overlap(calls[first], calls[second]) && pairs.Add(pair))
                    {
                        counts[pair] = counts.GetValueOrDefault(pair) + 1;
                    }
                }
            }
        }

        ILookup<int, int> users = samples
            .SelectMany((calls, index) => TargetsOf(calls).Select(target => (target, index)))
            .ToLookup(use => use.target, use => use.index);
        return
        [
            .. counts
                .Where(pair => pair.Value * 2 > users[pair.Key.Low].Intersect(users[pair.Key.High]).Count())
                .SelectMany(pair => new[] { pair.Key, (pair.Key.High, pair.Key.Low) }),
        ];
    }

    private List<Step> WithBranches(List<Call[]> samples)
    {
        List<List<List<int>>> stages = Arrange(samples);
        HashSet<int> varying =
        [
            .. samples
                .SelectMany(TargetsOf)
                .CountBy(target => target)
                .Where(pair => pair.Value < samples.Count)
                .Select(pair => pair.Key),
        ];
        if (varying.Count <= 1)
        {
            return StepsOf(stages, samples);
        }

        bool Varies(List<List<int>> stage) => stage.Exists(lane => lane.Exists(varying.Contains));
        (int first, int end) = (stages.FindIndex(Varies), stages.FindLastIndex(Varies) + 1);
        HashSet<int> inside = [.. stages[first..end].SelectMany(stage => stage.SelectMany(lane => lane))];
        List<List<Call[]>> patterns =
        [
            .. samples
                .Select(calls => Array.FindAll(calls, call => inside.Contains(call.Target)))
                .Where(calls => calls.Length > 0)
                .GroupBy(calls => string.Join(',', TargetsOf(calls).Order()), StringComparer.Ordinal)
                .Select(group => group.ToList())
                .OrderByDescending(group => group.Count),
        ];
        if (patterns.Count > BranchesMax)
        {
            // The calls of the rarest patterns are drawn independently within one branch.
            patterns =
            [
                .. patterns[..(BranchesMax - 1)],
                [.. patterns.Skip(BranchesMax - 1).SelectMany(group => group)],
            ];
        }

        List<Step> branches = patterns.ConvertAll<Step>(group =>
        {
            List<Step> steps = StepsOf(Arrange(group), group);
            Step branch = steps is [{ Probability: >= 1 } only]
                ? only
                : new GroupStep(GroupKind.Sequence, steps);
            return branch with { Probability = (double)group.Count / samples.Count };
        });
        return
        [
            .. StepsOf(stages[..first], samples),
            Group(GroupKind.OneOf, branches),
            .. StepsOf(stages[end..], samples),
        ];
    }

    /// <summary>
    /// Orders the targets into stages. A stage has parallel lanes, and a lane has consecutive targets.
    /// </summary>
    private List<List<List<int>>> Arrange(List<Call[]> samples)
    {
        HashSet<(int, int)> overlaps = FindOverlaps(samples);
        IEnumerable<int> order = samples
            .SelectMany(calls => calls.DistinctBy(call => call.Target))
            .GroupBy(call => call.Target, call => (double)call.Start)
            .OrderBy(starts => starts.Average())
            .ThenBy(starts => starts.Key)
            .Select(starts => starts.Key);
        List<List<List<int>>> stages = [];
        List<List<int>>? current = null;
        foreach (int target in order)
        {
            bool Overlaps(List<int> lane) => lane.Exists(other => overlaps.Contains((target, other)));
            if (sites[target].IsAsync)
            {
                stages.Add([
                    [target],
                ]);
            }
            else if (current?.Exists(Overlaps) != true)
            {
                stages.Add(
                    current = [
                        [target],
                    ]
                );
            }
            else if (current.Find(lane => !Overlaps(lane)) is { } lane)
            {
                lane.Add(target);
            }
            else
            {
                current.Add([target]);
            }
        }

        return stages;
    }

    private List<Step> StepsOf(List<List<List<int>>> stages, List<Call[]> samples) =>
        stages.ConvertAll(stage =>
            Group(
                GroupKind.Parallel,
                stage.ConvertAll(lane =>
                    Group(GroupKind.Sequence, lane.ConvertAll(target => StepOf(target, samples)))
                )
            )
        );

    private Step StepOf(int target, List<Call[]> samples)
    {
        List<Call[]> uses =
        [
            .. samples
                .Select(calls => Array.FindAll(calls, call => call.Target == target))
                .Where(calls => calls.Length > 0),
        ];
        List<(int Calls, int Peak)> repeated =
        [
            .. uses.Where(calls => calls.Length > 1)
                .Select(calls =>
                    (calls.Length, Samples.PeakOverlap(Array.ConvertAll(calls, call => call.Core)).Count)
                ),
        ];
        int concurrency =
            repeated.Count == 0 || sites[target].IsAsync ? 1
            : repeated.Count(use => use.Peak == use.Calls) >= repeated.Count * 0.9
                ? repeated.Max(use => use.Calls)
            : (int)new Samples(repeated.Select(use => (long)use.Peak)).Median;
        return BodyOf(sites[target], uses.SelectMany(calls => calls)) with
        {
            Probability = (double)uses.Count / samples.Count,
            Repeats =
            [
                .. uses.CountBy(calls => Math.Min(calls.Length, RepeatMax))
                    .Select(pair => (pair.Key, pair.Value))
                    .Order(),
            ],
            Concurrency = Math.Min(concurrency, RepeatMax),
        };
    }

    private Step BodyOf(Site site, IEnumerable<Call> calls)
    {
        if (site.Kind == SiteKind.Call)
        {
            return new CallStep(site.Dependency);
        }

        List<Call[]> inner = [.. calls.Select(call => call.Inner).Where(nested => nested.Length > 0)];
        if (site.Kind == SiteKind.Hold)
        {
            // A step's delay comes before its hold, so the own time needs a group inside the one that holds.
            GroupStep work = new(GroupKind.Sequence, Infer(inner))
            {
                OwnTime = new Samples(
                    calls.Select(call => sites.OwnTime(call.Inner, call.Start, call.End))
                ).Quantiles(),
            };
            return new GroupStep(GroupKind.Sequence, [work])
            {
                Hold = site.Dependency.HeldDuring is { } stated
                    ? new(site.Service, stated.Source, stated.Evidence)
                    : new(
                        site.Service,
                        Source.Inferred,
                        $"held {Numbers.Count(inner.Count, "time")} across calls"
                    ),
            };
        }

        int lookups = calls.Count();
        return new CallStep(site.Dependency)
        {
            OnMiss = Infer(inner),
            HitRatio = new(
                1 - ((double)inner.Count / lookups),
                Source.Inferred,
                $"{inner.Count} of {Numbers.Count(lookups, "lookup")} missed"
            ),
        };
    }
}
