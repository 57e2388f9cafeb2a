using Simulation.Components.Stores;
using Simulation.Histories;
using Simulation.Kernel.Time;

namespace Simulation.Components.Scripts;

/// <summary>
/// Records one run of a workload's function as a request. It failed if the function ended with an error, or if its last
/// call failed. The last call is the last one to end, or else one that the function then began and did not wait for.
/// </summary>
internal sealed class RecordedRequest(HistoryRecorder recorder, int client, string function, SimTime start)
{
    private readonly int _index = recorder.Invoke(client, function, null, Value.Nil, start);
    private SimTime _lastReplyAt = start;
    private string? _error;
    private bool _awaitsReply;
    private bool _hasReturned;
    private bool _isComplete;

    // A rollback always succeeds, and must not hide the failure that caused it.
    public void OnCallStarted(ScriptCall call) => _awaitsReply |= call.Method != ScriptMethod.Rollback;

    public void OnCallEnded(ScriptCall call, KvReply reply, SimTime now)
    {
        if (call.Method != ScriptMethod.Rollback)
        {
            (_awaitsReply, _lastReplyAt, _error) = (false, now, call.ErrorIn(reply));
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

    private void CompleteIfDecided(SimTime now)
    {
        if (_hasReturned && !_awaitsReply && !_isComplete)
        {
            _isComplete = true;
            Outcome outcome = _error is null ? Outcome.Succeeded : Outcome.Lost;
            recorder.Complete(
                _index,
                outcome,
                Value.Of((now - _lastReplyAt).Nanoseconds),
                _lastReplyAt,
                _error
            );
        }
    }
}
