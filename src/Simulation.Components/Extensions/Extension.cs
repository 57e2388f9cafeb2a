using System.Reflection;
using System.Runtime.CompilerServices;
using Simulation.Components.Workloads;
using Simulation.Kernel.Faults;

namespace Simulation.Components.Extensions;

/// <summary>
/// The kinds that a user's assembly defines. They are the values of public static properties of type
/// <see cref="ComponentKind"/>, <see cref="WorkloadKind"/>, <see cref="FaultKind"/> or another type that the loader
/// requests, ordered by full name.
/// </summary>
internal sealed class Extension
{
    private const BindingFlags DeclaredMembers =
        BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Static
        | BindingFlags.Instance
        | BindingFlags.DeclaredOnly;

    private static readonly Type[] KindTypes =
    [
        typeof(ComponentKind),
        typeof(WorkloadKind),
        typeof(FaultKind),
    ];

    private readonly IReadOnlyList<ComponentKind> _components;
    private readonly IReadOnlyList<WorkloadKind> _workloads;
    private readonly IReadOnlyList<FaultKind> _faults;

    private Extension(IReadOnlyList<object> kinds)
    {
        _components = [.. kinds.OfType<ComponentKind>()];
        _workloads = [.. kinds.OfType<WorkloadKind>()];
        _faults = [.. kinds.OfType<FaultKind>()];
        Others = [.. kinds.Where(kind => kind is not (ComponentKind or WorkloadKind or FaultKind))];
    }

    /// <summary>The values of the additional types that were passed to <see cref="Load"/>.</summary>
    public IReadOnlyList<object> Others { get; }

    /// <summary>The kinds, except <see cref="Others"/>, each formatted like <c>component 'x'</c>.</summary>
    public IEnumerable<string> Names =>
        [
            .. _components.Select(kind => $"component '{kind.Name}'"),
            .. _workloads.Select(kind => $"workload '{kind.Name}'"),
            .. _faults.Select(kind => $"fault '{kind.Name}'"),
        ];

    /// <summary>The options record type of each component and fault, with a label for its owner.</summary>
    public IEnumerable<(string Owner, Type Options)> Options =>
        [
            .. _components.Select(kind => ($"component '{kind.Name}'", kind.OptionsType)),
            .. _faults.Select(kind => ($"fault '{kind.Name}'", kind.OptionsType)),
        ];

    /// <summary>Loads an assembly and evaluates the properties that define its kinds.</summary>
    /// <param name="file">The path, absolute or relative to the current directory.</param>
    /// <param name="others">Property types to collect in addition to components, workloads and faults.</param>
    /// <exception cref="UnusableAssembly">
    /// The assembly cannot be loaded, targets another simlab version, throws, or defines no kinds.
    /// </exception>
    public static Extension Load(string file, params Type[] others)
    {
        Assembly assembly = UserAssembly.Load(file);
        IReadOnlyList<Type> types = UserAssembly.PublicTypes(assembly);
        CheckLinks(assembly);
        object[] kinds =
        [
            .. types
                .Where(type => !type.ContainsGenericParameters)
                .SelectMany(type =>
                    type.GetProperties(BindingFlags.Public | BindingFlags.Static | BindingFlags.DeclaredOnly)
                        .Where(property => IsKind(property, others))
                        .OrderBy(property => property.Name, StringComparer.Ordinal)
                )
                .Select(ReadProperty),
        ];
        return kinds.Length > 0
            ? new Extension(kinds)
            : throw new UnusableAssembly(
                "the assembly defines no component, workload, fault, model or checker"
            )
            {
                Suggestion =
                    "give a public class a public static property of type "
                    + string.Join(", ", KindTypes.Concat(others).Select(type => type.Name)),
            };
    }

    /// <summary>Returns a catalogue with this extension's kinds appended.</summary>
    /// <exception cref="UnusableAssembly">A kind's name is already in use.</exception>
    public KindCatalog AddTo(KindCatalog kinds)
    {
        string[] taken =
        [
            .. DuplicateNames(
                "component",
                kinds.Components.Select(kind => kind.Name),
                _components.Select(kind => kind.Name)
            ),
            .. DuplicateNames(
                "workload",
                kinds.Workloads.Select(kind => kind.Name),
                _workloads.Select(kind => kind.Name)
            ),
            .. DuplicateNames(
                "fault",
                kinds.Faults.Select(kind => kind.Name),
                _faults.Select(kind => kind.Name)
            ),
        ];
        return taken.Length == 0
            ? kinds with
            {
                Components = [.. kinds.Components, .. _components],
                Workloads = [.. kinds.Workloads, .. _workloads],
                Faults = [.. kinds.Faults, .. _faults],
            }
            : throw new UnusableAssembly(
                "the assembly defines names that are already in use: " + string.Join(", ", taken)
            )
            {
                Suggestion = "give each kind a unique name",
            };
    }

    private static IEnumerable<string> DuplicateNames(
        string what,
        IEnumerable<string> known,
        IEnumerable<string> added
    )
    {
        HashSet<string> names = [.. known];
        return added.Where(name => !names.Add(name)).Distinct().Select(name => $"{what} '{name}'");
    }

    private static bool IsKind(PropertyInfo property, IReadOnlyList<Type> others) =>
        property.GetMethod is { IsPublic: true }
        && property.GetIndexParameters().Length == 0
        && KindTypes.Concat(others).Contains(property.PropertyType);

    private static object ReadProperty(PropertyInfo property)
    {
        string name = $"{property.DeclaringType!.FullName}.{property.Name}";
        object? value;
        try
        {
            value = property.GetValue(null);
        }
        catch (TargetInvocationException thrown)
        {
            Exception cause = thrown.GetBaseException();
            throw UserAssembly.IsLinkError(cause)
                ? UserAssembly.CreateLinkError(cause)
                : new UnusableAssembly($"'{name}' throws {cause.GetType().Name}: {cause.Message}");
        }

        return value switch
        {
            null => throw new UnusableAssembly($"'{name}' is null"),
            WorkloadKind { IsComplete: false } => throw new UnusableAssembly(
                $"'{name}' generates no operations"
            )
            {
                Suggestion = "derive it from a built-in kind: KeyWorkloads.All[0] with { Name = ... }",
            },
            _ => value,
        };
    }

    /// <summary>
    /// Compiles every method, so that a reference to a member that this simlab version lacks fails at load time
    /// instead of during a run.
    /// </summary>
    private static void CheckLinks(Assembly assembly)
    {
        try
        {
            foreach (Type type in assembly.GetTypes().Where(type => !type.ContainsGenericParameters))
            {
                foreach (
                    MethodBase method in type.GetMethods(DeclaredMembers)
                        .Concat<MethodBase>(type.GetConstructors(DeclaredMembers))
                        .Where(method => !method.IsAbstract && !method.ContainsGenericParameters)
                )
                {
                    RuntimeHelpers.PrepareMethod(method.MethodHandle);
                }
            }
        }
        catch (Exception unlinked) when (UserAssembly.IsLinkError(unlinked))
        {
            throw UserAssembly.CreateLinkError(unlinked);
        }
    }
}
