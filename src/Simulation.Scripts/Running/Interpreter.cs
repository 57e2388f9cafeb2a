using System.Globalization;
using System.Runtime.CompilerServices;
using Acornima.Ast;
using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Runtime;
using Jint.Runtime.Descriptors;
using Jint.Runtime.Interop;
using Simulation.Components.Scripts;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Scripts.Api;

namespace Simulation.Scripts.Running;

/// <summary>A Jint engine that runs in turns on the simulation's thread, and knows each job's host.</summary>
internal sealed class Interpreter : JobCallbackHooks
{
    private const int JobCost = 10;

    private readonly ScriptText _source;
    private readonly Func<SimTime> _now;
    private readonly Queue<Turn> _turns = new();
    private IScriptHost? _host;

    /// <summary>Whether a turn is running. It stays set after a mistake, so that no more code runs.</summary>
    private bool _isRunning;

    public Interpreter(ExecutableScript script, ScriptText source, Func<SimTime> now)
    {
        (Script, _source, _now) = (script, source, now);
        Limits = new ScriptLimits(problem => Stop(Site, problem));
        var options = new Options
        {
            Strict = true,
            Culture = CultureInfo.InvariantCulture,
            TimeZone = TimeZoneInfo.Utc,
            TimeSystem = new NodeTimeSystem(() => Host.Now),
        };
        options.DisableStringCompilation();
        options.SetBuildCallStackHandler(
            (_, location, _) => ScriptErrors.FormatFrame(script.SiteOf(location.Start))
        );
        options.Host.JobCallbacks = this;
        Limits.ApplyTo(options);

        // Jint copies this option for compiling patterns, but reads it again for each match. See RegexTimeouts.
        options.Constraints.RegexTimeout = Timeout.InfiniteTimeSpan;
        Engine = new Engine(options);
        options.Constraints.RegexTimeout = ScriptLimits.RegexTimeout;
        Values = new ScriptValues(this);
        Errors = new ScriptErrors(this);
    }

    public ExecutableScript Script { get; }

    public Engine Engine { get; }

    public ScriptLimits Limits { get; }

    public ScriptValues Values { get; }

    public ScriptErrors Errors { get; }

    /// <summary>Whether the top-level variables are being initialized.</summary>
    public bool IsAtTopLevel { get; set; }

    /// <summary>The host of the execution that the running code belongs to.</summary>
    public IScriptHost Host => _host ?? throw new InvariantViolation("script code runs in a turn");

    /// <summary>The host, for a call or a metric. The top level would repeat those in every heap.</summary>
    public IScriptHost HostForEffect => IsAtTopLevel ? throw Stop(Mistake.AtTopLevel.ToString()) : Host;

    /// <summary>The position of the code that ran last.</summary>
    public ScriptSite Site => Script.SiteOf(GetLastSyntaxElement(Engine));

    /// <summary>The position of the call of the running API function. Read it before running other code.</summary>
    public ScriptSite CallSite => Script.CallSiteOf(GetLastSyntaxElement(Engine));

    /// <summary>Runs an action and then all promise jobs. During another turn, it queues the action.</summary>
    public void Run(IScriptHost host, Action action)
    {
        _turns.Enqueue(new Turn(host, action));
        if (_isRunning)
        {
            return;
        }

        _isRunning = true;
        Limits.AdvanceTo(_now());
        try
        {
            while (_turns.TryDequeue(out Turn? turn))
            {
                _host = turn.Host;
                Engine.Constraints.Reset();
                turn.Action();
                Engine.Advanced.ProcessTasks();
                Errors.ThrowIfUnhandled();
            }
        }
        catch (JavaScriptException thrown)
        {
            throw Errors.Uncaught(thrown.Error);
        }
        catch (Exception failure)
            when (failure is not ScriptException && ScriptLimits.Explain(failure) is { } problem)
        {
            throw new ScriptException(_source, Site, problem) { IsTimeLimit = failure is TimeoutException };
        }

        (_isRunning, _host) = (false, null);
    }

    /// <summary>Returns the exception that ends the run because of the current call.</summary>
    public ScriptException Stop(string problem) => Stop(CallSite, problem);

    public ScriptException Stop(ScriptSite site, string problem) => new(_source, site, problem);

    public JsValue Function(Func<JsValue[], JsValue> body) =>
        new ClrFunction(Engine, "", (_, arguments) => body(arguments));

    /// <summary>Adds or replaces a method. The body receives <c>this</c> and the arguments.</summary>
    public void Define(ObjectInstance owner, string name, Func<JsValue, JsValue[], JsValue> body) =>
        owner.DefineOwnProperty(
            name,
            new PropertyDescriptor(new ClrFunction(Engine, name, body), PropertyFlag.NonEnumerable)
        );

    public ObjectInstance Global(string name) => Engine.Global.Get(name).AsObject();

    public ObjectInstance PrototypeOf(string type) => Global(type).Get("prototype").AsObject();

    protected override object? Capture(Engine engine)
    {
        Limits.Charge(JobCost);
        return _host;
    }

    protected override object? Enter(Engine engine, object hostDefined)
    {
        IScriptHost? outer = _host;
        _host = (IScriptHost)hostDefined;
        return outer;
    }

    protected override void Exit(Engine engine, object? token) => _host = (IScriptHost?)token;

    /// <summary>Jint's public stack trace is slow, and lacks the frames of tail calls.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern Node? GetLastSyntaxElement(Engine engine);

    private sealed record Turn(IScriptHost Host, Action Action);
}
