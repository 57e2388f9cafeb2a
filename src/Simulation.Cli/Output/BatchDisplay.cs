using Simulation.Cli.Invocation;
using Simulation.Experiments.Runs;
using Simulation.Reports;

namespace Simulation.Cli.Output;

/// <summary>
/// Shows the progress of a command's batches on standard error: a bar during each batch, and a note if the command
/// will take long. The estimate is extrapolated from the measured speed.
/// </summary>
internal sealed class BatchDisplay(Shell shell, bool hasBar) : IProgress<BatchProgress>
{
    /// <summary>An early estimate is rough, so it is announced only if it is well above the usual limit.</summary>
    private const double LongSeconds = 15;
    private const double EarlyLongSeconds = 30;
    private const double EarlySeconds = 7;

    /// <summary>The speed is measured over at least the last part of this many, and at most twice as long.</summary>
    private const int RecentDivisor = 3;

    /// <summary>The start of the first run is not measured, because the JIT compiler slows it down.</summary>
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MeasuringTimeMin = TimeSpan.FromSeconds(2);

    private ProgressBar? _bar;
    private TimeSpan? _firstReportAt;
    private Pace? _pace;
    private Pace _nextPace;
    private double _done;
    private double _announcedSeconds;

    /// <summary>The sentence of the note that says how else to shorten the wait.</summary>
    public string Advice { get; set; } = "Ctrl+C or --time-limit prints what was found so far.";

    /// <inheritdoc/>
    public void Report(BatchProgress value)
    {
        if (value.Label is null)
        {
            _bar?.Clear();
            _bar = null;
            return;
        }

        string label = value.Label;
        if (shell.EstimateClock?.Invoke() is { } now && SecondsLeft(now, value) is { } left)
        {
            Announce(value.Total, now.TotalSeconds, left);
            label = $"{Describe(left)} left  {label}";
        }

        _bar ??= new ProgressBar(shell, hasBar, value.Total);
        _bar.Draw(value.Done, value.Fraction, label);
    }

    /// <summary>Returns a duration with no more precision than an estimate has.</summary>
    private static string Describe(double seconds) =>
        seconds switch
        {
            < 15 => Figures.Some((long)Math.Ceiling(seconds), "second"),
            < 90 => Figures.Some((long)Math.Round(seconds / 10) * 10, "second"),
            < 90 * 60 => Figures.Some((long)Math.Round(seconds / 60), "minute"),
            _ => Figures.Some((long)Math.Round(seconds / 3600), "hour"),
        };

    /// <summary>Records the progress. Returns null until the speed has been measured for long enough.</summary>
    private double? SecondsLeft(TimeSpan now, BatchProgress progress)
    {
        double done = progress.Done + progress.Fraction;
        double undone = Math.Max(0, _done - done);
        (_done, _firstReportAt) = (done, _firstReportAt ?? now);
        if (_pace is not { } pace)
        {
            _nextPace = new(now, done);
            _pace = now - _firstReportAt >= WarmUp ? _nextPace : null;
            return null;
        }

        // A preview or a cancelled run drops out of the progress, but its work still counts toward the speed.
        pace = pace with { DoneBefore = pace.DoneBefore - undone };
        _nextPace = _nextPace with { DoneBefore = _nextPace.DoneBefore - undone };

        // Code gets faster while it is compiled again, so only the later part of the time so far counts.
        if (now - _nextPace.StartedAt >= MeasuringTimeMin && now - _nextPace.StartedAt >= now / RecentDivisor)
        {
            (pace, _nextPace) = (_nextPace, new(now, done));
        }

        _pace = pace;
        return now - pace.StartedAt >= MeasuringTimeMin
            ? pace.SecondsLeft(now, done, progress.Total) / SpeedUpAfter(now - _firstReportAt.Value)
            : null;
    }

    /// <summary>Returns how much faster the rest of a command is expected to run than its recent part.</summary>
    /// <remarks>
    /// At the first estimate, the code runs one to four times as slowly as it will when it is optimized. So half of
    /// that estimate is within a factor of two. The correction then fades.
    /// </remarks>
    private static double SpeedUpAfter(TimeSpan measured) => 1 + ((WarmUp + MeasuringTimeMin) / measured);

    /// <summary>Prints the note once, and again whenever the estimate doubles or halves.</summary>
    private void Announce(int runs, double elapsed, double left)
    {
        double seconds = elapsed + left;
        bool isLong =
            seconds > (elapsed < EarlySeconds ? EarlyLongSeconds : LongSeconds) && left >= EarlySeconds;
        bool hasHalved = 2 * seconds <= _announcedSeconds && left >= EarlySeconds;
        if (!hasHalved && (!isLong || seconds < 2 * _announcedSeconds))
        {
            return;
        }

        _announcedSeconds = seconds;
        _bar?.Clear();
        string count = runs > 1 ? $"about {Figures.Some(runs, "run")}, or " : "";
        shell.Say(
            $"simlab: this command needs {count}roughly {Describe(seconds)}. Every request is simulated, so a lower "
                + $"rate or a shorter run is faster. {Advice} See 'simlab explain limits'."
        );
    }
}
