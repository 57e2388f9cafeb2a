using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>The kind of news in a sentence of a story.</summary>
internal enum StoryTone
{
    Plain,
    Fault,

    /// <summary>A change of role, size or route.</summary>
    Change,
    Good,
    Bad,

    /// <summary>A loss of data.</summary>
    Loss,
}

/// <summary>One sentence of a story, without a full stop.</summary>
internal sealed record StoryLine(SimTime Time, StoryTone Tone, string Text)
{
    /// <summary>The number of later occurrences of the same kind that the sentence also covers.</summary>
    public int SimilarCount { get; init; }
}

/// <summary>Describes a run in sentences about its faults, its components' reactions and its clients' errors.</summary>
internal static class Story
{
    private const int LinesPerKindMax = 8;
    private const int RepeatsMax = 2;
    private const int LinesMax = 100;

    /// <summary>The run's duration divided by the period within which events of one kind share a sentence.</summary>
    private const int BurstsPerRun = 30;

    /// <summary>The fractions of failed requests at which a period of errors starts and ends.</summary>
    private const double FailingFrom = 0.05;
    private const double RecoveredBelow = 0.01;

    /// <summary>Returns the sentences in chronological order.</summary>
    public static StoryLine[] Of(RunResult run, IEnumerable<ClientSteps> clients, FaultPeriod[] faults)
    {
        var clock = new PlaybackClock(run);
        SimDuration burst = run.Duration / BurstsPerRun;
        IEnumerable<IEnumerable<StoryLine>> kinds =
        [
            .. FaultsOf(run, faults),
            .. EventsOf(run, faults, burst),
            .. run.Reshardings.Select(MovesOf).SelectMany(MergeByTone),
            .. from full in run.Topology?.Activity?.FullResources ?? []
            where full.End > SimTime.Zero + run.Warmup
            orderby full.Start
            group new StoryLine(full.Start, StoryTone.Bad, $"{full.Owner} is at its limit ({full.Kind})") by (
                full.Owner,
                full.Kind
            ) into same
            select Merge(same, run.Duration / 4),
            .. clients.Select(one => Merge(HangsOf(one, clock), burst)),
            .. clients.Select(one => ErrorsOf(one, clock, faults)).SelectMany(MergeByTone),
            from check in run.Expectations
            where check is { Judgement: Judgement.Failed, At: not null, IsAtFirstOfMany: false }
            select new StoryLine(check.At!.Value, StoryTone.Bad, $"An expectation fails: {check.That}"),
        ];

        // If there are too many lines, each kind keeps its first ones.
        return
        [
            .. kinds
                .SelectMany(
                    (lines, kind) =>
                        lines.Where(line => line.Time < clock.End).Select((line, rank) => (line, rank, kind))
                )
                .OrderBy(one => one.rank)
                .Take(LinesMax)
                .OrderBy(one => (one.line.Time, one.kind))
                .Select(one => one.line),
        ];
    }

    private static IEnumerable<IEnumerable<StoryLine>> FaultsOf(RunResult run, FaultPeriod[] faults)
    {
        TargetNames? names = run.Topology is null ? null : new(run.Topology);
        List<StoryLine> lines = [];

        // A fault that repeats very often must not hide the others.
        foreach (
            FaultPeriod fault in faults
                .GroupBy(one => one.Fault.Id, StringComparer.Ordinal)
                .SelectMany(same => same.Take(LinesMax))
                .OrderBy(one => one.Start)
        )
        {
            (string start, string? end) =
                fault.Fault.Status == FaultStatus.NotApplied
                    ? ($"Fault {fault.Fault.Id} ({fault.Fault.Kind}) is injected, but has no effect", null)
                    : FaultSentences.Of(fault.Fault.Kind, fault.Hit, names, fault.Fault.Target);
            int? factor = run.Topology?.Faults.FirstOrDefault(one => one.Id == fault.Fault.Id)?.LoadFactor;
            lines.Add(
                new StoryLine(
                    fault.Start,
                    StoryTone.Fault,
                    factor is null ? start : $"{start} ({factor} times the usual rate)"
                )
            );
            if (end is not null && fault.End > fault.Start)
            {
                end += fault.EndedBy is { } trigger ? $" after the trigger {trigger}" : "";
                lines.Add(
                    new StoryLine(
                        fault.End.Value,
                        StoryTone.Fault,
                        run.Faults.Count > 1 ? $"{end} (fault {fault.Fault.Id})" : end
                    )
                );
            }
        }

        return lines
            .OrderBy(line => line.Time)
            .GroupBy(line => line.Text, StringComparer.Ordinal)
            .Select(same => Merge(same, SimDuration.Zero));
    }

    private static IEnumerable<IEnumerable<StoryLine>> EventsOf(
        RunResult run,
        FaultPeriod[] faults,
        SimDuration burst
    )
    {
        // The first elections are part of starting up.
        SimTime start = faults.Select(fault => fault.Start).Append(SimTime.Zero + run.Warmup).Min();

        // A primary that serves as soon as it is elected needs one sentence.
        HashSet<(SimTime, string)> elections =
        [
            .. from one in run.Happened where one.Name == "primary-elected" select (one.Time, one.Process),
        ];
        return from one in run.Happened.Index()
            where one.Item.Name != "failover" || !elections.Contains((one.Item.Time, one.Item.Process))
            where one.Item.Time >= start && !EventSentences.IsNoise(one.Item.Name)
            group one by (one.Item.Name, run.EventComponents.ElementAtOrDefault(one.Index)) into same
            select Merge(
                same,
                burst,
                one => one.Item.Time,
                one => EventSentences.Of(one.Item, OwnerOf(run, one.Index))
            );
    }

    /// <summary>Names the component or shard of an event, or returns null if the run has only one.</summary>
    private static string? OwnerOf(RunResult run, int index) =>
        run.Topology is not { } topology || run.EventComponents.ElementAtOrDefault(index) is not { } name
            ? null
        : topology.ShardByProcess.TryGetValue(run.Happened[index].Process, out int shard)
            ? $"{name} shard {shard}"
        : topology.Members.Count(member => member.Role != MemberRole.Clients) > 1 ? name
        : null;

    private static IEnumerable<StoryLine> MovesOf(ReshardingOutcome resharding) =>
        from move in resharding.Moves
        orderby move.End
        select move.Shortfall is null
            ? new StoryLine(
                move.End,
                StoryTone.Good,
                $"{resharding.Component} finishes a move: {move.Change}"
            )
            : new StoryLine(move.End, StoryTone.Bad, $"The move to {move.Change} stops: {move.Shortfall}");

    /// <summary>Reports requests that start to wait, unless they end or fail within two more seconds.</summary>
    private static IEnumerable<StoryLine> HangsOf(ClientSteps clients, PlaybackClock clock) =>
        from step in Enumerable.Range(0, clock.StepCount)
        let next = step..(step + (2 * clock.StepsPerSecond))
        where clients.Waiting.ElementAtOrDefault(step - 1) == 0
        where clients.Waiting.Take(next).All(count => count > 0) && clients.Failed.Take(next).Sum() == 0
        select new StoryLine(
            clock.EndOfStep(step),
            StoryTone.Bad,
            $"Requests of {clients.Label} start to hang"
        );

    private static IEnumerable<StoryLine> ErrorsOf(
        ClientSteps clients,
        PlaybackClock clock,
        FaultPeriod[] faults
    )
    {
        double FailedFraction(int step, int seconds)
        {
            // The failures of a later fault must not turn a stray error before it into the start of an outage.
            int length = seconds * clock.StepsPerSecond;
            int beforeFault = faults
                .Select(fault => clock.StepOf(fault.Start) - step)
                .FirstOrDefault(steps => steps > 0, length);
            int Sum(int[] counts, int steps) => counts.Skip(step).Take(Math.Min(steps, length)).Sum();
            return Sum(clients.Failed, beforeFault)
                / Math.Max(1.0, Sum(clients.Failed, length) + Sum(clients.Succeeded, length));
        }

        // A few failures in a row are chance if some requests always fail, such as declined payments.
        double background = BackgroundErrorRate(clients);
        bool isFailing = false;
        for (int step = 0; step < clock.StepCount; step++)
        {
            bool changes = isFailing
                ? clients.Failed[step] == 0
                    && clients.Succeeded[step] > 0
                    && FailedFraction(step, 5) < RecoveredBelow + (2 * background)
                : clients.Failed[step] > 0 && FailedFraction(step, 2) >= FailingFrom + (4 * background);
            if (changes)
            {
                // The end of the step is used, so that an effect never precedes its cause.
                isFailing = !isFailing;
                yield return isFailing
                    ? new(clock.EndOfStep(step), StoryTone.Bad, $"Requests of {clients.Label} start to fail")
                    : new(
                        clock.EndOfStep(step),
                        StoryTone.Good,
                        $"Requests of {clients.Label} succeed again"
                    );
            }
        }
    }

    /// <summary>Returns the lower quartile of the error rate in tenths of the run, or 0 if it is an outage.</summary>
    private static double BackgroundErrorRate(ClientSteps clients)
    {
        double[] rates =
        [
            .. from steps in clients.Failed.Zip(clients.Succeeded).Chunk((clients.Failed.Length / 10) + 1)
            let total = steps.Sum(step => step.First + step.Second)
            where total > 0
            select (double)steps.Sum(step => step.First) / total,
        ];
        double quartile = rates.Order().ElementAtOrDefault(rates.Length / 4);
        return quartile < FailingFrom ? quartile : 0;
    }

    private static IEnumerable<List<StoryLine>> MergeByTone(IEnumerable<StoryLine> lines) =>
        lines.GroupBy(line => line.Tone).Select(same => Merge(same, SimDuration.Zero));

    private static List<StoryLine> Merge(IEnumerable<StoryLine> lines, SimDuration burst) =>
        Merge(lines, burst, line => line.Time, line => line);

    /// <summary>Describes the first item of each burst, and counts the others. The last line takes the rest.</summary>
    private static List<StoryLine> Merge<T>(
        IEnumerable<T> items,
        SimDuration burst,
        Func<T, SimTime> timeOf,
        Func<T, StoryLine> describe
    )
    {
        List<StoryLine> lines = [];
        foreach (T item in items)
        {
            // Changes of role matter most. Other events are listed twice, and then only counted.
            bool isImportant = burst == SimDuration.Zero || lines is [.., { Tone: StoryTone.Change }];
            bool isFull = lines.Count >= (isImportant ? LinesPerKindMax : RepeatsMax);
            if (lines is [.., var last] && (isFull || timeOf(item) - last.Time <= burst))
            {
                lines[^1] = last with { SimilarCount = last.SimilarCount + 1 };
            }
            else
            {
                lines.Add(describe(item));
            }
        }

        return lines;
    }
}
