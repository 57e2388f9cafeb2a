using Jint;
using Jint.Native;
using Jint.Native.Promise;
using Jint.Runtime;
using Simulation.Components.Scripts;

namespace Simulation.Scripts.Running;

/// <summary>One call of <c>Promise.quorum</c>, which fails once too few of its promises are left.</summary>
internal sealed class Quorum
{
    private readonly Interpreter _interpreter;
    private readonly ScriptSite _site;
    private readonly ManualPromise _result;
    private readonly List<JsValue> _values = [];
    private readonly double _needed;
    private readonly string _error;

    /// <summary>The number of promises that have not failed.</summary>
    private long _possible;
    private bool _isSettled;

    private Quorum(Interpreter interpreter, JsValue promises, JsValue count)
    {
        (_interpreter, _site) = (interpreter, interpreter.CallSite);
        if (promises is not JsArray all || (all.Length > 1 && all.All(one => one.IsUndefined())))
        {
            throw interpreter.Values.Refuse(
                promises,
                _site,
                "the argument of a quorum must be an array of promises",
                "write replicas.map(r => r.method()), without 'send' or braces"
            );
        }

        _possible = all.Length;
        _needed =
            count.IsUndefined() ? (_possible / 2) + 1
            : count.IsNumber() && count.AsNumber() is >= 0 and var given && double.IsInteger(given) ? given
            : throw interpreter.Values.Refuse(
                count,
                _site,
                "the size of a quorum must be an integer",
                "round it with Math.floor"
            );
        _error = _needed > _possible ? "quorum larger than its array" : "no quorum";
        _result = interpreter.Engine.Advanced.RegisterPromise();
        SettleIfDecided();
        interpreter.Errors.AwaitEach(all, OnResult, OnError);
    }

    public static void Install(Interpreter interpreter) =>
        interpreter.Define(interpreter.Global("Promise"), "quorum", (_, given) =>
            new Quorum(interpreter, given.At(0), given.At(1))._result.Promise
        );

    private void OnResult(JsValue value)
    {
        _values.Add(value);
        SettleIfDecided();
    }

    private void OnError(JsValue error)
    {
        _possible -= ScriptErrors.FailureOf(error) is null ? throw _interpreter.Errors.Uncaught(error) : 1;
        SettleIfDecided();
    }

    private void SettleIfDecided()
    {
        bool isReached = _values.Count >= _needed;
        if (_isSettled || (!isReached && _possible >= _needed))
        {
            return;
        }

        _isSettled = true;
        JsValue outcome = isReached
            ? new JsArray(_interpreter.Engine, [.. _values])
            : _interpreter.Errors.CreateCallError(new(_error, "Promise.quorum", _site), isUnknown: true);
        _interpreter.Run(_interpreter.Host, () => (isReached ? _result.Resolve : _result.Reject)(outcome));
    }
}
