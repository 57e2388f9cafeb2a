using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Results.Running;

namespace Simulation.Tests.Agreement;

/// <summary>Which node leads at the end of a run.</summary>
internal enum FinalLeader
{
    /// <summary>Writes did not come back.</summary>
    None,

    /// <summary>The node that led at the start.</summary>
    First,

    /// <summary>Another node.</summary>
    Other,
}

/// <summary>What a real or simulated run of a database is compared by.</summary>
/// <param name="Lost">The number of lost acknowledged writes, or null if it is unknown.</param>
/// <param name="Leader">Who leads at the end.</param>
/// <param name="LongestSeconds">The longest time without an acknowledged write.</param>
/// <param name="TotalSeconds">The sum of all such times.</param>
internal sealed record DatabaseAnswers(
    int? Lost,
    FinalLeader Leader,
    double LongestSeconds,
    double TotalSeconds
)
{
    /// <summary>The shortest time without a write that the recorder stores. Its client writes every 0.1 s.</summary>
    private const double GapMinSeconds = 0.45;

    /// <summary>Writes are back unless the run ends with a longer gap than this.</summary>
    private const double FinalGapMaxSeconds = 3;

    /// <summary>Whether the run has an outage, a loss or a new leader.</summary>
    public bool IsEventful => Lost > 0 || Leader != FinalLeader.First || LongestSeconds > 0;

    public static DatabaseAnswers Of(DatabaseRecording recording, DatabaseRun run) =>
        Of(recording, run.Gaps, run.Lost, run.Leaders.LastOrDefault());

    public static DatabaseAnswers Of(DatabaseRecording recording, WorkloadOutcome client, string? lastLeader)
    {
        SimTime start = SimTime.Zero + DatabaseScenario.StartSeconds.Seconds;
        double[] times =
        [
            0,
            .. client
                .Whole.Operations.Where(write => write.Outcome == Outcome.Succeeded)
                .Select(write => (write.Completed!.Value - start).TotalSeconds)
                .Where(time => time < recording.Duration)
                .Order(),
            recording.Duration,
        ];
        double[][] gaps =
        [
            .. times
                .Zip(times.Skip(1))
                .Where(gap => gap.Second - gap.First > GapMinSeconds)
                .Select(gap => new[] { Math.Round(gap.First, 1), Math.Round(gap.Second, 1) }),
        ];
        return Of(recording, gaps, client.LostWrites.Count, lastLeader);
    }

    /// <summary>Returns the names of the answers in which a simulated run differs from this real one.</summary>
    public string[] DifferencesOf(DatabaseAnswers simulated, DatabaseRecording recording)
    {
        // The recorder's crash keeps unsynced writes, so a second of them may be lost in the model only.
        bool losesUnsynced =
            recording.Settings.ContainsKey("appendfsync") && recording.Faults.Any(one => one.Kind == "crash");
        bool isLossSame =
            (Lost, simulated.Lost) is not (int real, int model)
            || (real > 0) == (model > 0)
            || Math.Abs(real - model) <= (losesUnsynced ? 12 : 2);
        bool isBackSame = (Leader == FinalLeader.None) == (simulated.Leader == FinalLeader.None);
        bool comparesTotal = recording.Strict || recording.ComparesTotal;
        return Tolerance.Differing(
            ("lost", isLossSame),
            ("back", isBackSame),
            ("leader", Leader == simulated.Leader || !isBackSame),
            ("outage", Tolerance.IsSameDuration(LongestSeconds, simulated.LongestSeconds)),
            ("total", !comparesTotal || Tolerance.IsSameDuration(TotalSeconds, simulated.TotalSeconds))
        );
    }

    private static DatabaseAnswers Of(
        DatabaseRecording recording,
        double[][] gaps,
        int? lost,
        string? lastLeader
    )
    {
        bool isBack = !gaps.Any(gap => gap[1] >= recording.Duration && gap[1] - gap[0] > FinalGapMaxSeconds);
        FinalLeader leader =
            !isBack ? FinalLeader.None
            : lastLeader == recording.Data[0] ? FinalLeader.First
            : FinalLeader.Other;
        double[] lengths = [0, .. gaps.Select(gap => gap[1] - gap[0])];
        return new(lost, leader, Math.Round(lengths.Max(), 1), Math.Round(lengths.Sum(), 1));
    }
}
