using System.Globalization;
using Simulation.Applications.Amqp.Wire;
using Simulation.Applications.Servers;
using Simulation.Components.Queues.State;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Applications.Amqp.Routing;

/// <summary>A message that an application has published.</summary>
/// <param name="RoutingKeys">The routing key, followed by those of the CC and BCC headers.</param>
internal sealed record AmqpMessage(
    string Exchange,
    string[] RoutingKeys,
    MessageProperties Properties,
    byte[] Body
) : QueuedMessage("", Value.Nil, Applied.Nothing)
{
    /// <summary>The record of the publisher confirm, or null if the channel has no confirms.</summary>
    public Commit? Confirm { get; init; }

    /// <summary>The ID of this copy of the message in its queue, or zero if it is not in one.</summary>
    public long Id { get; init; }

    /// <summary>The ID that the copy had in its first queue. A dead letter keeps it.</summary>
    public long? FirstId { get; init; }

    /// <summary>The <c>expiration</c> property, or null if it is absent or invalid.</summary>
    internal override SimDuration? Ttl =>
        long.TryParse(
            Properties[Property.Expiration] as string,
            NumberStyles.None,
            CultureInfo.InvariantCulture,
            out long milliseconds
        )
        && milliseconds <= QueueDefinition.MillisecondsMax
            ? 1.Milliseconds * milliseconds
            : null;

    internal override int Priority => Properties[Property.Priority] as byte? ?? 0;

    internal override int BodyBytes => Body.Length;

    /// <summary>The entries for <c>x-death</c>, newest first. RabbitMQ 4 ignores those that a client sends.</summary>
    private FieldTable[] Deaths { get; init; } = [];

    /// <summary>Returns a copy in which a header is set, or removed if the value is null.</summary>
    public AmqpMessage WithHeader(string name, object? value)
    {
        var headers = new FieldTable(Properties.Headers.Where(header => header.Key != name));
        if (value is not null)
        {
            headers.Add(name, value);
        }

        return this with
        {
            Properties = Properties.With(Property.Headers, headers),
        };
    }

    /// <summary>Returns whether a dead letter has left a queue without being rejected since.</summary>
    public bool WouldCycleTo(string queue) =>
        Deaths
            .TakeWhile(death => death.Text("reason") != "rejected")
            .Any(death => death.Text("queue") == queue);

    /// <summary>Returns the message that a queue publishes to its dead-letter exchange.</summary>
    public AmqpMessage ToDeadLetter(QueueDefinition queue, DeathReason reason, long unixSeconds)
    {
        string cause = reason switch
        {
            DeathReason.Rejected => "rejected",
            DeathReason.Expired => "expired",
            DeathReason.MaxLength => "maxlen",
            _ => "delivery_limit",
        };
        FieldTable? earlier = Deaths.FirstOrDefault(one =>
            one.Text("queue") == queue.Name && one.Text("reason") == cause
        );
        var death = new FieldTable(earlier)
        {
            ["count"] = Scalar.Of((earlier?.Integer("count") ?? 0) + 1),
            ["reason"] = cause,
            ["queue"] = queue.Name,
        };
        object[] keys = [RoutingKeys[0], .. Properties.Headers.Find("CC") as object[] ?? []];
        death.TryAdd("time", Scalar.Timestamp(unixSeconds));
        death.TryAdd("exchange", Exchange);
        death.TryAdd("routing-keys", keys);
        if (Properties[Property.Expiration] is { } expiration)
        {
            death.TryAdd("original-expiration", expiration);
        }

        FieldTable[] deaths = [death, .. Deaths.Where(one => one != earlier)];
        var headers = new FieldTable(Properties.Headers) { ["x-death"] = deaths };
        foreach (string field in (string[])["reason", "queue", "exchange"])
        {
            headers.TryAdd("x-first-death-" + field, death[field]);
            headers["x-last-death-" + field] = death[field];
        }

        AmqpMessage letter = this with
        {
            Deaths = deaths,
            Exchange = queue.DeadLetterExchange!,
            Properties = Properties.With(Property.Headers, headers).With(Property.Expiration, null),
        };
        return queue.DeadLetterKey is { } key
            ? letter.WithHeader("CC", null) with
            {
                RoutingKeys = [key],
            }
            : letter;
    }
}
