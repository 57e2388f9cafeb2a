using Simulation.Experiments.Lab;
using Simulation.Experiments.Runs;
using Simulation.Kernel.Time;
using Simulation.Language.Format;
using Simulation.Reports.Files;
using Simulation.Scenarios.Running;
using Simulation.Tests.Reports;

namespace Simulation.Tests.Cli;

public sealed class EventLogRunTests : IDisposable
{
    private readonly string _path = Directory.CreateTempSubdirectory("simlab-log-").FullName;

    public void Dispose() => Directory.Delete(_path, recursive: true);

    [Theory]
    [InlineData(5_000_000, 60, false, true)]
    [InlineData(10_000_000_000, 60, false, false)]
    [InlineData(10_000_000_000, 60, true, true)]
    [InlineData(10_000_000_000, 3_600, false, true)]
    public void A_long_run_is_repeated_for_its_diagrams_only_on_request_or_for_an_early_anomaly(
        long events,
        int seconds,
        bool isRequested,
        bool isRepeated
    )
    {
        RunResult result = SampleRuns.Run("session", 42) with
        {
            EventCount = events,
            Duration = seconds.Seconds,
        };
        int runCount = 0;
        RunResult Run(RunWishes options)
        {
            runCount++;
            return result;
        }

        EventLogRun logged = new(new PlannedRun("", 42, "", Run), () => _path, () => false, new());

        logged.WriteScenes(
            new RunWishes(),
            new StopRule(CancellationToken.None),
            new(ResultStorage.Lean, isRequested ? EventsKept.Scenes : null)
        );

        Assert.Equal((isRepeated ? 2 : 1, !isRepeated), (runCount, logged.HasSkippedDiagrams));
    }
}
