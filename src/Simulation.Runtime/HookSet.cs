using System.Reflection;
using System.Runtime.CompilerServices;

namespace Simulation.Runtime;

/// <summary>A framework method and the method that application threads run in its place.</summary>
/// <param name="Target">The framework method.</param>
/// <param name="Handler">The replacement.</param>
/// <param name="Condition">The predicate that <see cref="HookAttribute.When"/> names, or null.</param>
internal sealed record Hook(HookAttribute Target, MethodInfo Handler, MethodInfo? Condition)
{
    public override string ToString() => $"{Target.Type}.{Target.Method}";
}

/// <summary>A private field or method of the framework that a hook uses.</summary>
internal sealed record PrivateMember(string Assembly, string Type, string Name);

/// <summary>Everything that an assembly needs from the framework's internals.</summary>
internal sealed record HookSet(IReadOnlyList<Hook> Hooks, IReadOnlyList<PrivateMember> PrivateMembers)
{
    private const BindingFlags Declared =
        BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    /// <summary>The static fields of the core library of which each process has its own copy.</summary>
    public IReadOnlyList<PrivateMember> ProcessFields { get; init; } = [];

    /// <summary>The methods that the patched framework calls: all handlers and conditions.</summary>
    public IEnumerable<MethodInfo> EntryPoints =>
        Hooks.SelectMany(hook => new[] { hook.Handler, hook.Condition }).OfType<MethodInfo>().Distinct();

    /// <summary>Collects the hooks and unsafe accessors in the static classes of an assembly.</summary>
    public static HookSet In(Assembly assembly)
    {
        Type[] classes = Array.FindAll(assembly.GetTypes(), type => type.IsAbstract && type.IsSealed);
        MethodInfo[] methods =
        [
            .. classes
                .SelectMany(type => type.GetMethods(Declared))
                .OrderBy(HookTable.SlotOf, StringComparer.Ordinal),
        ];
        return new HookSet(
            [.. methods.SelectMany(HooksOf)],
            [.. methods.Select(PrivateMemberOf).OfType<PrivateMember>()]
        )
        {
            ProcessFields =
            [
                .. classes
                    .SelectMany(type => type.GetCustomAttributes<ProcessFieldAttribute>())
                    .Select(field => new PrivateMember(HookAttribute.CoreLibrary, field.Type, field.Name)),
            ],
        };
    }

    /// <summary>Returns a string that changes whenever the patched framework would change.</summary>
    public string Signature() =>
        string.Join(
            '\n',
            Hooks
                .Select(hook =>
                    $"{hook} {hook.Target.RunsBefore} {HookTable.SlotOf(hook.Handler)} {hook.Handler} {hook.Condition}"
                )
                .Concat(ProcessFields.Select(field => field.ToString()))
        );

    private static IEnumerable<Hook> HooksOf(MethodInfo handler) =>
        handler
            .GetCustomAttributes<HookAttribute>()
            .Select(target => new Hook(
                target,
                handler,
                target.When is null ? null : handler.DeclaringType!.GetMethod(target.When, Declared)
            ));

    private static PrivateMember? PrivateMemberOf(MethodInfo accessor)
    {
        if (accessor.GetCustomAttribute<UnsafeAccessorAttribute>() is not { } attribute)
        {
            return null;
        }

        ParameterInfo owner = accessor.GetParameters()[0];
        Type declared = owner.ParameterType;
        string[] type = owner.GetCustomAttribute<UnsafeAccessorTypeAttribute>() is { } hidden
            ? hidden.TypeName.Split(", ")
            : [declared.FullName!, declared.Assembly.GetName().Name!];
        return new PrivateMember(type[1], type[0], attribute.Name ?? accessor.Name);
    }
}
