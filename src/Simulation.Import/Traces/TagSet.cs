using System.Text.Json;

namespace Simulation.Import.Traces;

/// <summary>The meaning of an attribute. Attributes without one are never decoded.</summary>
internal enum Tag
{
    Unknown,
    Service,
    Instance,
    Deployment,
    Namespace,
    ServiceNamespace,
    Environment,
    Cloud,
    Region,
    Zone,
    Kind,
    Method,
    Route,
    Url,
    Statement,
    Peer,
    PeerNamespace,
    RpcService,
    RpcMethod,
    Host,
    Port,
    Database,
    DatabaseName,
    DatabaseOperation,
    Keyspace,
    Broker,
    Topic,
    HttpStatus,
    GrpcStatus,
    Status,
    Error,
    ErrorMessage,
    Exception,
    EventName,
    EventMessage,
    ResponseFlags,
    ResendCount,
    SamplerType,
    SamplerParameter,
}

/// <summary>The attributes of a span or resource, under the current and earlier semantic conventions.</summary>
internal sealed class TagSet
{
    /// <summary>The attribute names of each tag. If several are present, the first one listed is used.</summary>
    private static readonly Utf8Table<(Tag Tag, int Rank)> ByName = new(
        new (Tag Tag, string Names)[]
        {
            (Tag.Service, "service.name"),
            (Tag.Instance, "service.instance.id k8s.pod.name k8s.pod.uid faas.instance container.id"),
            (Tag.Instance, "host.name host.id hostname node_id ip"),
            (Tag.Deployment, "k8s.deployment.name k8s.statefulset.name"),
            (Tag.Namespace, "k8s.namespace.name"),
            (Tag.ServiceNamespace, "service.namespace"),
            (Tag.Environment, "deployment.environment.name deployment.environment"),
            (Tag.Cloud, "cloud.provider"),
            (
                Tag.Region,
                "cloud.region k8s.node.label.topology.kubernetes.io/region topology.kubernetes.io/region"
            ),
            (Tag.Zone, "cloud.availability_zone cloud.zone"),
            (Tag.Zone, "k8s.node.label.topology.kubernetes.io/zone topology.kubernetes.io/zone"),
            (Tag.Kind, "span.kind"),
            (Tag.Method, "http.request.method http.method"),
            (Tag.Route, "http.route url.template"),
            (Tag.Url, "url.full http.url url.path http.target http.path"),
            (Tag.Statement, "db.query.text db.statement sql.query cassandra.query"),
            (Tag.Peer, "peer.service service.peer.name"),
            (Tag.PeerNamespace, "service.peer.namespace"),
            (Tag.RpcService, "rpc.service"),
            (Tag.RpcMethod, "rpc.method"),
            (Tag.Host, "server.address net.peer.name peer.hostname http.host network.peer.address"),
            (Tag.Host, "net.sock.peer.addr net.peer.ip"),
            (Tag.Port, "server.port net.peer.port network.peer.port net.sock.peer.port peer.port"),
            (Tag.Database, "db.system.name db.system db.type"),
            (Tag.DatabaseName, "db.namespace db.name db.instance"),
            (Tag.DatabaseOperation, "db.operation.name db.operation"),
            (Tag.Keyspace, "cassandra.keyspace db.cassandra.keyspace"),
            (Tag.Broker, "messaging.system"),
            (Tag.Topic, "messaging.destination.template messaging.destination.name messaging.destination"),
            (Tag.Topic, "message_bus.destination kafka.topic"),
            (Tag.HttpStatus, "http.response.status_code http.status_code status"),
            (
                Tag.GrpcStatus,
                "rpc.grpc.status_code grpc.status_code rpc.status_code rpc.response.status_code"
            ),
            (Tag.Status, "otel.status_code"),
            (Tag.Error, "error.type error"),
            (Tag.ErrorMessage, "otel.status_description error.message exception.message error.object"),
            (Tag.Exception, "exception.type error.kind"),
            (Tag.EventName, "event"),
            (Tag.EventMessage, "message"),
            (Tag.ResponseFlags, "response_flags"),
            (Tag.ResendCount, "http.request.resend_count http.resend_count http.retry_count"),
            (Tag.SamplerType, "sampler.type"),
            (Tag.SamplerParameter, "sampler.param"),
        }
            .SelectMany(row => row.Names.Split(' ').Select(name => (Name: name, row.Tag)))
            .Select((entry, rank) => (entry.Name, (entry.Tag, rank)))
    );

    private readonly (string? Value, int Rank)[] _values = new (string?, int)[(int)Tag.SamplerParameter + 1];

    /// <summary>
    /// The tag's value, or null. Only <see cref="Tag.Error"/> can be empty, which Zipkin uses as a flag.
    /// </summary>
    public string? this[Tag tag] => _values[(int)tag].Value;

    public void Clear() => Array.Clear(_values);

    /// <summary>Sets a value that any attribute with the same meaning overrides.</summary>
    public void SetDefault(Tag tag, string? value) => Set((tag, int.MaxValue), value);

    /// <summary>Reads a list of key-value objects (OTLP and Jaeger) or a map (Zipkin).</summary>
    public void Read(ref JsonCursor json)
    {
        if (json.Token == JsonTokenType.StartArray)
        {
            while (json.NextObject())
            {
                ReadPair(ref json);
            }
        }
        else if (json.Token == JsonTokenType.StartObject)
        {
            while (json.NextProperty(ByName, out (Tag Tag, int Rank) key))
            {
                Set(key, ReadValue(ref json, key.Tag != Tag.Unknown));
            }
        }
    }

    private static string? ReadValue(ref JsonCursor json, bool isNeeded)
    {
        if (!isNeeded)
        {
            json.Skip();
            return null;
        }

        if (json.Token != JsonTokenType.StartObject)
        {
            return json.ReadText();
        }

        string? value = null;
        while (json.NextProperty(Fields.ByName, out Field field))
        {
            value = ReadValue(ref json, field == Field.Value) ?? value;
        }

        return value;
    }

    private void ReadPair(ref JsonCursor json)
    {
        (Tag Tag, int Rank)? key = null;
        string? value = null;
        while (json.NextProperty(Fields.ByName, out Field field))
        {
            if (field == Field.Key && json.Token == JsonTokenType.String)
            {
                key = ByName.Find(json.Bytes);
            }
            else
            {
                value = ReadValue(ref json, field == Field.Value && key?.Tag != Tag.Unknown) ?? value;
            }
        }

        Set(key ?? default, value);
    }

    private void Set((Tag Tag, int Rank) key, string? value)
    {
        ref (string? Value, int Rank) slot = ref _values[(int)key.Tag];
        if (
            value is not null
            && (value.Length > 0 || key.Tag == Tag.Error)
            && (slot.Value is null || key.Rank < slot.Rank)
        )
        {
            slot = (value, key.Rank);
        }
    }
}
