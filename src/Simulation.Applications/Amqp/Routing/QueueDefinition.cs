using Simulation.Applications.Amqp.Wire;
using Simulation.Components.Queues.State;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>A queue's declaration, and the meaning of its arguments.</summary>
internal sealed record QueueDefinition(
    string Host,
    string Name,
    bool IsDurable,
    bool AutoDeletes,
    FieldTable Arguments
) : Definition(Host, Name, IsDurable, AutoDeletes, Arguments)
{
    /// <summary>The longest TTL that RabbitMQ accepts, which is ten years.</summary>
    public const long MillisecondsMax = 315_360_000_000;

    private const string Classic = "classic";
    private const string Quorum = "quorum";

    /// <summary>The arguments. The last seven choose a storage format or nodes, which a client cannot see.</summary>
    private static readonly Argument[] Known =
    [
        new("x-queue-type", value => value is Classic or Quorum),
        new("x-message-ttl", Between(0, MillisecondsMax)),
        new("x-expires", Between(1, MillisecondsMax)),
        new("x-consumer-timeout", Between(0, MillisecondsMax)),
        new("x-max-length", Between(0)),
        new("x-max-length-bytes", Between(0)),
        new("x-overflow", value => value is "drop-head" or "reject-publish" or "reject-publish-dlx"),
        new("x-dead-letter-exchange", value => value is string),
        new("x-dead-letter-routing-key", value => value is string),
        new("x-dead-letter-strategy", value => value is "at-most-once" or "at-least-once", Quorum),
        new("x-delivery-limit", Between(long.MinValue), Quorum),
        new("x-single-active-consumer", value => value is bool),
        new("x-max-priority", Between(0, byte.MaxValue), Classic),
        new("x-queue-mode", value => value is "default" or "lazy", Classic),
        new("x-queue-version", Between(1, 2), Classic),
        new("x-max-in-memory-length", Between(0), Quorum),
        new("x-max-in-memory-bytes", Between(0), Quorum),
        new("x-quorum-initial-group-size", Between(1), Quorum),
        new("x-queue-leader-locator", value => value is string),
        new("x-queue-master-locator", value => value is string, Classic),
    ];

    /// <summary>The connection that owns an exclusive queue, or null.</summary>
    public object? Owner { get; init; }

    public override string Label => $"queue '{Name}' in vhost '{Host}'";

    public bool IsQuorum => Type == Quorum;

    public string? DeadLetterExchange => Arguments.Text("x-dead-letter-exchange");

    public string? DeadLetterKey => Arguments.Text("x-dead-letter-routing-key");

    public bool DeadLettersAtLeastOnce =>
        Arguments.Text("x-dead-letter-strategy") == "at-least-once" && RejectsOverflow;

    /// <summary>Whether a full queue dead-letters the messages that it rejects.</summary>
    public bool DeadLettersOverflow => Arguments.Text("x-overflow") == "reject-publish-dlx" && !IsQuorum;

    public bool HasSingleActiveConsumer => Arguments.Find("x-single-active-consumer") is true;

    /// <summary>The time without use after which the queue is deleted, or null.</summary>
    public SimDuration? IdleTimeout => DurationOf("x-expires");

    public SimDuration? ConsumerTimeout => DurationOf("x-consumer-timeout");

    protected override IEnumerable<(string Name, object? Value)> OwnSettings =>
        Known
            .Where(one => one.Name != "x-consumer-timeout")
            .Select(one => (one.Name, one.Name == "x-queue-type" ? Type : Arguments.Find(one.Name)));

    private string Type => Arguments.Text("x-queue-type") ?? Classic;

    private bool RejectsOverflow => Arguments.Text("x-overflow") == "reject-publish" || DeadLettersOverflow;

    /// <summary>Returns the options of the queue model.</summary>
    public QueueRules ToRules()
    {
        int? deliveryLimit = CountOf("x-delivery-limit") ?? new QueueRules().DeliveryLimit;
        return new QueueRules
        {
            IsReplicated = IsQuorum,
            DeliveryLimit = IsQuorum && deliveryLimit >= 0 ? deliveryLimit : null,
            MaxLength = CountOf("x-max-length"),
            MaxBytes = Arguments.Integer("x-max-length-bytes") is < long.MaxValue / 100 and var bytes
                ? bytes
                : null,
            MaxPriority = CountOf("x-max-priority") ?? 0,
            RejectsOverflow = RejectsOverflow,
            MessageTtl = DurationOf("x-message-ttl"),
        };
    }

    /// <summary>Throws unless the queue has the given owner, where null means that it is not exclusive.</summary>
    public void RequireOwner(object? owner)
    {
        if (Owner != owner)
        {
            throw new AmqpException(
                ReplyCode.ResourceLocked,
                $"cannot obtain exclusive access to locked {Label}"
            );
        }
    }

    /// <summary>Throws if RabbitMQ would refuse the declaration, or if an argument is not simulated.</summary>
    public void Validate()
    {
        if (Type == "stream")
        {
            throw new UnsupportedFeatureException("streams (x-queue-type: stream)");
        }

        foreach ((string name, object value) in Arguments.Where(one => one.Key is ['x', '-', ..]))
        {
            Argument argument = Array.Find(Known, one => one.Name == name)
                ?? throw new UnsupportedFeatureException($"the queue argument {name}");
            if (!argument.Accepts(value) || (argument.QueueType ?? Type) != Type)
            {
                throw AmqpException.Precondition($"invalid arg '{name}' for {Label} of queue type {Type}");
            }
        }

        string? invalid = this switch
        {
            { DeadLetterKey: not null, DeadLetterExchange: null } => "arg 'x-dead-letter-routing-key'",
            { IsQuorum: true, AutoDeletes: true } => "property 'auto-delete'",
            { IsQuorum: true, Owner: not null } => "property 'exclusive-owner'",
            { IsQuorum: true, IsDurable: false } => "property 'non-durable'",
            { IsQuorum: true, Name: "" } => "property 'server-named'",
            _ => null,
        };
        if (invalid is not null)
        {
            throw AmqpException.Precondition($"invalid {invalid} for {Label}");
        }
    }

    private static Func<object, bool> Between(long min, long max = long.MaxValue) =>
        value => value is Scalar { Integer: { } number } && number >= min && number <= max;

    private int? CountOf(string name) =>
        Arguments.Integer(name) is { } count ? int.CreateSaturating(count) : null;

    private SimDuration? DurationOf(string name) => 1.Milliseconds * Arguments.Integer(name);

    /// <summary>An argument with its valid values, and the queue type that has it if not both do.</summary>
    private sealed record Argument(string Name, Func<object, bool> Accepts, string? QueueType = null);
}
