using System.Security.Cryptography;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Runtime;

/// <summary>
/// Rewrites every assembly that an application brings with it, so that each process has its own static fields, and
/// keeps the results in the cache.
/// </summary>
/// <param name="projects">The names of the user's own assemblies.</param>
/// <param name="frameworkAssemblies">The names in the framework to rewrite too, such as newer packages.</param>
/// <param name="findFile">Returns the path of the assembly with a simple name, or null.</param>
/// <param name="cache">The cache for rewritten assemblies.</param>
internal sealed class AssemblyRewriter(
    IReadOnlySet<string> projects,
    IEnumerable<string> frameworkAssemblies,
    Func<string, string?> findFile,
    RuntimeCache cache
)
{
    private readonly SortedSet<string> _frameworkAssemblies = new(
        frameworkAssemblies.Append(DataProtectionRewriter.AssemblyName),
        StringComparer.OrdinalIgnoreCase
    );
    private readonly Dictionary<string, bool> _isIsolated = new(StringComparer.Ordinal);

    /// <summary>Returns whether all static fields of the assembly with a simple name are separate.</summary>
    public bool IsIsolated(string name)
    {
        if (!_isIsolated.TryGetValue(name, out bool isIsolated))
        {
            isIsolated =
                _frameworkAssemblies.Contains(name) || DotnetInstallation.Current.FindAssembly(name) is null;
            _isIsolated.Add(name, isIsolated);
        }

        return isIsolated;
    }

    /// <summary>Returns the file to load for an assembly: a rewritten copy, or else the original.</summary>
    /// <exception cref="RuntimeSetupException">The assembly cannot be rewritten.</exception>
    public string Prepare(string name, string originalPath)
    {
        if (!IsIsolated(name))
        {
            return originalPath;
        }

        // A project's symbols have the line numbers, which can change while its assembly stays the same.
        bool isProject = projects.Contains(name);
        string key = RuntimeCache.KeyOf([
            HashOf(originalPath),
            isProject ? "project " + HashOf(Path.ChangeExtension(originalPath, ".pdb")) : "package",
            DotnetInstallation.Current.Version,
            .. _frameworkAssemblies,
        ]);
        string fileName = Path.GetFileName(originalPath);
        string entry = cache.GetOrBuild($"{name}-{key}", folder =>
            Rewrite(name, originalPath, Path.Combine(folder, fileName))
        );
        return Path.Combine(entry, fileName);
    }

    private static string HashOf(string path) =>
        File.Exists(path) ? Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(path))) : "";

    private void Rewrite(string name, string input, string output)
    {
        // The dependencies of a plug-in are beside it.
        using var reader = new ModuleReader(other =>
            other == name
                ? input
                : findFile(other) ?? DotnetInstallation.FindAssembly(Path.GetDirectoryName(input), other)
        );
        try
        {
            ModuleDefinition module = reader.Find(name)!;
            bool isProject = projects.Contains(name);
            if (isProject)
            {
                ReadSymbols(module);
            }

            new SwitchPointRewriter(module, isProject).Rewrite();
            if (isProject)
            {
                UserCodeRewriter.Rewrite(module);
            }
            else if (name == SqliteRewriter.AssemblyName)
            {
                SqliteRewriter.Rewrite(module);
            }
            else if (name == DataProtectionRewriter.AssemblyName)
            {
                DataProtectionRewriter.Rewrite(module);
            }

            new StaticsRewriter(module).Rewrite(module.GetTypes(), IsIsolatedField);
            DisableFinalizers(module);
            ModuleReader.Write(module, output);
        }
        catch (Exception failure) when (failure is not (IOException or UnauthorizedAccessException))
        {
            throw new RuntimeSetupException(
                $"cannot give each process its own static fields of the assembly {name}: {failure.Message}",
                failure
            );
        }
    }

    private bool IsIsolatedField(FieldReference field) =>
        field.Resolve() is { } found
        && StaticsRewriter.IsState(found)
        && IsIsolated(found.Module.Assembly.Name.Name);

    /// <summary>A finalizer could run only after the run, outside the simulation.</summary>
    private static void DisableFinalizers(ModuleDefinition module)
    {
        foreach (MethodDefinition method in ModuleReader.MethodsWithCode(module))
        {
            if (
                method is
                { Name: "Finalize", IsFamily: true, IsVirtual: true, IsNewSlot: false, HasParameters: false }
            )
            {
                method.Body.Instructions.Insert(0, Instruction.Create(OpCodes.Ret));
            }
        }
    }

    private static void ReadSymbols(ModuleDefinition module)
    {
        var provider = new DefaultSymbolReaderProvider(throwIfNoSymbol: false);
        if (provider.GetSymbolReader(module, module.FileName) is { } symbols)
        {
            module.ReadSymbols(symbols, throwIfSymbolsAreNotMaching: false);
        }
    }
}
