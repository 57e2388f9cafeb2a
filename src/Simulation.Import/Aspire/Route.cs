using System.Text.RegularExpressions;
using Mono.Cecil;

namespace Simulation.Import.Aspire;

/// <summary>A route that an application declares.</summary>
/// <param name="Method">The HTTP method.</param>
/// <param name="Template">The route template, possibly with redundant slashes.</param>
/// <param name="NeedsInput">Whether a request needs a login or a query parameter.</param>
internal sealed partial record Route(string Method, string Template, bool NeedsInput)
{
    /// <summary>The template with its default values, and without its optional parameters.</summary>
    public string Path { get; } =
        "/"
        + string.Join(
            '/',
            OptionalParameter()
                .Replace(Template, "${default}")
                .Split('/', StringSplitOptions.RemoveEmptyEntries)
        );

    /// <summary>Whether the route can be requested without knowing the application.</summary>
    public bool IsPlain => Method == "GET" && !NeedsInput && !Path.Contains('{');

    /// <summary>Whether the route only displays the failure of another.</summary>
    public bool IsErrorPage => Path.Split('/')[^1].ToUpperInvariant() is "ERROR" or "NOT-FOUND" or "NOTFOUND";

    /// <summary>Returns the routes in an application's assembly, without running it.</summary>
    /// <param name="listed">The routes that the running application has listed, which take precedence, or null.</param>
    public static IReadOnlyList<Route> AllIn(string assembly, IReadOnlyList<Route>? listed)
    {
        using var module = ModuleDefinition.ReadModule(assembly);
        TypeDefinition[] types = [.. module.GetTypes()];
        MappedRoutes mapped = new(types);
        HashSet<string> calls =
        [
            .. module
                .GetMemberReferences()
                .Where(one => one.DeclaringType.Namespace == "Microsoft.AspNetCore.Builder")
                .Select(one => one.Name),
        ];
        Route[] declared = [.. mapped.Routes, .. AttributeRoutes.Of(module, mapped.ControllerPattern, calls)];
        ILookup<(string, string), bool> needsInput = declared.ToLookup(
            one => (one.Method, one.Path),
            one => one.NeedsInput
        );

        // These two route requests without the table of endpoints.
        calls.IntersectWith(["MapBlazorHub", "UseMvc"]);
        IEnumerable<Route> routes = listed
            ?.Select(one =>
                one with
                {
                    NeedsInput = one.NeedsInput || needsInput[(one.Method, one.Path)].Contains(true),
                }
            )
            .Concat(AttributeRoutes.Of(module, null, calls))
            ?? declared;
        return
        [
            .. routes
                .DistinctBy(route => (route.Method, route.Path))
                .OrderBy(route => route.Path, StringComparer.Ordinal),
        ];
    }

    [GeneratedRegex(@"\{[^{}]*\?\}|\{\*[^{}]*\}|\{[\w:]+=(?<default>[^{}]*)\}")]
    private static partial Regex OptionalParameter();
}
