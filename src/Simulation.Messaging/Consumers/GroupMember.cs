using System.Globalization;
using Simulation.Components.Calls;
using Simulation.Kernel;
using Simulation.Kernel.Networking;
using Simulation.Kernel.Nodes;
using Simulation.Messaging.Logs;
using Simulation.Messaging.Logs.Cluster;
using Simulation.Messaging.Producers;

namespace Simulation.Messaging.Consumers;

/// <summary>
/// The process of one consumer group member. It dispatches messages and timers to its parts.
/// </summary>
internal sealed class GroupMember(int number, GroupConfig groupConfig) : Process
{
    private BrokerConnections _brokerConnections = null!;
    private CoordinatorFinder _finder = null!;
    private GroupCoordinatorClient _coordinatorClient = null!;
    private RecordFetcher _fetcher = null!;
    private IMessageProcessor _processor = null!;
    private MessageOutput? _output;
    private PollLoop _pollLoop = null!;

    /// <summary>Whether records that the member has forwarded are still in flight.</summary>
    public bool HasOutputInFlight => _output?.InFlightCount > 0;

    /// <inheritdoc/>
    public override string Describe() =>
        groupConfig.IsStatic
            ? string.Create(
                CultureInfo.InvariantCulture,
                $"{groupConfig.Options.InstanceId}-{number}: {_pollLoop.Describe()}"
            )
            : _pollLoop.Describe();

    /// <inheritdoc/>
    protected override void OnStart()
    {
        _pollLoop = new PollLoop(groupConfig, Address, CreateTimer);

        // The poll after every timer notices the drain.
        CreateDrainTimer(() => { });
        Connection Open(int broker) => Connect(groupConfig.Log.Brokers[broker]);
        _brokerConnections = new BrokerConnections(Open, number, CreateTimer, groupConfig.Log.Brokers.Count)
        {
            MetadataMaxAge = groupConfig.Options.MetadataMaxAge ?? BrokerConnections.DefaultMetadataMaxAge,
            RequestTimeout = groupConfig.Options.RequestTimeout ?? BrokerConnections.DefaultRequestTimeout,
        };
        _finder = new CoordinatorFinder(_brokerConnections, Address, CreateTimer, Disconnect);
        _coordinatorClient = new GroupCoordinatorClient(
            groupConfig,
            _brokerConnections,
            new CoordinatorConnection(
                groupConfig,
                _brokerConnections,
                _finder,
                Open,
                Address.Node.Clock,
                CreateTimer
            ),
            _pollLoop,
            Address,
            CreateTimer
        );
        _fetcher = new RecordFetcher(
            _brokerConnections,
            groupConfig.Options.Start ?? StartRule.Latest,
            groupConfig.Options.Isolation == ReadRule.ReadCommitted,
            groupConfig.Tracker,
            Address.Node.Clock,
            CreateTimer,
            (partition, offset) => _pollLoop.ResetPosition(partition, offset)
        );
        CreateProcessor();
        _pollLoop.Begin(
            _coordinatorClient,
            _fetcher,
            _processor,
            new OffsetCommitTracker(groupConfig, World, Address),
            _output
        );
        _brokerConnections.RequestMetadata();
    }

    private void CreateProcessor()
    {
        var effects = new EffectLog(World, Address, groupConfig.Options.Of);
        _output = groupConfig.OutputLog is { } output ? CreateOutput(output, effects) : null;
        var calls = new CallContext((target, message) => Send(target, message), CreateTimer, Address);
        _processor = groupConfig.ProcessorFactory?.Invoke(Address, calls, Random, _pollLoop.OnProcessed)
            ?? new MessageProcessor(
                groupConfig.Options,
                groupConfig.Effects!,
                effects,
                _output,
                calls,
                _pollLoop.OnProcessed
            )
            {
                AfterReply = _pollLoop.Poll,
                Crash = Crash,
            };
    }

    private void Disconnect(int broker)
    {
        _brokerConnections.Disconnect(broker);
        _fetcher.OnBrokerLost(broker);
    }

    private void Crash()
    {
        groupConfig.Meters.RecordCrash();
        groupConfig.Tracker.ReleaseAll(Address);
        Exit(groupConfig.Options.EffectiveRestartAfter);
    }

    private MessageOutput CreateOutput(LogLayout output, EffectLog effects)
    {
        var context = new ProducerContext(
            broker => Connect(output.Brokers[broker]),
            CreateTimer,
            Random,
            Address.Node.Clock
        );
        return new MessageOutput(
            groupConfig,
            output,
            context,
            Address,
            effects,
            _pollLoop.OnTransactionEnded
        );
    }

    /// <inheritdoc/>
    protected override void OnMessage(ProcessRef source, object message)
    {
        if (!_processor.TryHandle(source, message))
        {
            throw new InvariantViolation($"a consumer understands {message}");
        }

        _pollLoop.Poll();
    }

    /// <inheritdoc/>
    protected override void OnMessage(Connection connection, object message)
    {
        if (
            _output?.Sender.TryHandle(connection, message) == true
            || _coordinatorClient.TryHandle(connection, message)
        )
        {
            _pollLoop.Poll();
        }
        else if (_brokerConnections.BrokerOf(connection) is { } broker)
        {
            if (message is ClusterImage image)
            {
                _brokerConnections.OnMetadata(image);
                _coordinatorClient.OnMetadata();
            }
            else if (message is FoundCoordinator found)
            {
                _finder.OnAnswered(broker);
                _coordinatorClient.OnCoordinatorFound(found.Broker);
            }
            else
            {
                _fetcher.Take(broker, (FetchReply)message);
            }

            _pollLoop.Poll();
        }
    }

    /// <inheritdoc/>
    protected override void OnReset(Connection connection)
    {
        if (
            _output?.Sender.TryHandleReset(connection) != true
            && !_coordinatorClient.TryHandleReset(connection)
            && _brokerConnections.BrokerOf(connection) is { } broker
        )
        {
            Disconnect(broker);
        }
    }

    /// <inheritdoc/>
    protected override void OnTimer(ProcessTimer timer)
    {
        base.OnTimer(timer);
        _pollLoop.Poll();
    }
}
