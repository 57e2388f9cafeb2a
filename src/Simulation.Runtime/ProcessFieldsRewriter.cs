using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Runtime;

/// <summary>
/// Moves static fields of the core library into <see cref="HookTable.ProcessFields"/> for threads that have the hooks
/// on. That library cannot call <see cref="StaticStorage"/>, which depends on it.
/// </summary>
/// <param name="table">The hook table, which is in the core library.</param>
internal sealed class ProcessFieldsRewriter(TypeDefinition table)
{
    public void Rewrite(IEnumerable<PrivateMember> members)
    {
        ModuleDefinition core = table.Module;
        var accessors = new FieldAccessors(core);
        var holder = new TypeDefinition(
            HookTable.Namespace,
            HookTable.FieldsName,
            TypeAttributes.Public | TypeAttributes.Sealed,
            core.TypeSystem.Object
        );
        core.Types.Add(holder);
        FieldDefinition[] fields =
        [
            .. members.Select(member => FieldOf(core.GetType(member.Type), member.Name)),
        ];
        foreach (
            MethodDefinition method in fields
                .SelectMany(TypesThatMayUse)
                .Distinct()
                .SelectMany(type => type.Methods)
        )
        {
            // A static constructor sets the value that the threads of simlab use.
            if (method.HasBody && method is not { IsConstructor: true, IsStatic: true })
            {
                accessors.Redirect(method.Body, field => fields.Contains(field));
            }
        }

        foreach (FieldDefinition field in fields)
        {
            var copy = new FieldDefinition(field.Name, FieldAttributes.Public, accessors.ValueTypeOf(field));
            holder.Fields.Add(copy);
            accessors.Add(field, code => EmitAddress(code, field, copy), writesOriginal: false);
        }
    }

    private static FieldDefinition FieldOf(TypeDefinition type, string name) =>
        type.Fields.First(field => field.Name == name);

    /// <summary>Returns the types in which to look for uses of a field. Reading all code would take seconds.</summary>
    private static IEnumerable<TypeDefinition> TypesThatMayUse(FieldDefinition field) =>
        field
            .Module.Types.Where(type =>
                field.IsPrivate
                    ? type == field.DeclaringType
                    : type.Namespace == field.DeclaringType.Namespace
            )
            .SelectMany(WithNestedTypes);

    private static IEnumerable<TypeDefinition> WithNestedTypes(TypeDefinition type) =>
        type.NestedTypes.SelectMany(WithNestedTypes).Prepend(type);

    private void EmitAddress(ILProcessor code, FieldDefinition original, FieldDefinition copy)
    {
        Instruction shared = Instruction.Create(OpCodes.Ldsflda, original);
        code.Emit(OpCodes.Ldsfld, FieldOf(table, HookTable.FlagName));
        code.Emit(OpCodes.Brfalse, shared);
        code.Emit(OpCodes.Ldsfld, FieldOf(table, HookTable.FieldsName));
        code.Emit(OpCodes.Ldflda, copy);
        code.Emit(OpCodes.Ret);
        code.Append(shared);
        code.Emit(OpCodes.Ret);
    }
}
