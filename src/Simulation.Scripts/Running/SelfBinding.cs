using Jint;
using Jint.Native;
using Jint.Native.Promise;
using Jint.Runtime;
using Jint.Runtime.Descriptors;
using Simulation.Components.Scripts;
using Simulation.Scripts.Api;

namespace Simulation.Scripts.Running;

/// <summary>
/// Creates the global <c>self</c>. Every heap runs the top level of the script, so one that belongs to no replica gets
/// an object without peers or data. The loader keeps its functions from using that object.
/// </summary>
internal sealed class SelfBinding(Interpreter interpreter)
{
    private readonly ActorReplica? _replica = (interpreter.Host as ActorTask)?.Replica;

    private Engine Engine => interpreter.Engine;

    private ActorTask Task => (ActorTask)interpreter.HostForEffect;

    public JsValue CreateObject(IReadOnlyDictionary<string, ComponentBinding> components)
    {
        int index = _replica?.Index ?? 0;
        var task = (ScriptTask)interpreter.Host;
        JsValue[] replicas = _replica is null ? [] : components[_replica.Group.Name].CreateReplicas();
        JsObject self = ReplicaObjects.Identify(Engine, task.Process, index);
        void Add(string name, JsValue value) =>
            self.FastSetProperty(name, new PropertyDescriptor(value, PropertyFlag.AllForbidden));
        Add("incarnation", task.Incarnation);
        Add(ScriptClass.Replicas, new JsArray(Engine, [.. replicas]));
        Add("peers", new JsArray(Engine, [.. replicas.Where((_, at) => at != index)]));
        Add("disk", CreateDisk());
        Add("clock", interpreter.Function(_ => _replica?.MonotonicMilliseconds ?? 0));
        Add("become", interpreter.Function(arguments => Become(arguments.At(0))));
        Add("redirect", interpreter.Function(arguments => throw Redirect(arguments.At(0), replicas)));
        return self;
    }

    private JavaScriptException Redirect(JsValue target, JsValue[] replicas)
    {
        ScriptSite site = interpreter.CallSite;
        int index = Array.FindIndex(replicas, one =>
            target is JsObject && one.Get("name") == target.Get("name")
        );
        return index < 0 && target is not (JsNull or JsUndefined)
            ? throw interpreter.Values.Refuse(
                target,
                site,
                "the target of a redirect must be a replica or null",
                "pass self.replicas[index]"
            )
            : new(
                interpreter.Errors.CreateCallError(
                    new("redirected", null, site) { RedirectTo = index },
                    isUnknown: false
                )
            );
    }

    private JsValue Become(JsValue given)
    {
        (ScriptSite site, string role) = (interpreter.CallSite, Mistake.Shorten(ScriptValues.Display(given)));
        if (!ScriptClass.Roles.Contains(role, StringComparer.Ordinal))
        {
            throw interpreter.Stop(
                site,
                $"unknown role '{role}': {Mistake.Instead(role, ScriptClass.Roles)}"
            );
        }

        Task.Become(role, site);
        return JsValue.Undefined;
    }

    private JsObject CreateDisk()
    {
        var disk = new JsObject(Engine)
        {
            Prototype = new MissingMembers(
                interpreter,
                "self.disk",
                ["get", "put", "delete", "keys", "sync"]
            ),
        };
        interpreter.Define(disk, "get", (_, given) =>
            interpreter.Values.Decode((interpreter.Host as ActorTask)?.Read(KeyOf(given)) ?? default)
        );
        interpreter.Define(disk, "put", (_, given) =>
            given.Length == 2
                ? Write(KeyOf(given), given[1])
                : throw interpreter.Stop("'put' takes two arguments: write disk.put(key, value)")
        );
        interpreter.Define(disk, "delete", (_, given) => Write(KeyOf(given), JsValue.Null));
        interpreter.Define(disk, "keys", (_, _) => new JsArray(Engine, [.. _replica?.Files.Keys ?? []]));
        interpreter.Define(disk, "sync", (_, _) => Sync());
        return disk;
    }

    private string KeyOf(JsValue[] arguments) =>
        arguments.At(0) is JsString or JsNumber
            ? arguments[0].ToString()
            : throw interpreter.Values.Refuse(
                arguments.At(0),
                interpreter.CallSite,
                "a key on the disk must be a string or a number",
                "write a key such as `log/${index}`"
            );

    private JsValue Write(string key, JsValue value)
    {
        ScriptSite site = interpreter.CallSite;
        interpreter.Limits.Charge(ScriptLimits.CallCost);
        Task.Write(key, interpreter.Values.Encode(value, site), site);
        return JsValue.Undefined;
    }

    private JsValue Sync()
    {
        (ScriptSite site, ActorTask task) = (interpreter.CallSite, Task);
        ManualPromise synced = Engine.Advanced.RegisterPromise();
        task.Sync(site, () => interpreter.Run(task, () => synced.Resolve(JsValue.Undefined)));
        return synced.Promise;
    }
}
