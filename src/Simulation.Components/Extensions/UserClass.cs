using System.Reflection;

namespace Simulation.Components.Extensions;

/// <summary>
/// Finds the user's implementation of a simlab interface from the scenario keys <c>type</c> and <c>assembly</c>.
/// </summary>
/// <typeparam name="TInterface">The interface.</typeparam>
internal static class UserClass<TInterface>
    where TInterface : class
{
    /// <summary>
    /// Returns the reason why a class cannot be used and the key at fault, or null if it can be used.
    /// </summary>
    /// <param name="type">The class's full name.</param>
    /// <param name="assembly">The path of its assembly, absolute or relative to the current directory.</param>
    public static (string Key, string Message)? Problem(string type, string assembly)
    {
        try
        {
            UserCodeGate.Current?.Record(type);
            return CheckType(type, assembly, UserAssembly.Load(assembly));
        }
        catch (UnusableAssembly unusable)
        {
            string where = $" (from {Directory.GetCurrentDirectory()}, where simlab was started)";
            return ("assembly", unusable.Message + (unusable.IsMissing ? where : ""));
        }
        catch (Exception unlinked) when (UserAssembly.IsLinkError(unlinked))
        {
            return ("assembly", UserAssembly.CreateLinkError(unlinked).Message);
        }
    }

    /// <summary>Creates an instance of a class for which <see cref="Problem"/> returned null.</summary>
    public static TInterface Create(string type, string assembly) =>
        (TInterface)Activator.CreateInstance(UserAssembly.Load(assembly).GetType(type)!)!;

    private static (string Key, string Message)? CheckType(string type, string assembly, Assembly loaded) =>
        loaded.GetType(type) is not { } found
            ? ("type", $"there is no class '{type}' in '{assembly}'{SuggestClasses(loaded)}")
        : !typeof(TInterface).IsAssignableFrom(found) || found.IsInterface
            ? (
                "type",
                $"'{type}' is not a class that implements {typeof(TInterface).Name}{SuggestClasses(loaded)}"
            )
        : found.IsAbstract
            ? ("type", $"'{type}' is abstract and cannot be instantiated{SuggestClasses(loaded)}")
        : found.ContainsGenericParameters
            ? ("type", $"'{type}' is generic and cannot be instantiated{SuggestClasses(loaded)}")
        : found.GetConstructor([]) is null
            ? ("type", $"'{type}' has no public constructor without parameters")
        : null;

    /// <summary>Lists the suitable classes in the assembly, as a suffix for an error message.</summary>
    private static string SuggestClasses(Assembly loaded)
    {
        string[] names =
        [
            .. UserAssembly
                .PublicTypes(loaded)
                .Where(type =>
                    typeof(TInterface).IsAssignableFrom(type)
                    && type is { IsAbstract: false, ContainsGenericParameters: false }
                    && type.GetConstructor([]) is not null
                )
                .Select(type => type.FullName!),
        ];
        return names.Length == 0 ? "" : ": it has " + string.Join(", ", names);
    }
}
