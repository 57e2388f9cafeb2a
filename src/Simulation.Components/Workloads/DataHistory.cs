using Simulation.Histories;
using Simulation.Kernel;

namespace Simulation.Components.Workloads;

/// <summary>
/// The history of a component's data. Other components that act as its clients also record into it.
/// </summary>
/// <param name="Recorder">Records the operations.</param>
/// <param name="Processes">Allocates logical process numbers for all clients.</param>
internal sealed record DataHistory(HistoryRecorder Recorder, ProcessNumbers Processes)
{
    /// <summary>Whether the workload sends messages, so that consumers record their operations too.</summary>
    public bool HasMessages { get; init; }

    /// <summary>Returns the history of a broker, or null if no <c>messages</c> workload targets it.</summary>
    internal static DataHistory? OfMessages(World world, string broker) =>
        In(world, broker) is { HasMessages: true } history ? history : null;

    /// <summary>Returns the history of a component, or null if no workload reaches it.</summary>
    public static DataHistory? In(World world, string component) =>
        world.Installed<DataHistory>(PartName(component));

    /// <summary>Registers this history so that <see cref="In"/> finds it.</summary>
    public void Install(World world, string component) => world.Install(PartName(component), this);

    private static string PartName(string component) => "history of " + component;
}
