using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Components.Workloads.Generators;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Quantities;

namespace Simulation.Messaging;

/// <summary>The workloads that produce messages.</summary>
internal static class MessageWorkloads
{
    /// <summary>The workload kinds in display order.</summary>
    public static IReadOnlyList<WorkloadKind> All { get; } =
    [
        new(
            "messages",
            "Producers that send keyed messages. The key determines the partition.",
            ClientLanguage.Messages,
            new OperationMix { Read = Ratio.Zero, Write = Ratio.One },
            []
        )
        {
            Client = (workload, number) =>
                workload.ClientOf is { } create
                    ? create(workload, number)
                    : throw new InvariantViolation("a message broker provides its own producer client"),
            Create = setting => new MessageGenerator(setting),
        },
    ];

    /// <summary>
    /// Generates sends with keys from the plan's distribution. Each producer numbers its own messages.
    /// </summary>
    private sealed class MessageGenerator(GeneratorSetting setting) : Generator
    {
        public override Question Next(int client) =>
            new(KvFunction.Enqueue, setting.Plan.PickKey(setting.Keys), Value.Nil);
    }
}
