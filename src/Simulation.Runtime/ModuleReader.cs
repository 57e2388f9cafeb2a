using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Runtime;

/// <summary>Reads assemblies with Mono.Cecil, each at most once, and resolves their references.</summary>
/// <param name="findFile">Returns the path of the assembly with a simple name, or null if there is none.</param>
internal sealed class ModuleReader(Func<string, string?> findFile) : IAssemblyResolver
{
    private readonly Dictionary<string, ModuleDefinition?> _modules = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the methods of a module that have IL.</summary>
    public static MethodDefinition[] MethodsWithCode(ModuleDefinition module) =>
        [.. module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody)];

    /// <summary>Returns whether other assemblies can use a type.</summary>
    public static bool IsVisible(TypeDefinition type) =>
        type.IsPublic
        || (
            (type.IsNestedPublic || type.IsNestedFamily || type.IsNestedFamilyOrAssembly)
            && IsVisible(type.DeclaringType)
        );

    /// <summary>Writes a module without its precompiled (ReadyToRun) code, which lacks the changes to its IL.</summary>
    public static void Write(ModuleDefinition module, string path)
    {
        module.Attributes = (module.Attributes & ~ModuleAttributes.ILLibrary) | ModuleAttributes.ILOnly;
        module.Architecture = TargetArchitecture.I386;
        bool isPortable = module.SymbolReader is PortablePdbReader or EmbeddedPortablePdbReader;
        module.Write(path, new WriterParameters { WriteSymbols = isPortable });
    }

    /// <summary>Returns the module with a simple name, or null if there is none.</summary>
    public ModuleDefinition? Find(string name)
    {
        if (!_modules.TryGetValue(name, out ModuleDefinition? module))
        {
            module = findFile(name) is { } path
                ? ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = this })
                : null;
            _modules.Add(name, module);
        }

        return module;
    }

    /// <summary>Returns null if the assembly is missing, as the optional dependencies of a package can be.</summary>
    public AssemblyDefinition? Resolve(AssemblyNameReference name) => Find(name.Name)?.Assembly;

    public AssemblyDefinition? Resolve(AssemblyNameReference name, ReaderParameters parameters) =>
        Resolve(name);

    public void Dispose()
    {
        foreach (ModuleDefinition? module in _modules.Values)
        {
            module?.Dispose();
        }
    }
}
