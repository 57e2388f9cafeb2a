using System.Globalization;
using Simulation.Components;
using Simulation.Components.Calls;
using Simulation.Components.Waits;
using Simulation.Kernel;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;
using Simulation.Messaging.Logs;

namespace Simulation.Messaging.Sagas;

/// <summary>The configuration shared by the services of a choreographed saga.</summary>
/// <param name="saga">The steps and their databases.</param>
/// <param name="topic">The log that carries the services' events.</param>
/// <param name="tracker">The progress tracker.</param>
internal sealed class ChoreographyLayout(SagaLayout saga, LogLayout topic, ChoreographyTracker tracker)
{
    public World World => saga.World;

    public string Name => saga.Name;

    public SagaOptions Options => saga.Options;

    public SagaMeters Meters => saga.Meters;

    public LogLayout Topic => topic;

    public ChoreographyTracker Tracker => tracker;

    /// <summary>The latest wait for the topic of each saga that a client waits for. It is for reports only.</summary>
    public Dictionary<int, OpenWait> Waits { get; } = [];

    public int StepCount => saga.Options.Steps.Count;

    /// <summary>The deduplication window for received events. Null disables deduplication.</summary>
    public SimDuration? DeduplicationWindow =>
        saga.Options.Outbox is { } outbox ? outbox.Seen : saga.Options.Keys;

    /// <summary>
    /// The gateways, which accept client requests and relay outboxes. The list is complete after deployment.
    /// </summary>
    public List<ProcessRef> Gateways { get; } = [];

    /// <summary>Returns the gateway on a node.</summary>
    public ProcessRef GatewayOn(Node node) => Gateways.First(desk => ReferenceEquals(desk.Node, node));

    /// <summary>Creates a client for a step's database.</summary>
    public TransactionCaller CreateStoreCaller(
        int step,
        ProcessRef self,
        CallContext callContext,
        Action<TransactionCallResult> onEnded
    ) =>
        new(
            callContext,
            CandidateOrder.SortByProximity(self.Node.Place, self.Index, saga.Stores[step].Replicas),
            onEnded
        );

    /// <inheritdoc cref="SagaLayout.RecorderFor"/>
    public WriteRecorder RecorderFor(int step, WriteKind kind) => saga.RecorderFor(step, kind);

    /// <summary>Returns the first step that uses the same database as the given step.</summary>
    public int FirstWithStoreOf(int step) => saga.Stores.ToList().IndexOf(saga.Stores[step]);

    /// <summary>
    /// Returns the database key of the list that records a step's executions and compensations.
    /// </summary>
    public string StepListKeyOf(int id, int step) =>
        string.Create(CultureInfo.InvariantCulture, $"{Name} {id}.{step}");

    /// <summary>Returns the record key for a saga's events, which keeps them in one partition.</summary>
    public string RecordKeyOf(int id) => string.Create(CultureInfo.InvariantCulture, $"{Name} {id}");

    /// <summary>
    /// Returns whether a record key belongs to this component. Others can send to the same log.
    /// </summary>
    public bool BelongsToSaga(string topic) => topic.StartsWith(Name + " ", StringComparison.Ordinal);

    /// <summary>Returns the key of an event's outbox row.</summary>
    public string OutboxKeyOf(Node node, SagaEvent sagaEvent) => OutboxPrefixOf(node) + sagaEvent.Name;

    /// <summary>Returns the key prefix of a node's outbox rows.</summary>
    public string OutboxPrefixOf(Node node) =>
        string.Create(CultureInfo.InvariantCulture, $"{OutboxRangeStart}{node.Index}/");

    /// <summary>The key prefix of all outbox rows, which is also the start of their range.</summary>
    public string OutboxRangeStart => $"outbox {Name}/";

    /// <summary>The exclusive end of the outbox's key range.</summary>
    public string OutboxRangeEnd => $"outbox {Name}0";
}
