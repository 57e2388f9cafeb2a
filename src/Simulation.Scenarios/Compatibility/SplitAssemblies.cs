using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.Loader;

namespace Simulation.Scenarios.Compatibility;

/// <summary>
/// Loads simlab's assemblies that the <c>.deps.json</c> of an already compiled program does not list. Each assembly
/// that forwards types compiles this file.
/// </summary>
/// <remarks>
/// .NET resolves the local variables of a method before it runs a module initializer. So this comes too late if the
/// first method that calls the assembly has a local variable of a forwarded type.
/// </remarks>
file static class SplitAssemblies
{
    [ModuleInitializer]
    [SuppressMessage("Usage", "CA2255", Justification = "A compiled program cannot call a new method.")]
    internal static void Register() => AssemblyLoadContext.Default.Resolving += Resolve;

    private static Assembly? Resolve(AssemblyLoadContext context, AssemblyName name)
    {
        string path = Path.Combine(AppContext.BaseDirectory, name.Name + ".dll");
        bool isOwn = name.Name?.Split('.') is ["Simulation", var project] && project.All(char.IsAsciiLetter);
        return isOwn && File.Exists(path) ? context.LoadFromAssemblyPath(path) : null;
    }
}
