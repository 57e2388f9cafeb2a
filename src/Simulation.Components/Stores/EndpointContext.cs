using Simulation.Kernel.Metrics;

namespace Simulation.Components.Stores;

/// <summary>The endpoint that a request is for. Gateways and services without endpoints pass it on.</summary>
/// <param name="Name">The endpoint's name, or null for the service's first endpoint.</param>
internal sealed record EndpointContext(string? Name)
{
    /// <summary>
    /// The seed from which the endpoint decides which steps run. Every attempt of a call has the same seed. Null for
    /// a request that has not passed an endpoint.
    /// </summary>
    public ulong? Seed { get; init; }

    /// <summary>The workload whose client sent the request, or null if a component sent it.</summary>
    public string? Workload { get; init; }

    /// <summary>The request at the first endpoint on the path, or null if this request has not passed one.</summary>
    public EntryRequest? Entry { get; init; }
}

/// <summary>Records what a request causes from its entry endpoint on, for metrics and the write audit.</summary>
/// <param name="request">The request that arrived at the entry endpoint.</param>
/// <param name="counterOf">Returns the entry endpoint's counter for a component.</param>
internal sealed class EntryRequest(KvRequest request, Func<string, CountSeries> counterOf)
{
    private readonly HashSet<string> _reached = new(StringComparer.Ordinal);
    private Dictionary<ulong, int>? _positionsBySeed;

    /// <summary>Records a step's own write as an effect of the request.</summary>
    /// <param name="write">The write's number.</param>
    /// <param name="seed">The step's seed. A retry has the same one, so the audit can find duplicates.</param>
    public void RecordWrite(WriteLedger ledger, string caller, string target, int write, ulong seed)
    {
        _positionsBySeed ??= [];
        _positionsBySeed.TryAdd(seed, _positionsBySeed.Count);
        WriteRoute route = new(caller, target, $"write {_positionsBySeed[seed]}", WriteKind.OfStep)
        {
            Workload = request.Endpoint?.Workload,
        };
        ledger.RecorderFor(route).Sent(write, request.Operation);
    }

    /// <summary>Records a call to a component.</summary>
    public void Reach(string component)
    {
        if (_reached.Add(component))
        {
            counterOf(component).Add();
        }
    }
}
