using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace Simulation.Runtime;

/// <summary>Makes Microsoft.Data.Sqlite start statements and resolve paths through <see cref="SqliteCalls"/>.</summary>
internal static class SqliteRewriter
{
    /// <summary>The name of the assembly, which is also its namespace.</summary>
    public const string AssemblyName = "Microsoft.Data.Sqlite";

    public static void Rewrite(ModuleDefinition module)
    {
        RedirectFirstStep(module);
        foreach (MethodDefinition method in module.GetTypes().SelectMany(type => type.Methods))
        {
            if (method.HasBody && method.Body.Instructions.Any(one => one.Operand is "DataDirectory"))
            {
                Redirect(method, "get_DataSource", nameof(SqliteCalls.GetDataSource));
                Redirect(method, nameof(AppDomain.GetData), nameof(SqliteCalls.GetDataDirectory));
                Redirect(method, nameof(Path.IsPathRooted), nameof(SqliteCalls.IsRootedOrEmpty));
            }
        }
    }

    /// <summary>Changes <c>SqliteDataReader.NextResult</c>, which starts every statement of every command.</summary>
    private static void RedirectFirstStep(ModuleDefinition module)
    {
        TypeDefinition reader = module.GetType(AssemblyName, "SqliteDataReader");
        MethodDefinition method = reader.Methods.Single(one => one.Name == "NextResult");
        FieldDefinition? command = reader.Fields.FirstOrDefault(one => one.FieldType.Name == "SqliteCommand");
        if (command is null || CallsOf(method, "sqlite3_step").FirstOrDefault() is not { } call)
        {
            throw new NotSupportedException($"version {module.Assembly.Name.Version} is not supported");
        }

        method.Body.SimplifyMacros();
        call.OpCode = OpCodes.Ldftn;
        int index = method.Body.Instructions.IndexOf(call);
        Instruction[] added =
        [
            Instruction.Create(OpCodes.Ldarg_0),
            Instruction.Create(OpCodes.Ldarg_0),
            Instruction.Create(OpCodes.Ldfld, command),
            Instruction.Create(OpCodes.Call, Import(module, nameof(SqliteCalls.Step))),
        ];
        foreach (Instruction instruction in added)
        {
            method.Body.Instructions.Insert(++index, instruction);
        }
    }

    private static void Redirect(MethodDefinition method, string original, string replacement)
    {
        foreach (Instruction call in CallsOf(method, original))
        {
            (call.OpCode, call.Operand) = (OpCodes.Call, Import(method.Module, replacement));
        }
    }

    private static IEnumerable<Instruction> CallsOf(MethodDefinition method, string name) =>
        method.Body.Instructions.Where(one => one.Operand is MethodReference target && target.Name == name);

    private static MethodReference Import(ModuleDefinition module, string name) =>
        module.ImportReference(typeof(SqliteCalls).GetMethod(name));
}
