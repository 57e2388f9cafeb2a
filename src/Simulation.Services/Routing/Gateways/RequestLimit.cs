using Simulation.Components.Services.Policies;
using Simulation.Components.Stores;
using Simulation.Kernel;
using Simulation.Kernel.Events;
using Simulation.Kernel.Nodes;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing.Gateways;

/// <summary>
/// One gateway replica's rate limiter, with a token bucket per client, per key or for all requests.
/// </summary>
/// <param name="options">The rate limit options.</param>
/// <param name="loop">The event loop that provides the time.</param>
internal sealed class RequestLimit(GatewayLimit options, EventLoop loop)
{
    private readonly Dictionary<string, Bucket> _buckets = new(StringComparer.Ordinal);

    /// <summary>Returns whether to admit a request.</summary>
    public bool TryAdmit(string bucketKey)
    {
        if (!_buckets.TryGetValue(bucketKey, out Bucket? bucket))
        {
            bucket = new Bucket(new TokenBucket(loop, options.Rate, options.Burst), loop.Now);
            _buckets.Add(bucketKey, bucket);
        }

        if (!bucket.Tokens.AttemptAcquire(1).IsAcquired)
        {
            return false;
        }

        bucket.AdmittedCount++;
        Int128 earned = (Int128)(loop.Now - bucket.Since).Nanoseconds * options.Rate.Events;
        Invariant.That(
            (Int128)(bucket.AdmittedCount - options.Burst) * options.Rate.Per.Nanoseconds <= earned
        );
        return true;
    }

    /// <summary>Returns the key of the bucket that a request counts against.</summary>
    public static string BucketKeyOf(GatewayLimit options, ProcessRef source, KvRequest request) =>
        options.By switch
        {
            LimitedBy.Client => source.Name,
            LimitedBy.Key => request.Key,
            _ => "all",
        };

    private sealed class Bucket(TokenBucket tokens, SimTime since)
    {
        public TokenBucket Tokens => tokens;

        public SimTime Since => since;

        /// <summary>The number of admitted requests.</summary>
        public long AdmittedCount { get; set; }
    }
}
