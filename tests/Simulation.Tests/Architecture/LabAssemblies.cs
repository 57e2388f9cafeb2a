using System.Reflection;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>The assemblies of the lab itself.</summary>
internal static class LabAssemblies
{
    /// <summary>One for each project below <c>src</c>.</summary>
    public static IReadOnlyList<Assembly> All { get; } =
    [
        .. Directory
            .GetDirectories(Repository.PathOf("src"), "Simulation.*")
            .Select(folder => Path.GetFileName(folder))
            .Select(project => Assembly.Load(project == "Simulation.Cli" ? "simlab" : project)),
    ];

    /// <summary>All kinds that they declare, each with the type that does.</summary>
    public static IEnumerable<(TKind Kind, Type Owner)> Declared<TKind>() =>
        from assembly in All
        from type in assembly.GetTypes()
        from property in type.GetProperties(BindingFlags.Public | BindingFlags.Static)
        where property.PropertyType == typeof(TKind)
        select ((TKind)property.GetValue(null)!, type);
}
