using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp;

/// <summary>The options of a RabbitMQ broker for applications.</summary>
internal sealed record RabbitMqOptions : IServesOnlyApplications
{
    public const int Port = 5672;

    [Option(
        "The broker's node. Clusters are not simulated.",
        Names = NameKind.Place,
        Default = "the first node"
    )]
    public IReadOnlyList<string> RunsOn { get; init; } = [];

    [Option("The time that the broker takes to react to input, however much arrives.", Min = "0s")]
    public SimDuration ServiceTime { get; init; } = 200.Microseconds;

    [Option(
        "The time within which a consumer must acknowledge a delivery, or lose its channel. Like "
            + "consumer_timeout in RabbitMQ, it is checked once a minute.",
        Min = "1s"
    )]
    public SimDuration ConsumerTimeout { get; init; } = 30.Minutes;

    /// <summary>Returns the values of the references to a broker, whose name is also its host name.</summary>
    public static IEnumerable<(string Reference, string Value)> References(string name) =>
        [(name, $"amqp://guest:guest@{name}:{Port}"), ($"{name}.host", name)];
}
