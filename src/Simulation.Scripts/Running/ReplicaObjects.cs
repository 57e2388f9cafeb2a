using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Runtime.Descriptors;
using Simulation.Components.Scripts;
using Simulation.Kernel.Nodes;
using Simulation.Scripts.Api;

namespace Simulation.Scripts.Running;

/// <summary>Creates the objects through which a script calls single replicas.</summary>
internal static class ReplicaObjects
{
    /// <summary>Starts a call, and returns its promise unless it is one-way.</summary>
    public delegate JsValue Call(ProcessRef replica, string method, JsValue[] arguments, bool isOneWay);

    /// <summary>Returns an object with the name and location of a process.</summary>
    public static JsObject Identify(Engine engine, ProcessRef process, int index)
    {
        var target = new JsObject(engine);
        target.FastSetDataProperty("index", index);
        target.FastSetDataProperty("name", process.Node.Name);
        target.FastSetDataProperty("zone", process.Node.Place.Zone);
        target.FastSetDataProperty("region", process.Node.Place.Region);
        return target;
    }

    public static JsValue[] Of(Interpreter interpreter, ActorGroup group, Call call)
    {
        string[] methods = [.. group.Options.Class.RemoteMethods];
        var missing = new MissingMembers(interpreter, $"a replica of {group.Options.Run}", methods);
        return [.. group.Replicas.Select(Create)];

        JsValue Create(ProcessRef process, int index)
        {
            (JsObject replica, JsObject send) = (
                Identify(interpreter.Engine, process, index),
                new(interpreter.Engine)
            );
            foreach (string method in methods)
            {
                interpreter.Define(
                    replica,
                    method,
                    (_, given) => call(process, method, given, isOneWay: false)
                );
                interpreter.Define(send, method, (_, given) => call(process, method, given, isOneWay: true));
            }

            replica.FastSetProperty("send", new PropertyDescriptor(send, PropertyFlag.NonEnumerable));
            replica.Prototype = send.Prototype = missing;
            return replica;
        }
    }
}

/// <summary>A prototype that ends the run when a script reads a member that the object lacks.</summary>
internal sealed class MissingMembers(Interpreter interpreter, string owner, string[] methods)
    : ObjectInstance(interpreter.Engine)
{
    public override JsValue Get(JsValue property, JsValue receiver) =>
        property.ToString() switch
        {
            _ when property.IsSymbol() => Undefined,
            "then" or "toJSON" => Undefined,
            "toString" or "valueOf" => throw interpreter.Stop(
                interpreter.Site,
                $"{owner} is used as a key, text or a number: use a replica's name or index"
            ),
            var name => throw interpreter.Stop(
                interpreter.Site,
                $"{owner} has no method '{Mistake.Shorten(name)}': {Mistake.Instead(name, methods)}"
            ),
        };
}
