using Mono.Cecil;
using Mono.Cecil.Cil;
using MethodInfo = System.Reflection.MethodInfo;

namespace Simulation.Runtime;

/// <summary>
/// Adds a prologue to each hooked framework method, which calls the hook if the current thread has the hooks on. Also
/// gives each process its own copy of the framework's <see cref="FrameworkState"/>.
/// </summary>
internal sealed class FrameworkPatcher : IDisposable
{
    private readonly ModuleReader _reader;
    private readonly DotnetInstallation _runtime;
    private readonly HookSet _hooks;
    private readonly List<(Hook Hook, MethodDefinition Target)> _targets = [];
    private readonly List<string> _problems = [];

    /// <summary>Finds the hooks' targets in a runtime, which is only read.</summary>
    public FrameworkPatcher(DotnetInstallation runtime, HookSet hooks)
    {
        (_runtime, _hooks) = (runtime, hooks);
        _reader = new ModuleReader(runtime.FindAssembly);
        foreach (Hook hook in hooks.Hooks)
        {
            FindTargets(hook);
        }

        _problems.AddRange(
            hooks
                .PrivateMembers.Concat(hooks.ProcessFields)
                .Where(member => !Exists(member))
                .Select(member => $"{member.Type}.{member.Name} was not found")
        );
    }

    /// <summary>The hooks and private members that do not match this framework, one line each.</summary>
    public IReadOnlyList<string> Problems => _problems;

    /// <summary>The number of framework methods that get a prologue.</summary>
    public int TargetCount => _targets.Count;

    /// <summary>Returns the fields of an assembly that hold process state, apart from those behind hooks.</summary>
    public IEnumerable<FieldDefinition> StateIn(string assembly) =>
        new FrameworkState([
            .. _targets.Where(pair => !pair.Hook.Target.RunsBefore).Select(pair => pair.Target),
        ]).FieldsIn(_reader.Find(assembly)!);

    /// <summary>Writes the assemblies that change. There must be no <see cref="Problems"/>.</summary>
    /// <param name="copyOf">Returns the path to write, given that of the original.</param>
    public void WriteTo(Func<string, string> copyOf)
    {
        HashSet<ModuleDefinition> changed = [.. _targets.Select(pair => pair.Target.Module)];
        IEnumerable<string> libraries = DotnetInstallation
            .AssembliesIn(_runtime.FrameworkDirectory)
            .Union(DotnetInstallation.AssembliesIn(_runtime.AspNetCoreDirectory), StringComparer.Ordinal)
            .Where(name => name != HookAttribute.CoreLibrary);
        foreach (string library in libraries)
        {
            TypeDefinition[] types = [.. StateIn(library).Select(field => field.DeclaringType).Distinct()];
            if (types.Length > 0)
            {
                changed.Add(types[0].Module);
                new StaticsRewriter(types[0].Module).Rewrite(types, _ => false);
            }
        }

        TypeDefinition table = AddTable(_reader.Find(HookAttribute.CoreLibrary)!);
        new ProcessFieldsRewriter(table).Rewrite(_hooks.ProcessFields);
        foreach ((Hook hook, MethodDefinition target) in _targets)
        {
            AddPrologue(target, hook, table);
        }

        foreach (ModuleDefinition module in changed)
        {
            ModuleReader.Write(module, copyOf(module.FileName));
        }
    }

    public void Dispose() => _reader.Dispose();

    private void FindTargets(Hook hook)
    {
        string prefix = hook.Target.Method.Contains('(') ? hook.Target.Method : hook.Target.Method + "(";
        MethodDefinition[] targets =
        [
            .. FindType(hook.Target.Assembly, hook.Target.Type)
                ?.Methods.Where(method =>
                    prefix.StartsWith(method.Name + "(", StringComparison.Ordinal)
                    && method.HasBody
                    && SignatureOf(method).StartsWith(prefix, StringComparison.Ordinal)
                    && (!hook.Target.IsPlatformSpecific || Fits(hook, method))
                )
                ?? [],
        ];
        if (targets.Length == 0 && !hook.Target.IsPlatformSpecific)
        {
            _problems.Add($"{hook} was not found");
        }

        foreach (MethodDefinition target in targets)
        {
            _targets.Add((hook, target));
            if (!Fits(hook, target))
            {
                _problems.Add($"{hook.Target.Type}.{SignatureOf(target)} has an unexpected signature");
            }
        }
    }

    private TypeDefinition? FindType(string assembly, string fullName) =>
        _reader.Find(assembly)?.GetType(fullName.Replace('+', '/'));

    private bool Exists(PrivateMember member) =>
        FindType(member.Assembly, member.Type) is { } type
        && type.Fields.Concat<IMemberDefinition>(type.Methods).Any(other => other.Name == member.Name);

    private static string SignatureOf(MethodDefinition method) =>
        $"{method.Name}({string.Join(',', method.Parameters.Select(parameter => parameter.ParameterType.Name))})";

    private static bool Fits(Hook hook, MethodDefinition target) =>
        AcceptsArguments(hook.Handler, target)
        && (hook.Condition is null || AcceptsArguments(hook.Condition, target))
        && (
            hook.Target.RunsBefore
                ? hook.Handler.ReturnType == typeof(void)
                : IsCompatible(hook.Handler.ReturnType, target.ReturnType)
        );

    private static bool AcceptsArguments(MethodInfo entryPoint, MethodDefinition target)
    {
        Type[] declared = [.. entryPoint.GetParameters().Select(parameter => parameter.ParameterType)];
        TypeReference[] actual = [.. ArgumentsOf(target).Select(parameter => parameter.ParameterType)];
        return declared.Length <= actual.Length && declared.Zip(actual, IsCompatible).All(fits => fits);
    }

    private static bool IsCompatible(Type declared, TypeReference actual) =>
        declared == typeof(object)
            ? !actual.IsValueType && !actual.IsByReference && !actual.IsPointer && actual.Name != "Void"
            : declared.Name == actual.Name;

    private static IEnumerable<ParameterDefinition> ArgumentsOf(MethodDefinition method) =>
        method.HasThis ? method.Parameters.Prepend(method.Body.ThisParameter) : method.Parameters;

    private TypeDefinition AddTable(ModuleDefinition core)
    {
        const FieldAttributes PublicStatic = FieldAttributes.Public | FieldAttributes.Static;
        var table = new TypeDefinition(
            HookTable.Namespace,
            HookTable.TypeName,
            TypeAttributes.Public | TypeAttributes.Abstract | TypeAttributes.Sealed,
            core.TypeSystem.Object
        );
        core.Types.Add(table);
        AddThreadStatic(HookTable.FlagName, core.TypeSystem.Boolean);
        AddThreadStatic(HookTable.FieldsName, core.TypeSystem.Object);
        foreach (MethodInfo entryPoint in _hooks.EntryPoints)
        {
            table.Fields.Add(
                new FieldDefinition(HookTable.SlotOf(entryPoint), PublicStatic, core.TypeSystem.IntPtr)
            );
        }

        return table;

        void AddThreadStatic(string name, TypeReference type)
        {
            MethodDefinition attribute = core.GetType(typeof(ThreadStaticAttribute).FullName)
                .Methods.First(method => method.IsConstructor);
            table.Fields.Add(
                new FieldDefinition(name, PublicStatic, type)
                {
                    CustomAttributes = { new CustomAttribute(attribute) },
                }
            );
        }
    }

    private static void AddPrologue(MethodDefinition target, Hook hook, TypeDefinition table)
    {
        ModuleDefinition module = target.Module;
        Instruction original = target.Body.Instructions[0];
        List<Instruction> code = [Load(HookTable.FlagName), Instruction.Create(OpCodes.Brfalse, original)];
        if (hook.Condition is { } condition)
        {
            Call(condition, module.TypeSystem.Boolean);
            code.Add(Instruction.Create(OpCodes.Brfalse, original));
        }

        Call(hook.Handler, hook.Target.RunsBefore ? module.TypeSystem.Void : target.ReturnType);
        if (!hook.Target.RunsBefore)
        {
            code.Add(Instruction.Create(OpCodes.Ret));
        }

        for (int index = 0; index < code.Count; index++)
        {
            target.Body.Instructions.Insert(index, code[index]);
        }

        Instruction Load(string name) =>
            Instruction.Create(
                OpCodes.Ldsfld,
                module.ImportReference(table.Fields.First(field => field.Name == name))
            );

        void Call(MethodInfo entryPoint, TypeReference returnType)
        {
            var site = new CallSite(returnType);
            foreach (var (argument, declared) in ArgumentsOf(target).Zip(entryPoint.GetParameters()))
            {
                bool isObject = declared.ParameterType == typeof(object);
                code.Add(Instruction.Create(OpCodes.Ldarg, argument));
                site.Parameters.Add(
                    new ParameterDefinition(isObject ? module.TypeSystem.Object : argument.ParameterType)
                );
            }

            code.Add(Load(HookTable.SlotOf(entryPoint)));
            code.Add(Instruction.Create(OpCodes.Calli, site));
        }
    }
}
