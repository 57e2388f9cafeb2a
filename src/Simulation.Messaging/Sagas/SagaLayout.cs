using System.Globalization;
using Simulation.Components;
using Simulation.Components.Stores.Raft;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;

namespace Simulation.Messaging.Sagas;

/// <summary>
/// The configuration shared by the processes of a saga component. <c>stores</c> has each step's participant.
/// </summary>
internal sealed class SagaLayout(
    World world,
    string name,
    SagaOptions options,
    SagaMeters meters,
    IReadOnlyList<Component> stores
)
{
    public World World => world;

    public string Name => name;

    public SagaOptions Options => options;

    public SagaMeters Meters => meters;

    public IReadOnlyList<Component> Stores => stores;

    /// <summary>The orchestrators in index order. The list is complete after deployment.</summary>
    public List<ProcessRef> Orchestrators { get; } = [];

    /// <summary>The orchestrators' Raft settings.</summary>
    public RaftOptions Raft { get; } = new();

    /// <summary>The client number in the idempotency keys of published messages.</summary>
    public int Client { get; init; }

    /// <summary>The indexes of the steps whose target accepts only writes, such as a topic or queue.</summary>
    public IReadOnlyList<int> PublishingSteps { get; init; } = [];

    /// <summary>The record for the audit, or null if the audit is off.</summary>
    public SagaJournal? Journal =>
        field ??= options.Audit is { } delay ? new(delay) { PublishingSteps = PublishingSteps } : null;

    /// <summary>Returns the name under which a step's writes are recorded.</summary>
    public static string StepName(int step) => step.ToString(CultureInfo.InvariantCulture);

    /// <summary>Returns the recorder of a step's writes for the write audit.</summary>
    public WriteRecorder RecorderFor(int step, WriteKind kind) =>
        WriteLedger.Of(world).RecorderFor(name, stores[step].Name, StepName(step), kind);
}
