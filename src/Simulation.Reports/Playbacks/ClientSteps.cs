using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Recovery;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>
/// The requests of one workload's clients in one region. A request counts in the step in which its client learned the
/// outcome. By the time of sending, an error would appear before the fault that caused it.
/// </summary>
internal sealed class ClientSteps(WorkloadOutcome workload, string region, PlaybackClock clock)
{
    /// <summary>A request that succeeds counts as waiting only after this multiple of the usual latency.</summary>
    private const int SlowFactor = 10;

    private readonly int[] _lost = new int[clock.StepCount];
    private readonly int[] _overwritten = new int[clock.StepCount];
    private readonly int[] _stale = new int[clock.StepCount];
    private readonly double[] _totalMilliseconds = new double[clock.StepCount];

    /// <summary>Whether a request had been open for a second at the end of each step.</summary>
    private readonly bool[] _isWaiting = new bool[clock.StepCount];

    public string Workload => workload.Name;

    public string Region => region;

    /// <summary>The name in sentences, which has the region if the workload has clients in several.</summary>
    public string Label { get; private set; } = workload.Name;

    public int[] Succeeded { get; } = new int[clock.StepCount];

    public int[] Failed { get; } = new int[clock.StepCount];

    /// <summary>The number of requests whose reply is overdue at the end of each step.</summary>
    public int[] Waiting { get; } = new int[clock.StepCount];

    /// <summary>Counts the requests of every workload and region, including those of the warm-up.</summary>
    public static ClientSteps[] Of(RunResult run, PlaybackClock clock) =>
        [.. run.Workloads.SelectMany(workload => Of(workload, clock))];

    public JsonMap ToJson() =>
        new JsonMap()
            .With("workload", Workload)
            .With("region", region)
            .With("label", Label)
            .With("ok", Succeeded.Cast<object?>())
            .With("failed", Failed.Cast<object?>())
            .With("waiting", UnlessZero(Waiting))
            .With("lost", _lost.Cast<object?>())
            .With("overwritten", UnlessZero(_overwritten))
            .With("stale", workload.AreReadsJudged || !workload.IsKept ? UnlessZero(_stale) : null)
            .With(
                "latency",
                _totalMilliseconds.Zip(Succeeded, (total, count) =>
                    (object?)CompactJson.Round(total / Math.Max(1, count), 2)
                )
            )
            .With(
                "stalled",
                CompactJson.Changes([
                    .. _isWaiting.Select(
                        (waits, step) => waits && Succeeded[step] + Failed[step] == 0 ? 1 : 0
                    ),
                ])
            );

    private static IEnumerable<object?> UnlessZero(int[] counts) =>
        counts.Max() > 0 ? counts.Cast<object?>() : [];

    private static ClientSteps[] Of(WorkloadOutcome workload, PlaybackClock clock)
    {
        OrderedDictionary<string, ClientSteps> regions = new(StringComparer.Ordinal);
        ClientSteps Find(string name) =>
            regions.TryGetValue(name, out ClientSteps? known)
                ? known
                : regions[name] = new(workload, name, clock);
        ClientSteps ClientsOf(Operation call) =>
            Find(workload.RegionOfProcess.ElementAtOrDefault(call.Process) ?? "");
        int StepOf(Operation operation) => clock.StepOf(operation.Completed ?? clock.End);

        RequestTable requests = workload.Requests.CountsRuns
            ? workload.Requests.Table
            : workload.Requests.CallTable;
        foreach (TimedRequest request in requests.InvokedIn(SimTime.Zero, clock.End))
        {
            Find(request.Kind.Region).Add(request);
        }

        if (regions.Values.Any(clients => clients._isWaiting.Contains(true)))
        {
            SimDuration usual = regions.Values.Max(clients => clients.UsualLatency());
            foreach (TimedRequest request in requests.InvokedIn(SimTime.Zero, clock.End))
            {
                Find(request.Kind.Region).AddWait(request, usual * SlowFactor);
            }
        }

        foreach (Operation write in workload.LostWrites)
        {
            ClientsOf(write)._lost[StepOf(write)]++;
            ClientsOf(write)._overwritten[StepOf(write)] +=
                workload.KindOf(write) == LossKind.Overwritten ? 1 : 0;
        }

        foreach ((Operation read, _) in workload.StaleReads)
        {
            ClientsOf(read)._stale[StepOf(read)]++;
        }

        foreach (ClientSteps clients in regions.Values.Where(_ => regions.Count > 1))
        {
            clients.Label = $"{workload.Name} in {clients.Region}";
        }

        return [.. regions.Values.OrderBy(clients => clients.Region, StringComparer.Ordinal)];
    }

    private void Add(TimedRequest request)
    {
        int step = clock.StepOf(request.Completed ?? clock.End);
        if (request.IsAnswered)
        {
            Succeeded[step]++;
            _totalMilliseconds[step] += request.Latency.TotalMilliseconds;
        }
        else
        {
            Failed[step]++;
        }

        int firstLate = clock.StepOf(request.Invoked + 1.Seconds);
        _isWaiting.AsSpan(firstLate, Math.Max(0, step - firstLate)).Fill(true);
    }

    /// <summary>Returns the first decile of the steps' mean latencies, which a long outage does not raise.</summary>
    private SimDuration UsualLatency()
    {
        double[] means =
        [
            .. from step in _totalMilliseconds.Zip(Succeeded)
            where step.Second > 0
            select step.First / step.Second,
        ];
        return new((long)(1e6 * means.Order().ElementAtOrDefault(means.Length / 10)));
    }

    private void AddWait(TimedRequest request, SimDuration slowAfter)
    {
        int lastStep = clock.StepOf(request.Completed ?? clock.End);
        SimDuration allowed = request.IsAnswered && slowAfter > 1.Seconds ? slowAfter : 1.Seconds;
        for (int step = clock.StepOf(request.Invoked + allowed); step < lastStep; step++)
        {
            Waiting[step]++;
        }
    }
}
