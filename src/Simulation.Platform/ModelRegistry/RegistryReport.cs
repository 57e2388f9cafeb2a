using Simulation.Kernel.Metrics;

namespace Simulation.Platform.ModelRegistry;

/// <summary>Builds the report table of model accuracy and drift detection.</summary>
internal static class RegistryReport
{
    /// <summary>Returns the table, or null if the model made no predictions.</summary>
    public static ComponentTable? BuildTable(ComponentNumbers numbers)
    {
        long answers = numbers.Of("answers");
        if (answers == 0 || !numbers.Has("right"))
        {
            return null;
        }

        long right = numbers.Of("right");
        long falseAlarms = numbers.Of("false-alarms");
        return new ComponentTable("Models", "The filled part of the bar shows correct predictions.")
        {
            Bar = [new TablePiece("", right, answers, IsMost: true)],
            Cells =
            [
                new("predictions", new TableValue.Count(answers)),
                new("correct", new TableValue.Share(right, answers)),
                new("drift detected after", new TableValue.Length(numbers.Length("detected-after", "p50"))),
                new(
                    "accuracy loss detected after",
                    new TableValue.Length(numbers.Length("labels-after", "p50"))
                ),
                new("false alarms", new TableValue.Count(falseAlarms), IsBad: falseAlarms > 0),
                new("versions trained", new TableValue.Count(numbers.Of("trained"))),
                new("canary predictions", new TableValue.Count(numbers.Of("canary-answers"))),
                new("shadow requests", new TableValue.Count(numbers.Of("shadow-answers"))),
                new("rolled back", new TableValue.Count(numbers.Of("rollbacks"))),
                new("promoted", new TableValue.Count(numbers.Of("promotions"))),
            ],
        };
    }
}
