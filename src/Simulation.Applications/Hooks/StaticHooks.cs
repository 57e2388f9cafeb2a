using System.Reflection;
using System.Reflection.Emit;
using Simulation.Applications.Processes;
using Simulation.Runtime;

namespace Simulation.Applications.Hooks;

/// <summary>Makes reflection, generated code and the shared array pool use the static state of the process.</summary>
internal static class StaticHooks
{
    private const string FieldType = "System.Reflection.RtFieldInfo";
    private const string Pool = "System.Buffers.SharedArrayPool`1";

    [Hook(FieldType, "GetValue(Object)", When = nameof(IsPerProcess))]
    private static object? GetField(object field) =>
        StaticStorage.FindAccessor((FieldInfo)field, "Get")!.Invoke(null, null);

    [Hook(FieldType, "SetValue(Object,Object", When = nameof(IsPerProcess))]
    private static void SetField(object field, object? instance, object? value) =>
        StaticStorage.FindAccessor((FieldInfo)field, "Set")!.Invoke(null, [value]);

    /// <summary>Covers compiled expression trees and the proxies that libraries generate.</summary>
    [Hook("System.Reflection.Emit.DynamicILGenerator", "Emit(OpCode,FieldInfo)", When = nameof(UsesOwnField))]
    [Hook("System.Reflection.Emit.RuntimeILGenerator", "Emit(OpCode,FieldInfo)", When = nameof(UsesOwnField))]
    private static void Emit(object generator, OpCode code, FieldInfo field) =>
        ((ILGenerator)generator).Emit(OpCodes.Call, StaticStorage.FindAccessor(field, AccessOf(code)!)!);

    [Hook(
        "System.Runtime.CompilerServices.RuntimeHelpers",
        "RunClassConstructor(RuntimeTypeHandle)",
        RunsBefore = true
    )]
    private static void RunClassConstructor(RuntimeTypeHandle handle)
    {
        if (Type.GetTypeFromHandle(handle) is { ContainsGenericParameters: false } type)
        {
            StaticStorage.Initialize(type);
        }
    }

    [Hook(Pool, "Rent", When = nameof(IsPooledLength))]
    private static object Rent(object pool, int minimumLength) =>
        ApplicationProcess.Current.Arrays.Rent(pool, minimumLength);

    [Hook(Pool, "Return", When = nameof(IsPooled))]
    private static void Return(object pool, object array, bool clears)
    {
        if (clears)
        {
            Array.Clear((Array)array);
        }

        ApplicationProcess.Current.Arrays.Return(pool, (Array)array);
    }

    private static bool IsPerProcess(object field) =>
        field.GetType().FullName == FieldType
        && StaticStorage.FindAccessor((FieldInfo)field, "Get") is not null;

    private static bool UsesOwnField(object generator, OpCode code, FieldInfo? field) =>
        AccessOf(code) is not null && field is not null && IsPerProcess(field);

    private static string? AccessOf(OpCode code) =>
        code == OpCodes.Ldsfld ? "Get"
        : code == OpCodes.Stsfld ? "Set"
        : code == OpCodes.Ldsflda ? "Address"
        : null;

    private static bool IsPooledLength(object pool, int length) =>
        length is > 0 and <= ProcessArrays.LengthMax;

    private static bool IsPooled(object pool, object? array) =>
        array is Array { Length: >= ProcessArrays.LengthMin and var length } && int.IsPow2(length);
}
