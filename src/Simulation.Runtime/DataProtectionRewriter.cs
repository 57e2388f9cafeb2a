using Mono.Cecil;
using Mono.Cecil.Cil;

namespace Simulation.Runtime;

/// <summary>
/// Gives ASP.NET Core Data Protection a constant default application name. The real default is the content root, which
/// differs for each node and run here, and would change every cookie and antiforgery token.
/// </summary>
internal static class DataProtectionRewriter
{
    public const string AssemblyName = "Microsoft.AspNetCore.DataProtection";

    /// <summary>The usual content root of a container.</summary>
    private const string ApplicationName = "/app/";

    public static void Rewrite(ModuleDefinition module)
    {
        MethodDefinition getter = module
            .GetType(AssemblyName + ".Internal", "HostingApplicationDiscriminator")
            ?.Methods.FirstOrDefault(method => method.Name == "get_Discriminator")
            ?? throw new NotSupportedException($"version {module.Assembly.Name.Version} is not supported");
        getter.Body = new MethodBody(getter);
        ILProcessor code = getter.Body.GetILProcessor();
        code.Emit(OpCodes.Ldstr, ApplicationName);
        code.Emit(OpCodes.Ret);
    }
}
