using Mono.Cecil;

namespace Simulation.Runtime;

/// <summary>
/// Finds the assemblies of .NET that an application needs its own copies of. If a newer package replaces an assembly,
/// every public API that uses its types must bind to that package too.
/// </summary>
internal static class FrameworkBinding
{
    private const string FileName = "assemblies.txt";

    /// <summary>Returns the assemblies whose APIs use types of the given ones, directly or indirectly.</summary>
    public static HashSet<string> Exposing(IEnumerable<string> replaced, RuntimeCache cache)
    {
        DotnetInstallation runtime = DotnetInstallation.Current;
        string[] names =
        [
            .. replaced
                .Where(name => DotnetInstallation.FindAssembly(runtime.FrameworkDirectory, name) is not null)
                .Order(StringComparer.Ordinal),
        ];
        if (names.Length == 0)
        {
            return [];
        }

        string entry = cache.GetOrBuild(
            $"binding-{RuntimeCache.KeyOf([runtime.Version, .. names])}",
            folder => File.WriteAllLines(Path.Combine(folder, FileName), Find(names, runtime))
        );
        return new HashSet<string>(
            File.ReadLines(Path.Combine(entry, FileName)),
            StringComparer.OrdinalIgnoreCase
        );
    }

    private static List<string> Find(string[] replaced, DotnetInstallation runtime)
    {
        using var reader = new ModuleReader(runtime.FindAssembly);
        string[] all = [.. DotnetInstallation.AssembliesIn(runtime.FrameworkDirectory)];
        List<string> found = [.. replaced];
        for (int index = 0; index < found.Count; index++)
        {
            string used = found[index];
            found.AddRange([
                .. all.Except(found, StringComparer.Ordinal).Where(name => Exposes(reader.Find(name)!, used)),
            ]);
        }

        return found;
    }

    private static bool Exposes(ModuleDefinition module, string assembly) =>
        module.AssemblyReferences.Any(reference => reference.Name == assembly)
        && (
            module.ExportedTypes.Any(forwarded => forwarded.Scope.Name == assembly)
            || module
                .GetTypes()
                .Where(ModuleReader.IsVisible)
                .SelectMany(TypesInApiOf)
                .Any(type => Mentions(type, assembly))
        );

    private static IEnumerable<TypeReference?> TypesInApiOf(TypeDefinition type) =>
        [
            type.BaseType,
            .. type.Interfaces.Select(implemented => implemented.InterfaceType),
            .. type.Fields.Where(field => field.IsPublic || field.IsFamily).Select(field => field.FieldType),
            .. type
                .Methods.Where(method => method.IsPublic || method.IsFamily || method.IsFamilyOrAssembly)
                .SelectMany(method =>
                    method.Parameters.Select(one => one.ParameterType).Append(method.ReturnType)
                ),
        ];

    private static bool Mentions(TypeReference? type, string assembly) =>
        type switch
        {
            GenericInstanceType generic when generic.GenericArguments.Any(one => Mentions(one, assembly)) =>
                true,
            TypeSpecification { IsFunctionPointer: false } composed => Mentions(
                composed.ElementType,
                assembly
            ),
            _ => type?.Scope?.Name == assembly,
        };
}
