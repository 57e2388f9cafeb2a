using Simulation.Kernel;
using Simulation.Kernel.Metrics;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Membership;

/// <summary>Measures failure detection and dissemination against the true state of the members.</summary>
internal sealed class SwimMeters(World world, string component)
{
    private readonly Dictionary<(int Member, int Incarnation), SimTime> _detectedAt = [];
    private readonly CountSeries _messageCount = world.Metrics.Counts(component, "messages");
    private readonly CountSeries _falseSuspicions = world.Metrics.Counts(component, "false-suspicions");
    private readonly SampleSeries _detectionTimes = world.Metrics.Samples(component, "detection");
    private readonly SampleSeries _disseminationTimes = world.Metrics.Samples(component, "dissemination");

    /// <summary>The metric declarations.</summary>
    public static IReadOnlyList<ComponentMetric> Metrics { get; } =
    [
        ComponentMetric.Count("messages", MetricUnit.Count, "Messages sent between members."),
        ComponentMetric.Count(
            "false-suspicions",
            MetricUnit.Count,
            "Failed probes that caused a running member to be suspected."
        ),
        ComponentMetric.Samples(
            "detection",
            MetricUnit.Duration,
            "The time from a member's crash until it is first suspected."
        ),
        ComponentMetric.Samples(
            "dissemination",
            MetricUnit.Duration,
            "The time from the first correct suspicion of a member until another member learns of it."
        ),
    ];

    /// <summary>Counts a message between members.</summary>
    public void CountMessage() => _messageCount.Add();

    /// <summary>Records that a member was suspected after a failed probe.</summary>
    public void RecordSuspicion(ProcessRef member)
    {
        SimTime now = world.Loop.Now;
        if (member.IsUp)
        {
            _falseSuspicions.Add();
        }
        else if (member.DownSince is { } since && _detectedAt.TryAdd((member.Index, member.Incarnation), now))
        {
            _detectionTimes.Record(now - since);
        }
    }

    /// <summary>Records that a member learned by gossip that another is suspected or dead.</summary>
    public void RecordDissemination(ProcessRef member)
    {
        if (
            member.DownSince is not null
            && _detectedAt.TryGetValue((member.Index, member.Incarnation), out SimTime detected)
        )
        {
            _disseminationTimes.Record(world.Loop.Now - detected);
        }
    }
}
