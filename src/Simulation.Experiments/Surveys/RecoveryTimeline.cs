using Simulation.Kernel.Time;
using Simulation.Reports.Surveys;
using Simulation.Results.Running;

namespace Simulation.Experiments.Surveys;

/// <summary>The requests of one workload in the period in which it should recover from a fault.</summary>
internal sealed class RecoveryTimeline
{
    private const int BucketCount = 30;

    /// <summary>The number of buckets at the end that must be healthy to show a recovery.</summary>
    private const int HealthyBucketsMin = 5;

    private const double ExtraErrorsMax = 0.01;

    /// <summary>The latency that shows a backlog, as opposed to a leader in a more distant region.</summary>
    private static readonly SimDuration ExtraLatencyMax = 1.Seconds;

    private readonly List<Bucket> _buckets = [];
    private readonly SimDuration _start;
    private readonly SimDuration _step;

    /// <summary>Summarizes the requests that started in a period.</summary>
    public RecoveryTimeline(RequestTable requests, (SimDuration Start, SimDuration End) period)
    {
        SimTime start = SimTime.Zero + period.Start;
        _start = period.Start;
        _step = (period.End - period.Start) / BucketCount;
        for (int index = 0; index < BucketCount; index++)
        {
            TimedRequest[] sent =
            [
                .. requests.InvokedIn(start + (_step * index), start + (_step * (index + 1))),
            ];
            SimDuration[] failures =
            [
                .. sent.Where(one => !one.IsAnswered).Select(one => one.Invoked - start),
            ];
            SimDuration median = sent.Where(one => one.IsAnswered)
                .Select(one => one.Latency)
                .Order()
                .ElementAtOrDefault((sent.Length - failures.Length) / 2);
            _buckets.Add(new Bucket(sent.Length, failures.Length, failures.LastOrDefault(), median));
        }
    }

    /// <summary>Returns the recovery, or null without requests or if most of them fail in the baseline.</summary>
    /// <remarks>The outage ends where the running sum of bad requests, less the tolerated ones, is highest.</remarks>
    /// <param name="outageEnd">The time of the run at which the RTO ended, or null. It confirms a late end.</param>
    public SurveyRecovery? RelativeTo(RecoveryTimeline baseline, SimDuration? outageEnd = null)
    {
        double usual =
            (double)baseline._buckets.Sum(one => one.Failed) / baseline._buckets.Sum(one => one.Requests);
        int lastUsed = _buckets.FindLastIndex(one => one.Requests > 0);
        if (lastUsed < 0 || usual is not <= 0.5)
        {
            return null;
        }

        SimDuration slow = (baseline._buckets.Max(one => one.Median) * 2) + ExtraLatencyMax;
        (double Excess, int Index, SimDuration End) peak = (0, -1, SimDuration.Zero);
        (double excess, int requests) = (0, 0);
        foreach ((int index, Bucket bucket) in _buckets.Index())
        {
            bool isSlow = bucket.Median > slow;
            requests += bucket.Requests;
            excess +=
                (isSlow ? bucket.Requests : bucket.Failed)
                - (bucket.Requests * ((1.5 * usual) + ExtraErrorsMax));
            if (excess > Math.Max(peak.Excess, 3 * Math.Sqrt(usual * requests)))
            {
                peak = (excess, index, isSlow ? _step * (index + 1) : bucket.LastFailure);
            }
        }

        // An RTO that ended much earlier does not cover the slow or failed requests that followed.
        bool isConfirmed = outageEnd + _step >= _start + peak.End;
        return new SurveyRecovery(
            peak.End,
            isConfirmed || peak.Index < Math.Min(lastUsed, BucketCount - HealthyBucketsMin)
        );
    }

    private readonly record struct Bucket(
        int Requests,
        int Failed,
        SimDuration LastFailure,
        SimDuration Median
    );
}
