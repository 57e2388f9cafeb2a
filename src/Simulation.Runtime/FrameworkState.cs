using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>
/// Finds the static fields of the framework that hold the state of a process: those that a public static method
/// changes, that hold a resource, or that depend on the processor count. The other fields are constants and caches,
/// which processes can share.
/// </summary>
/// <remarks>Rewriting all fields would discard the framework's precompiled code.</remarks>
/// <param name="replaced">The methods that hooks replace.</param>
internal sealed partial class FrameworkState(HashSet<MethodDefinition> replaced)
{
    /// <summary>The number of calls through which a public method is followed.</summary>
    private const int DepthMax = 2;

    /// <summary>The types whose instances run, connect, or register themselves with the process.</summary>
    private static readonly string[] Resources =
    [
        "System.Diagnostics.ActivitySource",
        "System.Diagnostics.DiagnosticListener",
        "System.Diagnostics.Metrics.Meter",
        "System.Diagnostics.TraceSource",
        "System.Net.Http.HttpClient",
        "System.Net.Http.HttpMessageInvoker",
        "System.Net.Sockets.Socket",
        "System.Threading.Thread",
        "System.Threading.Timer",
    ];

    public IEnumerable<FieldDefinition> FieldsIn(ModuleDefinition module)
    {
        TypeDefinition[] types = [.. module.GetTypes()];
        IEnumerable<FieldDefinition> settings = types
            .Where(ModuleReader.IsVisible)
            .SelectMany(type => type.Methods)
            .Where(method =>
                method is { IsPublic: true, IsStatic: true, HasParameters: true } && IsCommand(method)
            )
            .SelectMany(method => FieldsChangedBy(method, DepthMax));
        IEnumerable<FieldDefinition> resources = types
            .SelectMany(type => type.Fields)
            .Where(field => StaticsRewriter.IsState(field) && HoldsResource(field.FieldType));

        // The core library sizes its pools for the threads of simlab.
        IEnumerable<FieldDefinition> sizes = types
            .Where(_ => module.Assembly.Name.Name != HookAttribute.CoreLibrary)
            .Where(type =>
                type.GetStaticConstructor() is { } initializer && ReadsProcessorCount(initializer, depth: 1)
            )
            .SelectMany(type => type.Fields);
        return settings
            .Union(resources)
            .Union(sizes)
            .Where(field => StaticsRewriter.IsState(field) && !StaticsRewriter.IsThreadStatic(field));
    }

    /// <summary>Returns whether a method has no result. A cache stores its arguments too, but has one.</summary>
    private static bool IsCommand(MethodDefinition method) =>
        method.ReturnType.MetadataType == MetadataType.Void;

    private static bool HoldsResource(TypeReference type) =>
        type switch
        {
            IModifierType modified => HoldsResource(modified.ElementType),
            GenericInstanceType generic => IsCollection(generic)
                && generic.GenericArguments.Any(IsDisposable),
            TypeDefinition { BaseType: GenericInstanceType collection } => HoldsResource(collection),
            _ => Resources.Contains(type.FullName, StringComparer.Ordinal),
        };

    private static bool IsDisposable(TypeReference type) =>
        type is { IsArray: false, IsGenericParameter: false }
        && type.Resolve() is { } found
        && (
            found.Interfaces.Any(implemented => implemented.InterfaceType.Name == nameof(IDisposable))
            || (found.BaseType is not null && IsDisposable(found.BaseType))
        );

    private static bool IsCollection(TypeReference type) =>
        !type.IsArray && MutableCollection().IsMatch(type.GetElementType().Name);

    private IEnumerable<FieldDefinition> FieldsChangedBy(MethodDefinition method, int depth) =>
        !method.HasBody || replaced.Contains(method)
            ? []
            : method.Body.Instructions.SelectMany(instruction =>
                instruction.Operand switch
                {
                    FieldDefinition field when CanChange(instruction.OpCode, field) => [field],
                    MethodDefinition { IsStatic: true } callee
                        when depth > 0 && (IsCommand(callee) || callee.IsGetter) => FieldsChangedBy(
                        callee,
                        depth - 1
                    ),
                    _ => [],
                }
            );

    private bool ReadsProcessorCount(MethodDefinition method, int depth) =>
        method.HasBody
        && !replaced.Contains(method)
        && method.Body.Instructions.Any(instruction =>
            instruction.Operand is MethodReference { Name: "get_ProcessorCount" }
            || (
                depth > 0
                && instruction.Operand is MethodDefinition callee
                && callee.DeclaringType == method.DeclaringType
                && ReadsProcessorCount(callee, depth - 1)
            )
        );

    private static bool CanChange(OpCode code, FieldDefinition field) =>
        code == OpCodes.Stsfld
        || (code == OpCodes.Ldsflda && !field.IsInitOnly)
        || IsCollection(field.FieldType);

    [GeneratedRegex(
        "^(?!Frozen|Immutable|I?ReadOnly).*(List|Dictionary|Hashtable|Table|Collection|Set|Cache)(`|$)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex MutableCollection();
}
