using System.Reflection;
using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Runtime;
using Simulation.Components.Scripts;
using Simulation.Histories;
using Simulation.Scripts.Api;

namespace Simulation.Scripts.Running;

/// <summary>The instance of a script's class in the heap of a replica.</summary>
internal sealed class ActorInstance(Interpreter interpreter, JsValue type)
{
    private const BindingFlags AnyMember =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private readonly ObjectInstance _instance = interpreter.Engine.Construct(type);

    /// <summary>Calls a task's method, and ends the task with its outcome.</summary>
    public void Call(ActorTask task, ReadOnlySpan<Value> arguments)
    {
        string name = task.Method.Name;
        JsValue method = _instance.Get(name);
        if (!method.IsCallable())
        {
            // Only start() is called although the class may lack it.
            if (task.Replica.Group.Options.Class.Find(name) is not null)
            {
                throw interpreter.Stop(
                    task.Method.Site,
                    $"a field named '{name}' hides this method: rename one of them"
                );
            }

            return;
        }

        var values = new JsValue[arguments.Length];
        for (int index = 0; index < values.Length; index++)
        {
            values[index] = interpreter.Values.Decode(arguments[index]);
        }

        interpreter.Errors.Await(
            method,
            values,
            result => OnResult(task, result),
            error => OnError(task, error),
            _instance
        );
    }

    /// <summary>Returns each field as <c>name=value</c>.</summary>
    public IEnumerable<string> DescribeFields() =>
        from one in _instance
            .GetOwnPropertyKeys(Types.String)
            .Select(key => (Name: key.ToString(), Value: (JsValue?)_instance.GetOwnProperty(key).Value))
            .Concat(PrivateFields())
        where one.Value?.IsCallable() == false
        select $"{one.Name}={Mistake.Shorten(ScriptValues.Display(one.Value!))}";

    private static object? Read(object owner, string property) =>
        owner.GetType().GetProperty(property, AnyMember)?.GetValue(owner);

    /// <summary>Jint has no public way to list the fields whose names start with #.</summary>
    private IEnumerable<(string Name, JsValue? Value)> PrivateFields()
    {
        object? symbols = typeof(ObjectInstance).GetField("_symbols", AnyMember)!.GetValue(_instance);
        object? elements = symbols?.GetType().GetField("PrivateElements", AnyMember)!.GetValue(symbols);
        return from element in (elements as object?[] ?? []).OfType<object>()
            select ("#" + $"{Read(element, "Key")}".TrimStart('#'), Read(element, "Value") as JsValue);
    }

    private void OnResult(ActorTask task, JsValue result)
    {
        if (task.IsForClient)
        {
            task.EndSite = task.Method.ReturnAround(interpreter.Site);
        }

        Value value =
            task.NeedsResult && result is not UnusableValue
                ? interpreter.Values.Encode(result, task.EndSite)
                : Value.Nil;
        task.End(value, null);
    }

    private void OnError(ActorTask task, JsValue error)
    {
        ScriptFailure failure = ScriptErrors.FailureOf(error) ?? throw interpreter.Errors.Uncaught(error);
        task.EndSite = failure.Site;
        task.End(Value.Nil, failure);
    }
}
