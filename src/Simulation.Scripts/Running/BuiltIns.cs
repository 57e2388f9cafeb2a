using System.Numerics;
using Jint;
using Jint.Native;
using Jint.Native.Object;
using Jint.Runtime;
using Simulation.Scripts.Api;
using Simulation.Scripts.Rewriting;

namespace Simulation.Scripts.Running;

/// <summary>Removes or replaces the built-in functions that depend on the machine or escape the limits.</summary>
internal sealed class BuiltIns
{
    private const string Punctuation = " _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$";

    private readonly Interpreter _interpreter;

    private BuiltIns(Interpreter interpreter) => _interpreter = interpreter;

    public static void Restrict(Interpreter interpreter)
    {
        var builtIns = new BuiltIns(interpreter);
        KeepOnly(interpreter.Engine.Global, ScriptGlobals.Names);
        builtIns.ReplaceMath();
        builtIns.RemoveLocales();
        builtIns.LimitSizes();
        builtIns.RepairShift();
        builtIns.RefuseTestsOfPromises();
        new StackGuard(interpreter).Install();
        JsValue exec = interpreter.PrototypeOf("RegExp").Get("exec");
        interpreter.Define(interpreter.PrototypeOf("RegExp"), "exec", (self, arguments) =>
            RegexTimeouts.Match(self, () => exec.Call(self, arguments))
        );

        // Reading any property that promises lack, which includes every conversion, shows a missing await.
        interpreter.PrototypeOf("Promise").Prototype = new UnusableValue(
            interpreter,
            CanonicalJson.PromiseAsValue
        );
    }

    private static void KeepOnly(ObjectInstance owner, IEnumerable<string> names)
    {
        foreach (
            string name in owner
                .GetOwnPropertyKeys(Types.String)
                .ConvertAll(key => key.ToString())
                .Except(names, StringComparer.Ordinal)
        )
        {
            owner.RemoveOwnProperty(name);
        }
    }

    private static double Number(JsValue[] arguments, int index) =>
        TypeConverter.ToNumber(arguments.At(index));

    /// <summary>Returns the position of a character in the English locale, ignoring case.</summary>
    private static int RankOf(char letter) =>
        Punctuation.IndexOf(letter, StringComparison.Ordinal) is >= 0 and var index
            ? index
            : char.ToUpperInvariant(letter);

    /// <summary>Orders ASCII text as the English locale does: punctuation, digits, a, A, b, B.</summary>
    private static int Collate(string left, string right) =>
        Math.Sign(
            left.Select(RankOf).ToArray().AsSpan().SequenceCompareTo([.. right.Select(RankOf)])
                is not 0
                    and var order
                ? order
                : string.CompareOrdinal(right, left)
        );

    private static double JoinedLength(JsValue list, JsValue[] arguments)
    {
        double separator = (arguments.At(0) as JsString)?.Length ?? 1;
        return list is not JsArray items ? 0
            : items.Length > ScriptLimits.LengthMax ? items.Length
            : items.Sum(item => separator + ((item as JsString)?.Length ?? 0));
    }

    private void ReplaceMath()
    {
        ObjectInstance math = _interpreter.Global("Math");
        KeepOnly(math, ScriptGlobals.MathMembers);
        _interpreter.Define(math, "random", (_, _) => _interpreter.Host.NextRandom());
        _interpreter.Define(math, "log", (_, arguments) => ScriptMath.Log(Number(arguments, 0)));
        _interpreter.Define(math, "exp", (_, arguments) => ScriptMath.Exp(Number(arguments, 0)));
        _interpreter.Define(math, "pow", (_, arguments) =>
            ScriptMath.Pow(Number(arguments, 0), Number(arguments, 1))
        );
        _interpreter.Define(_interpreter.Engine.Global, Hooks.Power, (_, arguments) =>
            arguments is [JsBigInt x, JsBigInt y]
                ? Power(x, y)
                : ScriptMath.Pow(Number(arguments, 0), Number(arguments, 1))
        );
    }

    private JsValue Power(JsBigInt x, JsBigInt y)
    {
        (BigInteger number, BigInteger exponent) = ((BigInteger)x.ToObject(), (BigInteger)y.ToObject());
        CheckBits(Math.Max(1, number.GetBitLength() - 1) * (double)exponent);
        return exponent.Sign < 0
            ? throw _interpreter.Stop("the exponent of a BigInt is negative: use numbers instead")
            : new JsBigInt(BigInteger.Pow(number, (int)exponent));
    }

    /// <summary>Every promise is truthy, so a test of a list of them would pass whatever the calls return.</summary>
    private void RefuseTestsOfPromises()
    {
        foreach (string method in (string[])["every", "some"])
        {
            Guard(_interpreter.PrototypeOf("Array"), method, (self, _) =>
            {
                if (self is JsArray { Length: > 0 } list && list[0].IsPromise())
                {
                    throw _interpreter.Stop(
                        $"'{method}' tests promises: write (await Promise.all(list)).{method}"
                    );
                }
            });
        }
    }

    /// <summary>Jint returns undefined for the first item of an array whose length was increased.</summary>
    private void RepairShift()
    {
        JsValue shift = _interpreter.PrototypeOf("Array").Get("shift");
        _interpreter.Define(_interpreter.PrototypeOf("Array"), "shift", (self, arguments) =>
        {
            JsValue? first = self is JsArray { Length: > 0 } list ? list[0] : null;
            JsValue result = shift.Call(self, arguments);
            return first ?? result;
        });
    }

    private void RemoveLocales()
    {
        foreach (string type in (string[])["Array", "BigInt", "Date", "Number", "String"])
        {
            ObjectInstance prototype = _interpreter.PrototypeOf(type);
            foreach (
                string method in ScriptGlobals.LocaleMethods.Where(name => prototype.HasOwnProperty(name))
            )
            {
                _interpreter.Define(prototype, method, (_, _) =>
                    throw _interpreter.Stop(ScriptGlobals.NoLocale(method).ToString())
                );
            }
        }

        _interpreter.Define(_interpreter.PrototypeOf("String"), "localeCompare", (self, arguments) =>
            arguments.Length > 1
                ? throw _interpreter.Stop(
                    "'localeCompare' takes no locale or options in scripts: remove them"
                )
                : Collate(TypeConverter.ToString(self), TypeConverter.ToString(arguments.At(0)))
        );
    }

    /// <summary>Checks sizes in advance, because Jint measures memory only after it has been allocated.</summary>
    private void LimitSizes()
    {
        ObjectInstance text = _interpreter.PrototypeOf("String");
        Guard(text, "repeat", (self, arguments) =>
            CheckLength(TypeConverter.ToString(self).Length * Number(arguments, 0))
        );
        Guard(text, "padStart", (_, arguments) => CheckLength(Number(arguments, 0)));
        Guard(text, "padEnd", (_, arguments) => CheckLength(Number(arguments, 0)));
        Guard(_interpreter.PrototypeOf("Array"), "join", (self, arguments) =>
            CheckLength(JoinedLength(self, arguments))
        );
        Guard(_interpreter.Global("BigInt"), "asIntN", (_, arguments) => CheckBits(Number(arguments, 0)));
        Guard(_interpreter.Global("BigInt"), "asUintN", (_, arguments) => CheckBits(Number(arguments, 0)));
        _interpreter.Define(_interpreter.Engine.Global, Hooks.Bounded, (_, arguments) =>
        {
            CheckBits(
                arguments[0] switch
                {
                    JsBigInt number => ((BigInteger)number.ToObject()).GetBitLength(),
                    JsString digits => digits.Length,
                    _ => 0,
                }
            );
            return arguments[0];
        });
    }

    private void Guard(ObjectInstance owner, string method, Action<JsValue, JsValue[]> check)
    {
        JsValue original = owner.Get(method);
        _interpreter.Define(owner, method, (self, arguments) =>
        {
            check(self, arguments);
            return original.Call(self, arguments);
        });
    }

    private void CheckLength(double length)
    {
        if (length > ScriptLimits.LengthMax)
        {
            throw _interpreter.Stop(
                $"the string would have more than {ScriptLimits.LengthMax:N0} characters: use a shorter one"
            );
        }
    }

    private void CheckBits(double bits)
    {
        if (bits > ScriptLimits.BigIntBitsMax)
        {
            throw _interpreter.Stop(
                $"the BigInt would have more than {ScriptLimits.BigIntBitsMax:N0} bits: reduce it with %"
            );
        }
    }
}
