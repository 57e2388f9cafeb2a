using System.Runtime.CompilerServices;
using System.Runtime.ExceptionServices;
using Acornima.Ast;
using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Native.Symbol;
using Jint.Runtime.Descriptors;
using Simulation.Scripts.Rewriting;

namespace Simulation.Scripts.Running;

/// <summary>Prevents the stack overflows that Jint's own guard misses.</summary>
/// <remarks>
/// Conversions and iterators can recurse without entering a script function. Jint also rethrows every exception
/// that passes an open iterator, and each nested rethrow takes about 16 KB until a catch block ends normally.
/// </remarks>
internal sealed class StackGuard(Interpreter interpreter)
{
    private static readonly Prepared<Script> IteratorPrototypes = Engine.PrepareScript(
        "[(function* () {}).prototype, [].values().drop(0)]"
    );

    private int _depth;

    public void Install()
    {
        interpreter.PrototypeOf("Object").FastSetProperty(GlobalSymbolRegistry.ToPrimitive, new StackProbe());
        JsArray samples = interpreter.Engine.Evaluate(IteratorPrototypes).AsArray();
        ObjectInstance generators = samples[0].AsObject().Prototype!;
        Wrap(generators, "next", "return");
        Wrap(samples[1].AsObject().Prototype!, "next", "return");
        Wrap(generators.Prototype!, "every", "find", "forEach", "reduce", "some");
        Wrap(interpreter.Global("Array"), "from");
        Wrap(interpreter.Global("Object"), "groupBy");
        Wrap(interpreter.Global("Map"), "groupBy");
        interpreter.Define(interpreter.Engine.Global, Hooks.Invoke, (_, arguments) =>
            arguments[1].IsCallable()
                ? Call(arguments[1], arguments[2], arguments[3..])
                : throw interpreter.Stop($"TypeError: {arguments[0]} is not a function")
        );
    }

    private void Wrap(ObjectInstance owner, params ReadOnlySpan<string> methods)
    {
        foreach (string method in methods)
        {
            JsValue original = owner.Get(method);
            interpreter.Define(owner, method, (self, arguments) => Call(original, self, arguments));
        }
    }

    private JsValue Call(JsValue function, JsValue self, JsValue[] arguments)
    {
        ExceptionDispatchInfo failure;
        try
        {
            return ++_depth > ScriptLimits.RecursionMax || !RuntimeHelpers.TryEnsureSufficientExecutionStack()
                ? throw interpreter.Stop(ScriptLimits.TooDeep)
                : function.Call(self, arguments);
        }
        catch (Exception thrown)
        {
            failure = ExceptionDispatchInfo.Capture(thrown);
        }
        finally
        {
            _depth--;
        }

        failure.Throw();
        return JsValue.Undefined;
    }

    /// <summary>A property that is undefined, and checks the stack when it is read.</summary>
    private sealed class StackProbe()
        : PropertyDescriptor(PropertyFlag.NonEnumerable | PropertyFlag.CustomJsValue)
    {
        protected override JsValue? CustomValue
        {
            get
            {
                RuntimeHelpers.EnsureSufficientExecutionStack();
                return JsValue.Undefined;
            }
        }
    }
}
