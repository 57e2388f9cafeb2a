using Simulation.Applications.Amqp;
using Simulation.Applications.Amqp.Routing;
using Simulation.Components;
using Simulation.Kernel.Nodes;
using Simulation.Results.Running;
using Simulation.Scenarios.Loading;

namespace Simulation.Applications.Kinds;

/// <summary>A deployed RabbitMQ broker, and what a run reports about it.</summary>
internal sealed class DeployedBroker(string name, ProcessRef address, MessageLedger ledger)
{
    /// <summary>Returns the value of a reference in an application's settings, or null if it is not one.</summary>
    public string? Resolve(string reference) =>
        RabbitMqOptions.References(name).FirstOrDefault(one => one.Reference == reference).Value;

    /// <summary>Counts the confirmed messages that the broker has lost.</summary>
    public ServerContents Inspect() =>
        new()
        {
            RolledBack = [.. ledger.RolledBack],
            HasCommits = ledger.FirstConfirms.Exists(confirm => confirm.IsAcknowledged),
            RollbacksUnknownBecause =
                !address.IsUp && ledger.HoldsConfirmed ? $"{name} was down when the run ended."
                : ledger.HasLostWithoutConfirms
                    ? $"{name} lost messages that were published without confirms."
                : null,
            Rows = null,
            RowsError = null,
            Workload = null,
        };

    /// <summary>Returns a warning for the first restart that lost messages on which a publisher relied.</summary>
    public IEnumerable<ExpectationOutcome> Warnings(ScenarioCell cell) =>
        from loss in ledger.Losses.Take(1)
        select ApplicationVerdicts.HeldAt(cell, $"{name} keeps its messages", [name]) with
        {
            // A survey omits the warnings of components, and must show this one.
            IsOfComponent = false,
            IsWarning = true,
            Judgement = Judgement.Failed,
            Was = $"{loss.Count} lost",
            Because =
                $"At {loss.At}, {name} started without {loss.Count} of its messages. A message survives only "
                + "if it is persistent, is in a durable queue, and has reached a disk that is kept. Only a quorum "
                + "queue syncs a message before it confirms it.",
            At = loss.At,
        };
}
