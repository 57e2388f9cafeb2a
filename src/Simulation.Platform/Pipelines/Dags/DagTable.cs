using Simulation.Kernel.Metrics;

namespace Simulation.Platform.Pipelines.Dags;

/// <summary>Builds the report table of a DAG pipeline's progress and failures.</summary>
internal static class DagTable
{
    /// <summary>Returns the table, or null if no step started.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        long done = numbers.Of("steps-done");
        long failed = numbers.Of("steps-failed");
        long most = numbers.Of("working", "highest");
        if (done + failed + most == 0)
        {
            return null;
        }

        return new ComponentTable(
            "Steps",
            "The filled part of the bar shows the finished steps that succeeded."
        )
        {
            Bar = [new TablePiece("", done, Math.Max(1, done + failed), IsMost: true)],
            Cells =
            [
                new("done", new TableValue.Count(done)),
                new("failed", new TableValue.Count(failed), IsBad: failed > 0),
                new("longest finished step", new TableValue.Length(numbers.Length("step-time", "max"))),
                new("workers lost", new TableValue.Count(numbers.Of("workers-lost"))),
                new("saved on notice", new TableValue.Count(numbers.Of("saved-on-notice"))),
                new("largest loss of work", new TableValue.Length(numbers.Length("work-lost", "max"))),
                new("peak busy nodes", new TableValue.Count(most)),
                new("peak idle nodes", new TableValue.Count(numbers.Of("gpu-idle", "highest"))),
            ],
        };
    }
}
