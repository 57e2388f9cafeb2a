using System.Numerics;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>
/// Calls <see cref="SwitchPoints.Reach"/> before each operation with which threads synchronize. The framework's own
/// code gets no such calls, because its shared caches take locks only on first use.
/// </summary>
/// <param name="module">The module to change, which must still have its original IL.</param>
/// <param name="isProject">Whether the module is one of the user's projects.</param>
internal sealed class SwitchPointRewriter(ModuleDefinition module, bool isProject)
{
    /// <summary>The number of instructions between loading the object of a lock statement and entering it.</summary>
    private const int LockPrologueLength = 7;

    private static readonly string[] Namespaces =
    [
        "Microsoft.Extensions.Caching.Memory",
        "System.Collections.Concurrent",
        "System.Threading.Channels",
    ];

    /// <summary>The types in other namespaces. The interface often hides a concurrent dictionary.</summary>
    private static readonly string[] Types =
    [
        "System.Collections.Generic.IDictionary`2",
        "System.Collections.Immutable.ImmutableInterlocked",
        "System.Threading.CountdownEvent",
        "System.Threading.EventWaitHandle",
        "System.Threading.Interlocked",
        "System.Threading.Lock",
        "System.Threading.ManualResetEventSlim",
        "System.Threading.Monitor",
        "System.Threading.ReaderWriterLockSlim",
        "System.Threading.SemaphoreSlim",
        "System.Threading.SpinLock",
        "System.Threading.Tasks.TaskCompletionSource",
        "System.Threading.Tasks.TaskCompletionSource`1",
        "System.Threading.Volatile",
        "System.Threading.WaitHandle",
    ];

    /// <summary>The methods of those types that no other thread can influence.</summary>
    private static readonly string[] LocalMethods = [".ctor", "Dispose", "Exit", "get_Task", "IsEntered"];

    public void Rewrite()
    {
        MethodReference reach = module.ImportReference(
            typeof(SwitchPoints).GetMethod(nameof(SwitchPoints.Reach))
        );
        foreach (MethodDefinition method in ModuleReader.MethodsWithCode(module))
        {
            (Instruction First, string Description)[] points =
            [
                .. from instruction in method.Body.Instructions
                let operation = OperationOf(instruction, method)
                where operation is not null
                select (
                    WithPrefixes(instruction),
                    $"{operation} in {SourceNames.Of(method)}{SourceNames.LineOf(method, instruction.Offset)}"
                ),
            ];
            if (points.Length == 0)
            {
                continue;
            }

            method.Body.SimplifyMacros();
            foreach ((int index, (Instruction first, string description)) in points.Index())
            {
                InsertBefore(
                    method.Body,
                    first,
                    method.FullName.Aggregate((uint)index, (hash, letter) =>
                        BitOperations.Crc32C(hash, letter)
                    ),
                    [
                        Instruction.Create(isProject ? OpCodes.Ldc_I4_1 : OpCodes.Ldc_I4_0),
                        Instruction.Create(OpCodes.Ldstr, description),
                        Instruction.Create(OpCodes.Call, reach),
                    ]
                );
            }

            method.Body.OptimizeMacros();
        }
    }

    /// <summary>Describes an instruction that synchronizes. Returns null for any other.</summary>
    private static string? OperationOf(Instruction instruction, MethodDefinition method)
    {
        if (instruction.Operand is FieldReference field && instruction.Previous?.OpCode == OpCodes.Volatile)
        {
            return $"volatile {field.Name}";
        }

        if (
            instruction.OpCode.Code is not (Code.Call or Code.Callvirt)
            || instruction.Operand is not MethodReference callee
        )
        {
            return null;
        }

        TypeReference type = callee.DeclaringType.GetElementType();
        if (
            type is { Namespace: "System.Threading", Name: "Monitor" or "Lock" }
            && callee.Name is "Enter" or "EnterScope"
        )
        {
            return LockedName(instruction, method) is { } name ? $"lock ({name})" : "lock";
        }

        bool synchronizes =
            Namespaces.Contains(type.Namespace, StringComparer.Ordinal)
            || Types.Contains(type.FullName, StringComparer.Ordinal)
            || (type.Name, callee.Name) is ("Thread", "Join") or ("CancellationTokenSource", "Cancel");
        return
            synchronizes && !LocalMethods.Any(name => callee.Name.StartsWith(name, StringComparison.Ordinal))
            ? $"{type.Name.Split('`')[0]}.{callee.Name}"
            : null;
    }

    /// <summary>Returns the field or parameter that a lock statement names, or null if it is something else.</summary>
    private static string? LockedName(Instruction enter, MethodDefinition method)
    {
        Instruction? load = enter.Previous;
        for (int count = 0; load is not null && count < LockPrologueLength; count++, load = load.Previous)
        {
            switch (load.OpCode.Code, load.Operand)
            {
                case (Code.Ldfld or Code.Ldsfld, FieldReference field)
                    when !field.Name.StartsWith("<>", StringComparison.Ordinal):
                    return field.Name.TrimStart('<').Split('>')[0];
                case (>= Code.Ldarg_0 and <= Code.Ldarg_3, _):
                    int index = load.OpCode.Code - Code.Ldarg_0 - (method.HasThis ? 1 : 0);
                    return index < 0 ? null : method.Parameters[index].Name;
                case (Code.Call or Code.Callvirt or Code.Ldelem_Ref, _):
                    return null;
            }
        }

        return null;
    }

    private static Instruction WithPrefixes(Instruction instruction) =>
        instruction.Previous?.OpCode.OpCodeType == OpCodeType.Prefix
            ? WithPrefixes(instruction.Previous)
            : instruction;

    /// <summary>Turns an instruction into the start of the call, so that branches to it reach the call too.</summary>
    private static void InsertBefore(MethodBody body, Instruction original, uint id, Instruction[] rest)
    {
        Instruction moved = Instruction.Create(OpCodes.Nop);
        (moved.OpCode, moved.Operand) = (original.OpCode, original.Operand);
        (original.OpCode, original.Operand) = (OpCodes.Ldc_I4, unchecked((int)id));
        int index = body.Instructions.IndexOf(original);
        foreach (Instruction instruction in rest.Append(moved))
        {
            body.Instructions.Insert(++index, instruction);
        }
    }
}
