using System.Globalization;
using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Native.Promise;
using Jint.Runtime;
using Simulation.Components.Scripts;
using Simulation.Scripts.Api;
using Simulation.Scripts.Rewriting;

namespace Simulation.Scripts.Running;

/// <summary>Separates failed calls, which a script may handle, from mistakes, which end the run.</summary>
/// <remarks>
/// Jint reports caught errors only in its debug mode. Instead, every catch block and rejection handler passes its
/// error to <see cref="Inspect"/>.
/// </remarks>
internal sealed class ScriptErrors
{
    private const string FramePrefix = "    at script:";

    private readonly Interpreter _interpreter;
    private readonly CallErrorType _callError;
    private readonly JsValue _then;
    private readonly ObjectInstance[] _mistakeTypes;
    private readonly List<(JsValue Promise, JsValue Error, IScriptHost Host)> _unhandled = [];

    /// <summary>The latest thrown value and its origin, for values that have no stack trace.</summary>
    private (JsValue? Value, ScriptSite Site) _latest;

    public ScriptErrors(Interpreter interpreter)
    {
        _interpreter = interpreter;
        _callError = new CallErrorType(interpreter);
        _mistakeTypes =
        [
            interpreter.PrototypeOf("TypeError"),
            interpreter.PrototypeOf("ReferenceError"),
            interpreter.PrototypeOf("RangeError"),
        ];
        ObjectInstance promise = interpreter.PrototypeOf("Promise");
        _then = promise.Get("then");
        interpreter.Define(promise, "then", (self, arguments) =>
            _then.Call(self, [arguments.At(0), Inspecting(arguments.At(1))])
        );
        interpreter.Engine.Advanced.PromiseRejectionTracker += (_, change) => Track(change);
    }

    public static string FormatFrame(ScriptSite site) => $"{FramePrefix}{site.Line}:{site.Column}\n";

    /// <summary>Returns the failure that an error represents, or null if it is not a failed call.</summary>
    public static ScriptFailure? FailureOf(JsValue error) =>
        error switch
        {
            CallError failed => failed.Failure,

            // Promise.any failed because all its calls did.
            JsError all
                when all.Get("errors") is JsArray { Length: > 0 } errors
                    && errors.All(one => one is CallError) => FailureOf(errors[0]),
            _ => null,
        };

    public void InstallGlobals()
    {
        _interpreter.Engine.SetValue("CallError", (JsValue)_callError);
        _interpreter.Define(_interpreter.Engine.Global, Hooks.Thrown, (_, arguments) =>
            Inspect(arguments[0])
        );
        _interpreter.Define(_interpreter.Engine.Global, "fail", (_, arguments) =>
            throw new JavaScriptException(_callError.Construct(arguments, _callError))
        );
    }

    public JsValue CreateCallError(ScriptFailure failure, bool isUnknown) =>
        new CallError(_callError, failure, isUnknown);

    /// <summary>Calls a function of the script, and passes on its result or error when it has finished.</summary>
    public void Await(
        JsValue function,
        JsValue[] arguments,
        Action<JsValue> onResult,
        Action<JsValue> onError,
        JsValue? receiver = null
    )
    {
        JsValue result;
        try
        {
            result = function.Call(receiver ?? JsValue.Undefined, arguments);
        }
        catch (JavaScriptException thrown)
        {
            onError(Inspect(thrown.Error));
            return;
        }

        if (result.IsPromise())
        {
            _then.Call(result, [Callback(onResult), Callback(error => onError(Inspect(error)))]);
        }
        else
        {
            onResult(result);
        }
    }

    /// <summary>Passes on the result or error of each promise. Any other value is a result.</summary>
    public void AwaitEach(JsArray promises, Action<JsValue> onResult, Action<JsValue> onError)
    {
        JsValue[] handlers = [Callback(onResult), Callback(error => onError(Inspect(error)))];
        foreach (JsValue one in promises)
        {
            if (one.IsPromise())
            {
                _then.Call(one, handlers);
            }
            else
            {
                onResult(one);
            }
        }
    }

    /// <summary>Reports the failed calls that have no handler after all jobs. Any other error ends the run.</summary>
    public void ThrowIfUnhandled()
    {
        foreach ((_, JsValue error, IScriptHost host) in _unhandled)
        {
            host.ReportUnhandled(FailureOf(error) ?? throw Uncaught(error));
        }

        _unhandled.Clear();
    }

    public ScriptException Uncaught(JsValue error)
    {
        ScriptSite site = OriginOf(error)
            ?? (ReferenceEquals(error, _latest.Value) ? _latest.Site : _interpreter.Site);
        string text = Mistake.Shorten(ScriptValues.Display(error));
        return _interpreter.Stop(
            site,
            text switch
            {
                _ when !IsMistake(error) =>
                    $"uncaught {text}: catch it, or call fail(reason) to fail only the request",
                _ when text.Contains("call stack size", StringComparison.Ordinal) => ScriptLimits.TooDeep,
                _ when text.Contains("of null", StringComparison.Ordinal) =>
                    $"{text}: test for null first, which is the value of an absent key",
                _ => text,
            }
        );
    }

    private static ScriptSite? OriginOf(JsValue error) =>
        error is JsError
        && error.Get("stack") is JsString stack
        && stack.ToString().Split(FramePrefix) is [_, var frame, ..]
        && frame.Split(':') is [var first, var second]
        && int.TryParse(first, CultureInfo.InvariantCulture, out int line)
        && int.TryParse(second, CultureInfo.InvariantCulture, out int column)
            ? new ScriptSite(line, column)
            : null;

    private bool IsMistake(JsValue error) =>
        error is JsError thrown && Array.IndexOf(_mistakeTypes, thrown.Prototype) >= 0;

    private JsValue Inspect(JsValue error)
    {
        _interpreter.Limits.Charge(ScriptLimits.CallCost);
        if (!ReferenceEquals(error, _latest.Value))
        {
            _latest = (error, _interpreter.CallSite);
        }

        return IsMistake(error) ? throw Uncaught(error) : error;
    }

    private JsValue Inspecting(JsValue handler) =>
        handler.IsCallable()
            ? _interpreter.Function(arguments => handler.Call(Inspect(arguments.At(0))))
            : handler;

    private JsValue Callback(Action<JsValue> action) =>
        _interpreter.Function(arguments =>
        {
            action(arguments.At(0));
            return JsValue.Undefined;
        });

    private void Track(PromiseRejectionTrackerEventArgs change)
    {
        if (change.Operation == PromiseRejectionOperation.Handle)
        {
            _unhandled.RemoveAll(one => ReferenceEquals(one.Promise, change.Promise));
        }
        else
        {
            _unhandled.Add((change.Promise, Inspect(change.Value ?? JsValue.Undefined), _interpreter.Host));
        }
    }
}
