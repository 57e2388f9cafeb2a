using Simulation.Checkers.Staleness;
using Simulation.Components.Waits;
using Simulation.Histories;
using Simulation.Measurement.Facts;
using Simulation.Measurement.Recovery;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Scenarios.WrongData;

/// <summary>
/// Explains a workload's lost writes, stale reads and failed checks after the run. It traces an evenly spaced sample
/// through the ground truth, and gives one example of each mechanism. Without wrong data, it reads nothing.
/// </summary>
/// <param name="responders">The processes that answered the workload's requests.</param>
/// <param name="placeOf">Returns the component and the node of a process, given its index.</param>
internal sealed class WrongDataFinder(
    RunFacts facts,
    RunResult run,
    WorkloadRecord record,
    Responders responders,
    Func<int, (string? Component, int Node)> placeOf
)
{
    private const int SampleMax = 200;
    private const int MechanismsMax = 3;

    private readonly WorkloadOutcome _workload = run.Workloads.First(one => one.Name == record.History.Name);

    private StoreEvidence[] Stores =>
        field ??= [.. record.Stores.Select(store => new StoreEvidence(facts, record, store))];

    /// <summary>The stores that the workload reads. There are several only behind a key router.</summary>
    private IEnumerable<StoreEvidence> ReadStores =>
        Stores.Where(one => record.Truth?.Includes(one.Store.Truth) == true);

    private HashSet<int> Lost =>
        field ??= [
            .. run
                .Workloads.Where(one => one.Data == _workload.Data)
                .SelectMany(one => one.LostWrites)
                .Select(write => write.Index),
        ];

    public WrongDataOutcome[] Find() =>
        [
            .. _workload.LostWrites.Count == 0 ? [] : LostWrites(),
            .. record.StaleReads.Count == 0 ? [] : StaleReads(),
            .. run
                .Models.Where(one => one.Workload == _workload.Name && one.Judgement == Judgement.Failed)
                .DistinctBy(one => one.Anomaly, StringComparer.Ordinal)
                .Take(MechanismsMax)
                .Select(FailedCheck),
        ];

    private static T[] Sample<T>(IReadOnlyList<T> all)
    {
        int count = Math.Min(all.Count, SampleMax);
        return
        [
            .. Enumerable
                .Range(0, count)
                .Select(index => all[(int)((all.Count - 1L) * index / Math.Max(1, count - 1))]),
        ];
    }

    private static string Period(IEnumerable<OperationTrace> traces)
    {
        double[] times =
        [
            .. traces.Select(one => Math.Round(one.Operation.Invoked.TotalSeconds, 1)).Distinct().Order(),
        ];
        return times.Length == 1 ? $"at {times[0]}s" : $"from {times[0]}s to {times[^1]}s";
    }

    private bool IsKept(int write) => !Lost.Contains(write);

    private Dictionary<int, (string? Component, int Node)> RespondersOf(IEnumerable<Operation> operations) =>
        responders
            .Find(operations.Select(one => one.Index).ToHashSet())
            .ToDictionary(one => one.Key, one => placeOf(one.Value));

    private IEnumerable<WrongDataOutcome> LostWrites() =>
        from losses in LossAttribution.ByStore(record, _workload.LostWrites)
        from store in Stores
        where store.Store.Name == losses.Key.Name
        from same in losses
            .DistinctBy(write => write.Index)
            .GroupBy(write => _workload.KindOf(write) == LossKind.Overwritten)
        from outcome in LostWrites(store, [.. same], same.Key)
        select outcome;

    private IEnumerable<WrongDataOutcome> LostWrites(
        StoreEvidence store,
        Operation[] lost,
        bool isOverwritten
    )
    {
        Operation[] sample = Sample(lost);
        LostWriteTracer tracer = new(store, sample, IsKept);
        Dictionary<int, (string? Component, int Node)> places = RespondersOf(sample);
        string name = store.Store.Name;
        int? ResponderOf(Operation write) =>
            places.GetValueOrDefault(write.Index) is var place && place.Component == name ? place.Node : null;
        string verb =
            isOverwritten ? "overwritten"
            : _workload.Overwritten is null ? "lost"
            : "destroyed";
        return Summarize(
            isOverwritten ? WrongDataKind.OverwrittenWrite : WrongDataKind.DestroyedWrite,
            name,
            [.. sample.Select(write => tracer.Trace(write, ResponderOf(write), isOverwritten))],
            lost.Length,
            $"{Phrases.Some(lost.Length, "write")} {verb} in {name}"
        );
    }

    private IEnumerable<WrongDataOutcome> StaleReads()
    {
        StaleRead[] stale = [.. record.StaleReads.Where(one => one.Read.Invoked >= record.Start)];
        StaleRead[] sample = Sample(stale);
        StaleReadTracer[] tracers =
        [
            .. ReadStores.Select(store => new StaleReadTracer(store, sample, IsKept)),
        ];
        Dictionary<int, (string? Component, int Node)> places = RespondersOf(sample.Select(one => one.Read));
        OperationTrace? Trace(StaleRead read) =>
            places.GetValueOrDefault(read.Read.Index) is ({ } component, int node)
                ? Array
                    .Find(tracers, one => tracers.Length == 1 || one.HasWriteOf(read))
                    ?.Trace(read, component, node)
                : null;
        return Summarize(
            WrongDataKind.StaleRead,
            _workload.Data,
            [.. sample.Select(Trace)],
            stale.Length,
            Phrases.Some(stale.Length, "stale read")
        );
    }

    /// <summary>Groups a sample by mechanism and fault. Each group's example is its median in time.</summary>
    /// <param name="sample">The traces, with null for an operation that could not be traced.</param>
    /// <param name="total">The number of operations from which the sample was drawn.</param>
    /// <param name="subject">A phrase that counts all of those.</param>
    private IEnumerable<WrongDataOutcome> Summarize(
        WrongDataKind kind,
        string component,
        OperationTrace?[] sample,
        int total,
        string subject
    ) =>
        from same in sample
            .OfType<OperationTrace>()
            .GroupBy(
                one => (one.Mechanism, one.Faults.OfType<string>().FirstOrDefault()),
                (_, traces) => traces.ToArray()
            )
            .OrderByDescending(traces => traces.Length)
            .Take(MechanismsMax)
        let example = same[same.Length / 2]
        let count = (int)((long)total * same.Length / sample.Length)
        let isEstimate = sample.Length < total
        let part = count == total ? ""
        : isEstimate ? $"about {Math.Max(1, 100 * same.Length / sample.Length)}% of "
        : $"{count} of "
        select new WrongDataOutcome(
            kind,
            _workload.Name,
            component,
            example.Mechanism,
            $"{part}{subject}, sent {Period(same)}",
            example.Lines,
            [example.Operation]
        )
        {
            Count = count,
            IsEstimate = isEstimate,
            Losses = [.. same.Select(one => one.Loss).OfType<LeaderTerm>()],
            Faults = [.. example.Faults.OfType<string>().Distinct(StringComparer.Ordinal)],
        };

    private WrongDataOutcome FailedCheck(ModelOutcome model)
    {
        WrongDataOutcome check = new(
            WrongDataKind.FailedCheck,
            _workload.Name,
            _workload.Data,
            model.Anomaly,
            $"the {model.Model} check failed ({model.Anomaly})",
            [model.Because],
            model.Operations
        )
        {
            Count = model.Operations.Count,
        };
        if (
            model is not { Anomaly: "wrong-total", Operations: [var first, var second] }
            || ReadStores.ToArray() is not [var store]
            || new TotalTracer(store).Trace(first, second) is not [_, ..] traced
        )
        {
            return check;
        }

        (OperationTrace Example, int Count, long Amount)[] groups =
        [
            .. traced
                .GroupBy(one => one.Trace.Mechanism, StringComparer.Ordinal)
                .Select(same => (same.First().Trace, Count: same.Count(), same.Sum(one => one.Amount)))
                .OrderByDescending(one => one.Count),
        ];
        string Total(Operation read) => $"{TotalTracer.TotalOf(read):N0} {store.At(read.Invoked)}";
        IEnumerable<string> parts = groups.Select(one =>
            $"{one.Amount:+0;-0} from {Phrases.Some(one.Count, one.Example.Mechanism.Replace('-', ' '))}"
        );
        return check with
        {
            Kind = WrongDataKind.WrongTotal,
            Mechanism = groups[0].Example.Mechanism,
            Summary = $"the total was {Total(first)} and {Total(second)}: {string.Join(", ", parts)}",
            Evidence = [.. groups.SelectMany(one => one.Example.Lines)],
            Examples = [.. groups.Select(one => one.Example.Operation)],
            Count = traced.Length,
            Faults =
            [
                .. groups
                    .SelectMany(one => one.Example.Faults)
                    .OfType<string>()
                    .Distinct(StringComparer.Ordinal),
            ],
        };
    }
}
