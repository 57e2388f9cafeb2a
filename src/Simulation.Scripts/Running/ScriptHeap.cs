using Jint;
using Jint.Native;
using Jint.Native.Promise;
using Jint.Runtime;
using Simulation.Components.Scripts;
using Simulation.Histories;
using Simulation.Kernel;
using Simulation.Kernel.Time;
using Simulation.Scripts.Api;

namespace Simulation.Scripts.Running;

/// <summary>A script's top-level variables and global API. The first execution initializes them.</summary>
internal sealed class ScriptHeap(ExecutableScript script, ScriptPlan plan, Func<SimTime> now) : IScriptHeap
{
    private readonly Interpreter _interpreter = new(script, plan.Script.Source, now);
    private Dictionary<string, Export>? _exports;
    private ActorInstance? _actor;

    private ScriptValues Values => _interpreter.Values;

    public void Start(IScriptHost host, string function, Value argument, string? key = null) =>
        _interpreter.Run(host, () =>
        {
            _exports ??= Initialize();
            (JsValue body, ScriptSite site) = _exports.GetValueOrDefault(function)
                ?? throw new InvariantViolation("a function that runs is exported");
            if (host is ActorTask task)
            {
                (_actor ??= new(_interpreter, body)).Call(task, argument.Items);
                return;
            }

            if (!body.IsCallable())
            {
                throw Values.Refuse(
                    body,
                    site,
                    $"'{function}' must be a function",
                    $"write 'export async function {function}()'"
                );
            }

            _interpreter.Errors.Await(
                body,
                key is null ? [Values.Decode(argument)] : [Values.Decode(argument), key],
                result =>
                    End(
                        host,
                        result is UnusableValue
                            ? Value.Nil
                            : Values.Encode(result, site, isForDisplay: key is null),
                        null
                    ),
                error =>
                    End(
                        host,
                        Value.Nil,
                        ScriptErrors.FailureOf(error) ?? throw _interpreter.Errors.Uncaught(error)
                    )
            );
        });

    public IReadOnlyList<string> DescribeFields(IScriptHost host)
    {
        List<string> fields = [];
        _interpreter.Run(host, () => fields.AddRange(_actor?.DescribeFields() ?? []));
        return fields;
    }

    private void End(IScriptHost host, Value result, ScriptFailure? failure) =>
        _interpreter.Run(host, () => host.End(result, failure));

    private Dictionary<string, Export> Initialize()
    {
        BuiltIns.Restrict(_interpreter);
        _interpreter.Errors.InstallGlobals();
        InstallApi(_interpreter.Engine);
        _interpreter.IsAtTopLevel = true;
        JsArray values = _interpreter.Engine.Evaluate(script.Prepared).Call().AsArray();
        _interpreter.IsAtTopLevel = false;
        return script
            .Outline.Declarations.Where(one => one.IsExported)
            .ToDictionary(
                one => one.Name,
                one => new Export(values[script.Outline.Exports.IndexOf(one.Name)], one.Site),
                StringComparer.Ordinal
            );
    }

    private void InstallApi(Engine engine)
    {
        var bindings = plan.Components.ToDictionary(
            one => one.Name,
            one => new ComponentBinding(_interpreter, one),
            StringComparer.Ordinal
        );
        foreach (ScriptComponent component in plan.Components)
        {
            string name = ScriptComponent.IdentifierOf(component.Name);
            if (ScriptGlobals.IsComponent(name))
            {
                engine.Advanced.AddLazyGlobal(name, _ => bindings[component.Name].CreateObject());
            }
        }

        if (plan.Components.All(one => ScriptComponent.IdentifierOf(one.Name) != ScriptClass.Self))
        {
            engine.Advanced.AddLazyGlobal(ScriptClass.Self, _ =>
                new SelfBinding(_interpreter).CreateObject(bindings)
            );
        }

        Quorum.Install(_interpreter);
        var console = new JsObject(engine);
        foreach (string method in ScriptGlobals.ConsoleMethods)
        {
            console.FastSetDataProperty(method, _interpreter.Function(Log));
        }

        engine.SetValue("console", (JsValue)console);
        engine.SetValue("params", engine.Intrinsics.Object.Get("freeze").Call(Values.Parse(plan.Parameters)));
        engine.SetValue("sleep", _interpreter.Function(Sleep));
        engine.SetValue("check", _interpreter.Function(Check));
        engine.SetValue("count", _interpreter.Function(Count));
        engine.SetValue("timing", _interpreter.Function(Time));
    }

    private JsValue Sleep(JsValue[] arguments)
    {
        ScriptSite site = _interpreter.CallSite;
        IScriptHost host = _interpreter.HostForEffect;
        _interpreter.Limits.Charge(ScriptLimits.CallCost);
        ManualPromise wake = _interpreter.Engine.Advanced.RegisterPromise();
        host.Sleep(Values.ReadDuration(arguments.At(0), site), site, () =>
            _interpreter.Run(host, () => wake.Resolve(JsValue.Undefined))
        );
        return wake.Promise;
    }

    private JsValue Check(JsValue[] arguments)
    {
        ScriptSite site = _interpreter.CallSite;
        bool holds = arguments.At(1).IsBoolean()
            ? arguments[1].AsBoolean()
            : throw Values.Refuse(
                arguments.At(1),
                site,
                "the condition of a check must be true or false",
                "write a comparison, such as value !== null"
            );
        string? detail =
            holds || arguments.At(2).IsUndefined()
                ? null
                : Values.Json(arguments[2], site, isForDisplay: true);
        _interpreter.HostForEffect.Check(arguments[0].ToString(), holds, site, detail);
        return holds;
    }

    private JsValue Count(JsValue[] arguments)
    {
        ScriptSite site = _interpreter.CallSite;
        string? id = arguments switch
        {
            [_, JsUndefined] => throw _interpreter.Stop(
                site,
                "the id of 'count' is undefined: pass a value, or only the name"
            ),
            [_, var given] => Values.Json(given, site),
            _ => null,
        };
        return (double)_interpreter.HostForEffect.Count(arguments[0].ToString(), id, site);
    }

    private JsValue Time(JsValue[] arguments)
    {
        _interpreter.HostForEffect.Time(
            arguments[0].ToString(),
            Values.ReadDuration(arguments.At(1), _interpreter.CallSite)
        );
        return JsValue.Undefined;
    }

    private JsValue Log(JsValue[] arguments)
    {
        _interpreter.Limits.Charge(ScriptLimits.CallCost);
        _interpreter.Host.Log(
            string.Join(
                ' ',
                arguments.Select(part =>
                    Mistake.Shorten(ScriptValues.Display(part), CanonicalJson.DisplayLengthMax)
                )
            )
        );
        return JsValue.Undefined;
    }

    private sealed record Export(JsValue Value, ScriptSite Site);
}
