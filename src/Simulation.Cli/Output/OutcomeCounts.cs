using Simulation.Histories;
using Simulation.Reports;

namespace Simulation.Cli.Output;

/// <summary>The number of a history's operations with each outcome.</summary>
internal sealed record OutcomeCounts(int Succeeded, int Failed, int Indeterminate)
{
    /// <summary>Counts the operations of a history.</summary>
    public static OutcomeCounts Of(History history)
    {
        Dictionary<Outcome, int> counts = history.Operations.CountBy(one => one.Outcome).ToDictionary();
        return new(
            counts.GetValueOrDefault(Outcome.Succeeded),
            counts.GetValueOrDefault(Outcome.Refused),
            counts.GetValueOrDefault(Outcome.Lost)
        );
    }

    /// <summary>Returns the counts, labelled with the event types of a history file.</summary>
    public override string ToString() =>
        $"{Figures.Count(Succeeded)} ok, {Figures.Count(Failed)} fail, {Figures.Count(Indeterminate)} info";
}
