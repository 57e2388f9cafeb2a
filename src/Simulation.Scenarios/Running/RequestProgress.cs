using Simulation.Histories;
using Simulation.Kernel.Time;
using Simulation.Measurement.Expressions;
using Simulation.Measurement.Facts;
using Simulation.Results.Running;

namespace Simulation.Scenarios.Running;

/// <summary>The progress of one kind of operation on one shard after all faults have healed.</summary>
/// <param name="name">The kind and the shard.</param>
/// <param name="allowed">The time from the healing to the deadline.</param>
internal sealed class RequestProgress(string name, Window allowed)
{
    /// <summary>The number of failures below which a rare request may only have been unlucky.</summary>
    private const int FailuresMin = 3;

    private SimTime _lastFailure;

    /// <summary>The kind and the shard, such as <c>write on shard 2 of db</c>.</summary>
    public string Name => name;

    /// <summary>The time of the first response, or null if there was none.</summary>
    public SimTime? FirstAnswer { get; private set; }

    /// <summary>The number of requests that failed, of those sent before the first one that got a response.</summary>
    public int Failures { get; private set; }

    /// <summary>Whether requests never succeeded, or failed until the deadline, but were too few to decide.</summary>
    public bool LacksEvidence =>
        Failures is > 0 and < FailuresMin
        && (FirstAnswer is null || (FirstAnswer > allowed.End && _lastFailure >= allowed.End));

    /// <summary>The verdict. Failures that end well before the deadline do not show that it was missed.</summary>
    public Judgement Judgement =>
        LacksEvidence ? Judgement.Unknown
        : FirstAnswer <= allowed.End || Failures < FailuresMin ? Judgement.Held
        : _lastFailure >= allowed.End ? Judgement.Failed
        : FirstAnswer is not null ? Judgement.Held
        : _lastFailure >= allowed.End - (allowed.Length / 10) ? Judgement.Failed
        : Judgement.Unknown;

    /// <summary>Returns the progress of each kind and shard that a workload requested after the healing.</summary>
    public static IEnumerable<RequestProgress> Of(WorkloadRecord record, Window allowed)
    {
        SortedDictionary<string, RequestProgress> all = new(StringComparer.Ordinal);
        foreach (Operation operation in record.History.InvokedIn(allowed.Start, record.End))
        {
            foreach (string? shard in ShardsOf(operation, record.Truth).DefaultIfEmpty())
            {
                string key = shard is null ? operation.Function : $"{operation.Function} on {shard}";
                if (!all.TryGetValue(key, out RequestProgress? progress))
                {
                    all[key] = progress = new RequestProgress(key, allowed);
                }

                progress.Add(operation, record.End);
            }
        }

        return all.Values;
    }

    private static IEnumerable<string> ShardsOf(Operation operation, GroundTruth? truth) =>
        (operation, truth?.ShardOf) switch
        {
            ({ IsOfLog: true, Key: { } partition }, _) => [$"partition {partition}"],
            ({ Function: Functions.Transaction }, { } shardOf) => operation
                .Argument.Items.ToArray()
                .Select(step => step.Items is [_, var key, ..] ? shardOf(key.AsText ?? key.ToString()) : null)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal),
            ({ Key: { } key }, { } shardOf) => [shardOf(key)],
            _ => [],
        };

    /// <summary>Counts a request. One that is still in flight has failed if it waited half the allowed time.</summary>
    private void Add(Operation operation, SimTime runEnd)
    {
        SimTime ended = operation.Completed ?? runEnd;
        if (operation.IsAnswered)
        {
            FirstAnswer = FirstAnswer < ended ? FirstAnswer : ended;
        }
        else if (
            FirstAnswer is null
            && (operation.Completed is not null || ended - operation.Invoked >= allowed.Length / 2)
        )
        {
            Failures++;
            _lastFailure = ended > _lastFailure ? ended : _lastFailure;
        }
    }
}
