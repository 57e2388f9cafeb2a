using Simulation.Import.Model;

namespace Simulation.Import.Writing;

/// <summary>Writes each topic or queue of a broker, with a consumer group for each endpoint that handles it.</summary>
/// <param name="callTimeout">A timeout that is longer than any client waits, which means no timeout.</param>
/// <param name="hasOnlyStores">Whether the model has no services or traced times.</param>
internal sealed class BrokerWriter(
    ScenarioDraft draft,
    TopologyWriter topology,
    long callTimeout,
    bool hasOnlyStores
)
{
    private const int UsualCopies = 3;

    // The defaults of a producer's 'linger' and 'attempt-timeout'.
    private const long LingerNanoseconds = 5_000_000;
    private const long AttemptNanoseconds = 30_000_000_000;

    /// <summary>The messages that a replica handles at once, if neither facts nor traces show it.</summary>
    private const int AssumedConcurrency = 8;
    private const int MembersMax = 256;

    private readonly YamlText _text = draft.Text;

    /// <summary>Returns the traced times of publishing, without the linger time that a log's producer adds.</summary>
    public static long[] PublishTimeOf(EndpointModel topic) =>
        Array.ConvertAll(topic.ServiceTime.Value, time =>
            Math.Max(0, time - (IsLog(topic) ? LingerNanoseconds : 0))
        );

    /// <summary>Returns a producer's keys for a delivery timeout, which must cover lingering and one attempt.</summary>
    public static string ProducerWith(long timeout)
    {
        long attempt = timeout - LingerNanoseconds;
        string delivery = $"timeout: {Numbers.Timeout(timeout)}";
        return attempt < AttemptNanoseconds
            ? $"{{{delivery}, attempt-timeout: {Numbers.Timeout(attempt)}}}"
            : $"{{{delivery}}}";
    }

    public void Write(ServiceModel broker, StoreModel store)
    {
        foreach (EndpointModel topic in broker.Endpoints)
        {
            string name = ScenarioDraft.AddressOf(topic);
            TopicModel settings = store
                .Topics.GetValueOrDefault(topic.Queue ?? "", store.TopicDefaults)
                .Over(store.TopicDefaults);
            bool isLog = IsLog(topic);
            _text
                .Line(2, $"{name}:", $"{store.Product.Value.Name} {topic.Queue}".TrimEnd())
                .Line(4, "kind: message-broker");
            topology.WriteRunsOn(broker, 4, $"components.{name}");
            draft.WriteStorage(broker, name, canRestartEmpty: false);
            if (!hasOnlyStores)
            {
                _text.Line(4, "disk: {fsync: 1us}", "the traced times include the disk");
            }

            if (isLog)
            {
                WriteLog(topic, settings, store);
            }
            else
            {
                WriteQueue(topic, settings);
            }

            topic.Dependencies.ForEach(delivery => WriteConsumers(delivery, isLog));
            if (broker.Replicas.IsAssumed)
            {
                draft.Assumed.Add(
                    new(Assumption.Replicas, broker.Name)
                    {
                        Path = $"components.{name}.runs-on",
                        Value = Numbers.Count(broker.Replicas.Value, "node"),
                    }
                );
            }

            if (name != broker.Name)
            {
                draft.Assumed.Add(
                    new(Assumption.SharedBroker, broker.Name)
                    {
                        Path = $"components.{name}",
                        Value = broker.Name,
                    }
                );
            }
        }

        draft.Assumed.Add(new(Assumption.Brokers, broker.Name));
    }

    /// <summary>The consumers of one queue compete, so only a log can give every message to several.</summary>
    private static bool IsLog(EndpointModel topic) =>
        topic.Service.Store!.Product.Value == StoreProduct.Kafka || topic.Dependencies.Count > 1;

    /// <summary>Allows twice the traced peak, because a long run has larger bursts than a capture.</summary>
    private static int MembersOf(Dependency delivery)
    {
        ServiceModel service = delivery.Target.Service;
        long each = service.Workers.Value ?? (service.PeakConcurrency * 2) ?? AssumedConcurrency;
        return (int)Math.Clamp(each * service.Replicas.Value, 1, MembersMax);
    }

    private static AssumedValue Assumed(EndpointModel topic, string key, string value) =>
        new(Assumption.Durability, topic.Service.Name)
        {
            Path = $"components.{ScenarioDraft.AddressOf(topic)}.{key}",
            Value = value,
        };

    private void WriteLog(EndpointModel topic, TopicModel settings, StoreModel store)
    {
        int copies = Math.Min(settings.Copies?.Value ?? UsualCopies, topic.Service.Replicas.Value);
        int inSync = Math.Min(settings.MinInSync?.Value ?? 1, copies);
        Sourced<int> partitions = settings.Partitions
            ?? new(topic.Dependencies.Select(MembersOf).Append(copies).Max());
        _text.Line(4, $"partitions: {partitions.Value}", Assumption.Brokers.OriginOf(partitions));
        if (settings.Copies is null && copies > inSync)
        {
            draft.WriteAssumed(Assumed(topic, "replicas", $"{copies}"), worse: $"{inSync}");
        }
        else
        {
            _text.Line(4, $"replicas: {copies}", settings.Copies?.Origin);
        }

        if (inSync > 1)
        {
            _text.Line(4, $"min-in-sync: {inSync}", settings.MinInSync!.Origin);
        }

        if (
            settings.OffsetCopies is { } offsets
            && offsets.Value < Math.Min(UsualCopies, topic.Service.Replicas.Value)
        )
        {
            _text.Line(4, $"offset-replicas: {offsets.Value}", offsets.Origin);
        }

        if (store.Product.Value != StoreProduct.Kafka)
        {
            _text.Line(4, "flush: always");
            return;
        }

        draft.Assumed.Add(
            new(Assumption.PowerLoss, topic.Service.Name)
            {
                Path = $"components.{ScenarioDraft.AddressOf(topic)}.flush",
                Value = "in the background",
                Alternative = "always",
            }
        );
    }

    private void WriteQueue(EndpointModel queue, TopicModel settings)
    {
        if (settings.Copies is { Value: > 1 } copies)
        {
            _text.Line(4, "mode: quorum-queue").Line(4, $"replicas: {copies.Value}", copies.Origin);
        }
        else if (settings.Copies is null && queue.Service.Replicas.Value >= UsualCopies)
        {
            draft.WriteAssumed(Assumed(queue, "mode", "quorum-queue"), worse: "classic-queue");
        }
        else
        {
            _text.Line(4, "mode: classic-queue");
        }
    }

    private void WriteConsumers(Dependency delivery, bool isLog)
    {
        (string topic, ServiceModel service) = (
            ScenarioDraft.AddressOf(delivery.Caller),
            delivery.Target.Service
        );
        bool isOnly = delivery.Caller.Dependencies.Count(other => other.Target.Service == service) == 1;
        string name = $"{topic}_to_{service.Name}{(isOnly ? "" : "_" + delivery.Target.Name)}";
        _text.Line(2, $"{name}:", delivery.Exists.Origin).Line(4, "kind: consumers").Line(4, $"of: {topic}");
        topology.WriteRunsOn(service, 4, $"components.{name}");
        _text
            .Line(4, $"into: {ScenarioDraft.AddressOf(service)}")
            .Line(4, $"endpoint: {delivery.Target.Name}")
            .Line(4, $"members: {MembersOf(delivery)}", $"assumed: {Assumption.Brokers.Id}")
            .Line(4, "work: 1us")
            .Line(4, $"call-timeout: {Numbers.Timeout(delivery.Timeout.Value ?? callTimeout)}")
            .Line(4, isLog ? "start: earliest" : "prefetch: 1");
    }
}
