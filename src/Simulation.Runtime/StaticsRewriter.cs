using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>
/// Gives each simulated process its own static fields of some types. The accessors of these fields call
/// <see cref="StaticStorage"/>, which also runs the static constructors.
/// </summary>
/// <remarks>
/// A write also goes to the original field, so that code that was not rewritten reads a valid value.
/// </remarks>
/// <param name="module">The module to change.</param>
internal sealed class StaticsRewriter(ModuleDefinition module)
{
    private const MethodAttributes ConstructorName =
        MethodAttributes.SpecialName | MethodAttributes.RTSpecialName;

    private readonly FieldAccessors _accessors = new(module);

    /// <summary>Returns whether a field can hold the state of a process.</summary>
    public static bool IsState(FieldDefinition field) =>
        field is { IsStatic: true, IsLiteral: false }
        && !field.Attributes.HasFlag(FieldAttributes.HasFieldRVA)
        && !IsCompilerCache(field.DeclaringType);

    public static bool IsThreadStatic(FieldDefinition field) =>
        field.CustomAttributes.Any(attribute =>
            attribute.AttributeType.Name == nameof(ThreadStaticAttribute)
        );

    /// <summary>Rewrites the module.</summary>
    /// <param name="selected">The module's types whose fields become separate.</param>
    /// <param name="isRewrittenElsewhere">Returns whether a field of another module has accessors.</param>
    public void Rewrite(IEnumerable<TypeDefinition> selected, Func<FieldReference, bool> isRewrittenElsewhere)
    {
        TypeDefinition[] types = [.. selected.Where(type => !IsCompilerCache(type) && !HasAccessors(type))];
        HashSet<FieldDefinition> fields = [.. types.SelectMany(type => type.Fields).Where(IsState)];
        foreach (MethodDefinition method in ModuleReader.MethodsWithCode(module))
        {
            _accessors.Redirect(method.Body, field =>
                field.DeclaringType.Scope == module
                    ? fields.Contains(field.Resolve())
                    : isRewrittenElsewhere(field)
            );
        }

        foreach (TypeDefinition type in types)
        {
            RedirectInitializer(type);
            foreach ((int index, FieldDefinition field) in type.Fields.Where(IsState).Index())
            {
                _accessors.Add(field, code => EmitAddress(code, field, index), writesOriginal: true);
            }
        }

        AllowAccessToThisAssembly();
    }

    /// <summary>Returns whether a type holds only what the compiler caches, such as delegates for lambdas.</summary>
    private static bool IsCompilerCache(TypeDefinition type) =>
        type.Name.StartsWith("<>", StringComparison.Ordinal)
        || type.Name.StartsWith("<PrivateImplementationDetails>", StringComparison.Ordinal);

    private static bool HasAccessors(TypeDefinition type) =>
        type.Fields.FirstOrDefault(IsState) is { } field
        && type.Methods.Any(method => method.Name == StaticStorage.AccessorName(field.Name, "Address"));

    private void EmitAddress(ILProcessor code, FieldDefinition field, int index)
    {
        Array.ForEach(LoadType(field.DeclaringType), code.Append);
        code.Emit(OpCodes.Ldc_I4, index);
        string lookup = IsThreadStatic(field)
            ? nameof(StaticStorage.ThreadField)
            : nameof(StaticStorage.Field);
        code.Emit(
            OpCodes.Call,
            new GenericInstanceMethod(Storage(lookup))
            {
                GenericArguments = { _accessors.ValueTypeOf(field) },
            }
        );
        code.Emit(OpCodes.Ret);
    }

    /// <summary>Turns a static constructor into a method that runs once in each process.</summary>
    private void RedirectInitializer(TypeDefinition type)
    {
        if (type.GetStaticConstructor() is not { } initializer)
        {
            return;
        }

        TypeDefinition owner = type;
        if (type.Name == "<Module>")
        {
            owner = new TypeDefinition(
                "",
                StaticStorage.ModuleTypeName,
                TypeAttributes.Sealed,
                module.TypeSystem.Object
            );
            module.Types.Add(owner);
            type.Methods.Remove(initializer);
            owner.Methods.Add(initializer);
        }
        else if (!type.IsBeforeFieldInit)
        {
            // An explicit static constructor must run before any static method or instance constructor.
            type.IsBeforeFieldInit = true;
            foreach (MethodDefinition method in type.Methods)
            {
                if (method != initializer && method.HasBody && (method.IsStatic || method.IsConstructor))
                {
                    CallInitializerFirst(method, type);
                }
            }
        }

        initializer.Name = StaticStorage.InitializerName;
        initializer.Attributes &= ~ConstructorName;

        // The new static constructor serves code that was not rewritten and reads the original fields.
        var constructor = new MethodDefinition(
            ".cctor",
            MethodAttributes.Static | MethodAttributes.HideBySig | ConstructorName | MethodAttributes.Private,
            module.TypeSystem.Void
        );
        type.Methods.Add(constructor);
        constructor.Body.GetILProcessor().Emit(OpCodes.Ret);
        CallInitializerFirst(constructor, owner);
    }

    private void CallInitializerFirst(MethodDefinition method, TypeDefinition type)
    {
        Instruction call = Instruction.Create(OpCodes.Call, Storage(nameof(StaticStorage.Initialize)));
        foreach ((int index, Instruction instruction) in LoadType(type).Append(call).Index())
        {
            method.Body.Instructions.Insert(index, instruction);
        }
    }

    private Instruction[] LoadType(TypeDefinition type) =>
        [
            Instruction.Create(OpCodes.Ldtoken, FieldAccessors.SelfOf(type)),
            Instruction.Create(
                OpCodes.Call,
                module.ImportReference(typeof(Type).GetMethod(nameof(Type.GetTypeFromHandle)))
            ),
        ];

    /// <summary>Adds the attribute with which .NET lets a module call internal members of another assembly.</summary>
    private void AllowAccessToThisAssembly()
    {
        const string Namespace = "System.Runtime.CompilerServices";
        const string Name = "IgnoresAccessChecksToAttribute";
        if (module.GetType(Namespace, Name) is null)
        {
            var definition = new MethodDefinition(
                ".ctor",
                MethodAttributes.Public | MethodAttributes.SpecialName | MethodAttributes.RTSpecialName,
                module.TypeSystem.Void
            );
            definition.Parameters.Add(new ParameterDefinition(module.TypeSystem.String));
            definition.Body.GetILProcessor().Emit(OpCodes.Ret);
            TypeReference baseType = module.ImportReference(typeof(Attribute));
            module.Types.Add(
                new TypeDefinition(Namespace, Name, TypeAttributes.Sealed, baseType)
                {
                    Methods = { definition },
                }
            );
        }

        MethodReference constructor = module
            .GetType(Namespace, Name)
            .Methods.First(method => method.IsConstructor);
        var argument = new CustomAttributeArgument(
            module.TypeSystem.String,
            typeof(StaticStorage).Assembly.GetName().Name
        );
        module.Assembly.CustomAttributes.Add(
            new CustomAttribute(constructor) { ConstructorArguments = { argument } }
        );
    }

    private MethodReference Storage(string method) =>
        module.ImportReference(typeof(StaticStorage).GetMethod(method));
}
