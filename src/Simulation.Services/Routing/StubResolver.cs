using Simulation.Components.Calls;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing;

/// <summary>
/// A client's DNS resolver. It queries the name servers in turn until one replies, and caches the answer for
/// its TTL, or longer if none replies.
/// </summary>
/// <remarks>
/// The first answer comes from an intermediate cache, so a random part of its TTL remains (RFC 1035, section
/// 3.2.1). Otherwise all clients, which start together, would learn of a change together.
/// </remarks>
internal sealed class StubResolver : Route
{
    /// <summary>Source: Microsoft, "DNS client resolution timeouts". Windows queries again after one second.</summary>
    private static readonly SimDuration QueryTimeout = 1.Seconds;

    private readonly NameService _service;
    private readonly RouteClient _client;
    private readonly ProcessTimer _timer;
    private readonly bool _ignoresTtl;
    private Action? _proceed;
    private DnsAnswer? _cachedAnswer;
    private SimTime _expiresAt = SimTime.Zero;
    private SimTime _answeredAt;
    private long _queryNumber;
    private int _attemptCount;
    private int _version;

    /// <summary>Creates a resolver with an empty cache.</summary>
    /// <param name="service">The name service to query.</param>
    /// <param name="client">The client. Its random stream decides whether it ignores TTLs and how much of the
    /// first TTL remains.</param>
    public StubResolver(NameService service, RouteClient client)
    {
        _service = service;
        _client = client;
        _timer = client.Line.CreateTimer("dns", OnLookupTimeout);
        _ignoresTtl = service.Options.IgnoreTtl.Happens(client.Random);
    }

    /// <inheritdoc/>
    public override bool IsFresh =>
        _cachedAnswer is not null && (_ignoresTtl || _client.Line.Monotonic < _expiresAt);

    /// <inheritdoc/>
    public override IReadOnlyList<ProcessRef> DiscoveredReplicas => _cachedAnswer?.Replicas ?? [];

    /// <inheritdoc/>
    public override bool ChoosesRegion => true;

    /// <inheritdoc/>
    public override ProcessRef? AwaitedServer => IsFresh ? null : _service.Servers[0];

    /// <inheritdoc/>
    public override int Version => _version;

    /// <inheritdoc/>
    public override void WhenLookupFails(Action proceed) => _proceed = proceed;

    /// <inheritdoc/>
    public override void Resolve()
    {
        if (!_timer.IsSet)
        {
            _attemptCount = 0;
            SendQuery();
        }
    }

    /// <inheritdoc/>
    public override bool TryHandle(ProcessRef source, IRoutingUpdate update)
    {
        if (update is not DnsAnswer answer || !_service.Servers.Contains(source))
        {
            return false;
        }

        bool isPushed = answer.Number == 0;
        if (isPushed || (answer.Number == _queryNumber && _timer.IsSet))
        {
            CacheAnswer(answer, isPushed);
        }

        return true;
    }

    private void OnLookupTimeout()
    {
        _attemptCount++;
        bool isStale =
            _service.Options.ServeStale
            && _cachedAnswer is not null
            && _attemptCount >= 2 * _service.Servers.Count;
        if (!isStale)
        {
            SendQuery();
            return;
        }

        // RFC 8767, section 5: serve a stale answer for 30 seconds before querying again.
        _expiresAt = _client.Line.Monotonic + 30.Seconds;
        _proceed?.Invoke();
    }

    private void CacheAnswer(DnsAnswer answer, bool isPushed)
    {
        if (!isPushed)
        {
            _timer.Cancel();
        }

        _expiresAt = answer.TimeToLive is { } ttl
            ? _client.Line.Monotonic + (_cachedAnswer is null ? RandomRemainder(ttl) : ttl)
            : SimTime.MaxValue;
        bool hasChanged = _cachedAnswer is null || !_cachedAnswer.Replicas.SequenceEqual(answer.Replicas);
        bool isForced =
            _cachedAnswer is not null
            && answer.ChangedAt >= _answeredAt
            && _cachedAnswer.Endpoint != answer.Endpoint;
        if (isForced)
        {
            _service.RecordClientMoved(_service.Now - answer.ChangedAt);
        }

        _cachedAnswer = answer;
        _answeredAt = _service.Now;
        _version += hasChanged ? 1 : 0;
    }

    private SimDuration RandomRemainder(SimDuration ttl) =>
        ttl > SimDuration.Zero ? ttl - new SimDuration(_client.Random.NextBelow(ttl.Nanoseconds)) : ttl;

    private void SendQuery()
    {
        _queryNumber++;
        int server = (_client.Number + _attemptCount) % _service.Servers.Count;
        _client.Line.Send(_service.Servers[server], new DnsQuery(_queryNumber, _client.Number));
        _timer.Set(QueryTimeout);
    }
}
