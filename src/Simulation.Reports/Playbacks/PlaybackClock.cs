using Simulation.Kernel.Time;
using Simulation.Results.Running;
using Simulation.Scenarios.Running;

namespace Simulation.Reports.Playbacks;

/// <summary>Divides a run into the steps of its playback.</summary>
internal sealed class PlaybackClock
{
    public PlaybackClock(RunResult run)
    {
        End = SimTime.Zero + run.Duration;
        Step = run.Topology?.Activity?.Step ?? ActivityOutcome.StepFor(run.Duration);
        StepCount = ActivityOutcome.CountSteps(run.Duration, Step);
    }

    public SimTime End { get; }

    public SimDuration Step { get; }

    public int StepCount { get; }

    /// <summary>The number of steps in a second, or 1 if a step is longer.</summary>
    public int StepsPerSecond => ActivityOutcome.CountSteps(1.Seconds, Step);

    /// <summary>Returns a time in milliseconds. It rounds up, so that nothing is shown before it happens.</summary>
    public static long Milliseconds(SimTime time) => (time.Nanoseconds + 999_999) / 1_000_000;

    /// <summary>Returns the end of a period in milliseconds, or null if the period outlasts the run.</summary>
    public long? EndOf(SimTime? time) => time < End ? Milliseconds(time.Value) : null;

    /// <summary>Returns the step of a time. The last step also takes everything after the run's end.</summary>
    public int StepOf(SimTime time) => (int)Math.Clamp(time.Nanoseconds / Step.Nanoseconds, 0, StepCount - 1);

    public SimTime EndOfStep(int step) => step + 1 < StepCount ? SimTime.Zero + (Step * (step + 1)) : End;
}
