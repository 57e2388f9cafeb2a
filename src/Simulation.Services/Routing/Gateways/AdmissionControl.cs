using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Kernel.Time;

namespace Simulation.Services.Routing.Gateways;

/// <summary>Rejects requests at random, with a probability that grows with the recent failure rate.</summary>
/// <remarks>
/// Source: Envoy, "Admission control", with an aggression of 1; Beyer et al., "Site Reliability Engineering",
/// 2016, chapter 21, "Client-Side Throttling".
/// </remarks>
/// <param name="options">The load shedding options.</param>
/// <param name="random">The random stream for rejections.</param>
internal sealed class AdmissionControl(GatewayShed options, RandomStream random)
{
    private readonly Queue<Bucket> _buckets = new();
    private Bucket? _currentBucket;
    private long _requests;
    private long _successes;

    /// <summary>Returns whether to admit a request.</summary>
    public bool ShouldAdmit(SimTime now)
    {
        DropExpired(now);
        bool isAdmitted = !new Ratio((int)RejectionProbability()).Happens(random);
        if (options.Throttle is not null)
        {
            // With client-side throttling, locally rejected requests also count as requests.
            CountRequest(now, successes: 0);
        }

        return isAdmitted;
    }

    /// <summary>Records the outcome of an admitted request.</summary>
    public void RecordOutcome(SimTime now, bool isSuccess)
    {
        if (options.Throttle is null)
        {
            CountRequest(now, isSuccess ? 1 : 0);
        }
        else if (isSuccess)
        {
            BucketAt(now).Successes++;
            _successes++;
        }
    }

    /// <summary>Returns the current rejection probability in millionths.</summary>
    private long RejectionProbability()
    {
        long whole = Ratio.One.Millionths;
        if (options.Throttle is { } factor)
        {
            return Math.Max(0, _requests - factor * _successes) * whole / (_requests + 1);
        }

        // The number of requests at which the successes would just meet the threshold.
        long enough = _successes * whole / options.Below.Millionths;
        return Math.Min(options.Most.Millionths, Math.Max(0, _requests - enough) * whole / (_requests + 1));
    }

    private void CountRequest(SimTime now, int successes)
    {
        Bucket second = BucketAt(now);
        second.Requests++;
        second.Successes += successes;
        _requests++;
        _successes += successes;
    }

    private Bucket BucketAt(SimTime now)
    {
        if (_currentBucket is null || now >= _currentBucket.Since + 1.Seconds)
        {
            _currentBucket = new Bucket(now);
            _buckets.Enqueue(_currentBucket);
        }

        return _currentBucket;
    }

    private void DropExpired(SimTime now)
    {
        while (_buckets.TryPeek(out Bucket? oldest) && now >= oldest.Since + options.Window)
        {
            _buckets.Dequeue();
            _requests -= oldest.Requests;
            _successes -= oldest.Successes;
        }
    }

    /// <summary>The counts for one second.</summary>
    private sealed class Bucket(SimTime since)
    {
        public SimTime Since => since;

        public long Requests { get; set; }

        public long Successes { get; set; }
    }
}
