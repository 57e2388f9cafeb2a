using Simulation.Components.Stores;
using Simulation.Components.Workloads;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>
/// Records one run of a workload's function as a request. It failed if the function ended with an error, or if its last
/// call failed. The last call is the last one to end, or else one that the function then began and did not wait for.
/// </summary>
internal sealed class RecordedRequest(Workload workload, int client, SimTime start)
{
    private readonly int _index = workload.Runs!.Invoke(
        client,
        workload.Plan.Function!,
        null,
        Value.Nil,
        start
    );
    private Dictionary<
        (string, ScriptMethod, string?),
        (SimTime FailedAt, List<SimTime> Starts)
    >? _failedCalls;
    private SimTime _lastCallAt;
    private SimTime _lastReplyAt = start;
    private string? _error;
    private bool _hasFailedCall;
    private bool _awaitsReply;
    private bool _hasReturned;
    private bool _isComplete;

    // A rollback always succeeds, and must not hide the failure that caused it.
    public void OnCallStarted(ScriptCall call, SimTime now)
    {
        _awaitsReply |= call.Method != ScriptMethod.Rollback;
        _lastCallAt = now;
    }

    public void OnCallEnded(ScriptCall call, KvReply reply, SimTime now)
    {
        if (call.Method != ScriptMethod.Rollback)
        {
            (_awaitsReply, _lastReplyAt, _error) = (false, now, call.ErrorIn(reply));
            _hasFailedCall |= _error is not null && !IsAnswer(_error);
            TrackRetries(call, now);
            CompleteIfDecided(now);
        }
    }

    public void OnEnded(ScriptFailure? failure, SimTime now)
    {
        _hasReturned = true;
        if (failure is not null)
        {
            (_awaitsReply, _lastReplyAt, _error) = (false, now, failure.Reason);
        }

        CompleteIfDecided(now);
    }

    /// <summary>Returns whether an error is a definite response, such as an aborted transaction.</summary>
    private static bool IsAnswer(string error) => Operation.IsAnswer(Outcome.Refused, error);

    /// <summary>Records the failed attempts of a call that succeeds more than a timeout after the first.</summary>
    private void TrackRetries(ScriptCall call, SimTime now)
    {
        // A repeated write may have a new key, but a read of another key is no retry.
        (string, ScriptMethod, string?) same = (
            call.Component.Name,
            call.Method,
            call.IsWrite ? null : call.Key
        );
        if (_error is not null)
        {
            (_failedCalls ??= []).TryAdd(same, (now, []));
            _failedCalls[same].Starts.Add(_lastCallAt);
        }
        else if (
            _failedCalls is not null
            && _failedCalls.Remove(same, out (SimTime FailedAt, List<SimTime> Starts) attempts)
            && now - attempts.FailedAt > workload.Plan.Timeout
        )
        {
            workload.Stalls.AddRange(attempts.Starts);
        }
    }

    private void CompleteIfDecided(SimTime now)
    {
        if (_hasReturned && !_awaitsReply && !_isComplete)
        {
            _isComplete = true;
            // An abort must not be recorded as a refusal, which would make it count as an answered request.
            Outcome outcome =
                _error is null ? Outcome.Succeeded
                : _hasFailedCall || IsAnswer(_error) ? Outcome.Lost
                : Outcome.Refused;
            workload.Runs!.Complete(
                _index,
                outcome,
                Value.Of((now - _lastReplyAt).Nanoseconds),
                _lastReplyAt,
                _error
            );
        }
    }
}
