using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>Prepares the methods of the user's own projects for deterministic runs and for the watchdog.</summary>
internal static class UserCodeRewriter
{
    /// <summary>The user's method or native call that started last, or null. Rewritten code sets it.</summary>
    public static string? LastLocation { get; set; }

    public static void Rewrite(ModuleDefinition module)
    {
        MethodReference record = module.ImportReference(
            typeof(UserCodeRewriter).GetProperty(nameof(LastLocation))!.SetMethod
        );
        foreach (MethodDefinition method in ModuleReader.MethodsWithCode(module))
        {
            // Stack traces can reach the network, so they must not change when the JIT compiler optimizes a method.
            method.AggressiveInlining = false;
            method.AggressiveOptimization = false;
            method.NoInlining = true;
            method.NoOptimization = true;

            string name = SourceNames.Of(method);
            RecordNativeCalls(method.Body, name, record);
            string location = name + SourceNames.LineOf(method, offset: 0);
            method.Body.Instructions.Insert(0, Instruction.Create(OpCodes.Ldstr, location));
            method.Body.Instructions.Insert(1, Instruction.Create(OpCodes.Call, record));
        }
    }

    private static void RecordNativeCalls(MethodBody body, string caller, MethodReference record)
    {
        Instruction[] calls =
        [
            .. body.Instructions.Where(instruction =>
                instruction.OpCode == OpCodes.Call
                && instruction.Operand is MethodDefinition { HasPInvokeInfo: true }
            ),
        ];
        if (calls.Length > 0)
        {
            body.SimplifyMacros();
        }

        foreach (Instruction call in calls)
        {
            // Branches to the call must reach the new instructions, so the call's own instruction comes first.
            var target = (MethodDefinition)call.Operand;
            call.OpCode = OpCodes.Ldstr;
            call.Operand =
                $"the native function {target.PInvokeInfo.EntryPoint} of {target.PInvokeInfo.Module.Name} in {caller}";
            int index = body.Instructions.IndexOf(call);
            body.Instructions.Insert(index + 1, Instruction.Create(OpCodes.Call, record));
            body.Instructions.Insert(index + 2, Instruction.Create(OpCodes.Call, target));
        }
    }
}
