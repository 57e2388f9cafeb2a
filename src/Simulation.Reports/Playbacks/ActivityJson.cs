using Simulation.Results.Running;
using static Simulation.Reports.Playbacks.CompactJson;
using static Simulation.Reports.Playbacks.PlaybackClock;

namespace Simulation.Reports.Playbacks;

/// <summary>Writes the traffic, the load on shards, the moves and the full resources of a playback.</summary>
internal sealed class ActivityJson(StageJson stage, PlaybackClock clock)
{
    /// <summary>The most shards of a component that the player draws as rows.</summary>
    private const int ShardsMax = 12;

    private const int StepsPerShardSample = 4;
    private const int FlowsMax = 240;
    private const int MovesMax = 40;

    /// <summary>The factor by which a message rate must change to be stored again.</summary>
    private const int MarkedChange = 3;

    public void AddTo(
        JsonMap playback,
        ActivityOutcome? activity,
        IEnumerable<ReshardingOutcome> reshardings
    ) =>
        playback
            .With("flows", FlowsOf(activity?.Flows ?? []))
            .With(
                "shards",
                from shard in activity?.Shards ?? []
                group shard by shard.Member into shards
                where shards.Count() is > 1 and <= ShardsMax
                from shard in shards
                select ToJson(shard)
            )
            .With(
                "resources",
                (activity?.FullResources ?? [])
                    .GroupBy(one => one with { Start = default, End = default })
                    .Select(ToJson)
            )
            .With("reshardings", reshardings.Select(ToJson));

    /// <summary>Returns the busiest flows, taking turns among the pairs of members so that each keeps some.</summary>
    private IEnumerable<object?> FlowsOf(IEnumerable<MessageFlow> flows) =>
        flows
            .GroupBy(flow =>
                flow.From.Member == flow.To.Member && flow.From.Node > flow.To.Node
                    ? (From: flow.To, To: flow.From)
                    : (flow.From, flow.To)
            )
            .Select(both => new MessageFlow(
                both.Key.From,
                both.Key.To,
                both.Select(one => one.Counts).Aggregate((one, other) => [.. one.Zip(other, Math.Max)])
            ))
            .GroupBy(flow => (flow.From.Member, flow.To.Member))
            .SelectMany(pair => pair.OrderByDescending(flow => flow.Counts.Sum(count => (long)count)).Index())
            .OrderBy(one => one.Index)
            .Take(FlowsMax)
            .Select(one =>
                Tuple(ToJson(one.Item.From), ToJson(one.Item.To), Changes(RatesOf(one.Item.Counts)))
            );

    private object?[] ToJson(FlowEnd end) =>
        [end.Member, stage.NumberOf(end.Node), end.IsWholeRegion ? 1 : 0];

    /// <summary>Returns the approximate messages per second in each step. Small changes are ignored.</summary>
    private long[] RatesOf(int[] counts)
    {
        int window = Math.Max(2, clock.StepsPerSecond);
        long[] rates = new long[clock.StepCount];
        (long sum, long sumAtLastMessage, long shown, int silentSteps) = (0, 0, 0, 0);
        for (int step = 0; step < rates.Length; step++)
        {
            sum += counts[step] - (step < window ? 0 : counts[step - window]);
            silentSteps = counts[step] == 0 ? silentSteps + 1 : 0;
            sumAtLastMessage = counts[step] == 0 ? sumAtLastMessage : sum;

            // A sparse flow has gaps by chance, so it takes a longer silence to end it.
            bool hasStopped = silentSteps >= (sumAtLastMessage > 8 ? window : 4 * window);
            bool hasChanged = Math.Max(sum, shown) > MarkedChange * (Math.Min(sum, shown) + 3);
            shown =
                hasStopped ? 0
                : shown == 0 || hasChanged ? sum
                : shown;
            rates[step] = (long)Math.Ceiling(shown / (window * clock.Step.TotalSeconds));
        }

        return rates;
    }

    private JsonMap ToJson(ShardActivity shard) =>
        new JsonMap()
            .With("member", shard.Member)
            .With("shard", shard.Shard)
            .With("step", StepsPerShardSample * clock.Step.TotalMilliseconds)
            .With("requests", shard.Requests.Chunk(StepsPerShardSample).Select(steps => (object?)steps.Sum()))
            .With("queue", shard.Queue.Chunk(StepsPerShardSample).Select(steps => (object?)steps[^1]));

    private JsonMap ToJson(IGrouping<FullResource, FullResource> periods) =>
        new JsonMap()
            .With("kind", periods.Key.Kind)
            .With("owner", periods.Key.Owner)
            .With("member", periods.Key.Member)
            .With("shard", periods.Key.Shard)
            .With("node", stage.NumberOf(periods.Key.Node))
            .With("full", periods.Select(one => Tuple(Milliseconds(one.Start), clock.EndOf(one.End))));

    private JsonMap ToJson(ReshardingOutcome resharding) =>
        new JsonMap()
            .With("component", resharding.Component)
            .With("step", clock.End.TotalSeconds * 1_000 / resharding.Slices.Count)
            .With("bytes", Changes([.. resharding.Slices.Select(slice => Round(slice.CopiedBytes, 3))]))
            .With("phases", Changes([.. resharding.Slices.Select(slice => slice.Phase ?? "")]))
            .With("blocked", Changes([.. resharding.Slices.Select(slice => slice.WasBlocked ? 1 : 0)]))
            .With(
                "moves",
                resharding.Moves.Where(move => move.Shard is not null).Take(MovesMax).Select(ToJson)
            );

    private JsonMap ToJson(MoveOutcome move) =>
        new JsonMap()
            .With("shard", move.Shard)
            .With("isRemoval", move.IsRemoval)
            .With("requested", Milliseconds(move.Requested))
            .With("begun", clock.EndOf(move.Begun))
            .With("end", clock.EndOf(move.End))
            .With("isFinished", move.Shortfall is null);
}
