using System.Reflection;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Probes.Profiles;

/// <summary>Writes a profile for Crossgen2, which is an assembly whose code loads the token of each method.</summary>
internal static class ProfileWriter
{
    public static void Write(string path, MethodBase[] methods)
    {
        using var module = ModuleDefinition.CreateModule(
            "profile",
            new ModuleParameters
            {
                Kind = ModuleKind.Dll,
                ReflectionImporterProvider = new ImporterProvider(),
            }
        );
        MethodDefinition Add(string name)
        {
            MethodDefinition method = new(
                name,
                Mono.Cecil.MethodAttributes.Static,
                module.ImportReference(typeof(void))
            );
            module.Types[0].Methods.Add(method);
            return method;
        }

        MethodDefinition index = Add("AssemblyDictionary");
        MethodBase[] listed = Array.FindAll(methods, method =>
            !method.Module.Assembly.IsDynamic
            && method.Module != typeof(ProfileWriter).Module
            && !method.GetParameters().Any(one => one.ParameterType.IsFunctionPointer)
        );
        foreach (
            IGrouping<string, MethodBase> assembly in listed.GroupBy(
                method => method.Module.Assembly.GetName().Name + ";",
                StringComparer.Ordinal
            )
        )
        {
            MethodDefinition list = Add("Assemblies_" + assembly.Key);
            index.Body.GetILProcessor().Emit(OpCodes.Ldstr, assembly.Key);
            AppendToken(index, list);
            foreach (MethodBase method in assembly)
            {
                AppendToken(list, module.ImportReference(method));
            }
        }

        module.Write(path);
        Console.Error.WriteLine($"{path}: {listed.Length} methods");
    }

    private static void AppendToken(MethodDefinition list, MethodReference method)
    {
        list.Body.GetILProcessor().Emit(OpCodes.Ldtoken, method);
        list.Body.GetILProcessor().Emit(OpCodes.Pop);
    }

    private sealed class ImporterProvider : IReflectionImporterProvider
    {
        public IReflectionImporter GetReflectionImporter(ModuleDefinition module) => new Importer(module);
    }

    /// <summary>Puts the placeholder for all reference types into the assembly in which Crossgen2 expects it.</summary>
    private sealed class Importer(ModuleDefinition target) : DefaultReflectionImporter(target)
    {
        private readonly Dictionary<string, IMetadataScope> _scopes = new(StringComparer.Ordinal);

        protected override IMetadataScope ImportScope(Type type)
        {
            string name =
                type.Name == "__Canon"
                    ? "System.Private.Canon, Version=0.0.0.0, Culture=neutral, PublicKeyToken=null"
                    : type.Assembly.FullName!;
            return _scopes.TryGetValue(name, out IMetadataScope? known)
                ? known
                : _scopes[name] = ImportReference(new AssemblyName(name));
        }
    }
}
