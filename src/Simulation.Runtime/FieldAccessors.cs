using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>Replaces the uses of static fields with calls of methods that get, set or address them.</summary>
/// <param name="module">The module to change.</param>
internal sealed class FieldAccessors(ModuleDefinition module)
{
    /// <summary>Returns a type as its own code refers to it, with its type parameters as arguments.</summary>
    public static TypeReference SelfOf(TypeDefinition type) =>
        type.HasGenericParameters ? type.MakeGenericInstanceType([.. type.GenericParameters]) : type;

    /// <summary>Changes the instructions of a method that use the selected fields.</summary>
    public void Redirect(MethodBody body, Func<FieldReference, bool> isSelected)
    {
        foreach (Instruction instruction in body.Instructions)
        {
            string? access = instruction.OpCode.Code switch
            {
                Code.Ldsfld => "Get",
                Code.Stsfld => "Set",
                Code.Ldsflda => "Address",
                _ => null,
            };
            if (access is not null && instruction.Operand is FieldReference field && isSelected(field))
            {
                if (instruction.Previous?.OpCode == OpCodes.Volatile)
                {
                    instruction.Previous.OpCode = OpCodes.Nop;
                }

                instruction.OpCode = OpCodes.Call;
                instruction.Operand = Accessor(field, access);
            }
        }
    }

    /// <summary>Adds the three methods of a field.</summary>
    /// <param name="emitAddress">Writes the body of the method that returns the address of the value.</param>
    /// <param name="writesOriginal">Whether a write also goes to the field itself.</param>
    public void Add(FieldDefinition field, Action<ILProcessor> emitAddress, bool writesOriginal)
    {
        var original = new FieldReference(field.Name, field.FieldType, SelfOf(field.DeclaringType));
        TypeReference value = ValueTypeOf(field);
        emitAddress(Define("Address"));

        ILProcessor get = Define("Get");
        get.Emit(OpCodes.Call, Accessor(original, "Address"));
        get.Emit(OpCodes.Ldobj, value);
        get.Emit(OpCodes.Ret);

        ILProcessor set = Define("Set");
        set.Emit(OpCodes.Call, Accessor(original, "Address"));
        set.Emit(OpCodes.Ldarg_0);
        set.Emit(OpCodes.Stobj, value);
        if (writesOriginal)
        {
            field.IsInitOnly = false;
            set.Emit(OpCodes.Ldarg_0);
            set.Emit(OpCodes.Stsfld, original);
        }

        set.Emit(OpCodes.Ret);

        ILProcessor Define(string access)
        {
            const MethodAttributes Helper =
                MethodAttributes.Static | MethodAttributes.HideBySig | MethodAttributes.SpecialName;
            MethodReference signature = Accessor(original, access);
            var visibility = (MethodAttributes)(field.Attributes & FieldAttributes.FieldAccessMask);
            var method = new MethodDefinition(signature.Name, Helper | visibility, signature.ReturnType);
            foreach (ParameterDefinition parameter in signature.Parameters)
            {
                method.Parameters.Add(new ParameterDefinition(parameter.ParameterType));
            }

            field.DeclaringType.Methods.Add(method);
            return method.Body.GetILProcessor();
        }
    }

    /// <summary>Returns a field's type without <c>volatile</c>. A pointer cannot be a type argument.</summary>
    public TypeReference ValueTypeOf(FieldReference field)
    {
        TypeReference type = field.FieldType;
        while (type is IModifierType modified)
        {
            type = modified.ElementType;
        }

        return type.IsPointer || type.IsFunctionPointer ? module.TypeSystem.IntPtr : type;
    }

    private MethodReference Accessor(FieldReference field, string access)
    {
        TypeReference value = ValueTypeOf(field);
        TypeReference result = access switch
        {
            "Get" => value,
            "Set" => module.TypeSystem.Void,
            _ => value.MakeByReferenceType(),
        };
        var accessor = new MethodReference(
            StaticStorage.AccessorName(field.Name, access),
            result,
            field.DeclaringType
        );
        if (access == "Set")
        {
            accessor.Parameters.Add(new ParameterDefinition(value));
        }

        return accessor;
    }
}
