using Simulation.Kernel.Topologies;
using Simulation.Results.Running;

namespace Simulation.Reports.Variations;

/// <summary>The requests per second of a workload, without which the size of a layout means nothing.</summary>
/// <param name="Lowest">The lowest rate of its stages, or null for a closed loop, which can slow down.</param>
internal sealed record WorkloadRate(double? Lowest, double Highest)
{
    /// <summary>Returns the workload with the rate as its first fact.</summary>
    public TopologyMember AddTo(TopologyMember workload)
    {
        static string Format(double rate) => Figures.Approximate(rate, digits: 4);
        string amount = Lowest switch
        {
            null => $"up to {Figures.Approximate(Highest, digits: 2)}",
            { } lowest when lowest < Highest => $"{Format(lowest)} to {Format(Highest)}",
            _ => Format(Highest),
        };
        var rate = SetupFact.Text(FactTopic.Size, "rate", amount, after: " requests/s");
        return workload with { Facts = [new(rate, FactSource.Written), .. workload.Facts] };
    }
}
