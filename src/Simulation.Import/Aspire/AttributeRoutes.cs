using System.Text.RegularExpressions;
using Mono.Cecil;

namespace Simulation.Import.Aspire;

/// <summary>Finds the routes of Blazor components, Razor Pages and controllers.</summary>
internal static partial class AttributeRoutes
{
    private const string Controller = "Controller";

    private static readonly string[] Methods = ["Get", "Post", "Put", "Delete", "Patch"];

    /// <summary>Returns the routes of an assembly.</summary>
    /// <param name="controllerPattern">The route of the actions that specify none, or null.</param>
    /// <param name="calls">The builder methods that the assembly calls. A route exists only if one maps it.</param>
    public static IEnumerable<Route> Of(
        ModuleDefinition module,
        string? controllerPattern,
        IReadOnlySet<string> calls
    ) =>
        module
            .Types.Where(type => !type.IsAbstract)
            .SelectMany(type =>
                type switch
                {
                    _ when type.Name.EndsWith(Controller, StringComparison.Ordinal) => calls.Any(call =>
                        call.Contains(Controller, StringComparison.Ordinal) || call == "UseMvc"
                    )
                        ? OfController(type, controllerPattern)
                        : [],
                    { BaseType.FullName: "Microsoft.AspNetCore.Mvc.RazorPages.Page" } => calls.Overlaps([
                        "MapRazorPages",
                        "MapFallbackToPage",
                        "UseMvc",
                    ])
                        ? OfRazorPage(type)
                        : [],
                    _ when calls.Overlaps(["MapRazorComponents", "MapBlazorHub"]) => TemplatesOf(
                            type,
                            "Route"
                        )
                        .Select(template => new Route("GET", template, NeedsLogin(type))),
                    _ => [],
                }
            );

    /// <summary>Returns whether the attributes of a handler and its class require authorization.</summary>
    public static bool NeedsLogin(params ICustomAttributeProvider?[] members) =>
        members.Any(member => Named(member, "Authorize").Any())
        && !members.Any(member => Named(member, "AllowAnonymous").Any());

    private static IEnumerable<Route> OfRazorPage(TypeDefinition page)
    {
        string? Metadata(string key) =>
            Named(page, "RazorCompiledItemMetadata")
                .FirstOrDefault(one => key.Equals(one.ConstructorArguments[0].Value))
                ?.ConstructorArguments[1]
                .Value as string;

        var model =
            page.Properties.FirstOrDefault(one => one.Name == "Model")?.PropertyType as TypeDefinition;
        return Metadata("Identifier") is { } file
            ?
            [
                new(
                    "GET",
                    Combine(FileParts().Replace(file, ""), Metadata("RouteTemplate") ?? ""),
                    NeedsLogin(page, model)
                ),
            ]
            : [];
    }

    private static IEnumerable<Route> OfController(TypeDefinition type, string? pattern)
    {
        var parent = type.BaseType as TypeDefinition;
        string? prefix = TemplatesOf(type, "Route").Concat(TemplatesOf(parent, "Route")).FirstOrDefault();
        return from action in type.Methods
            where
                action is { IsPublic: true, IsStatic: false, IsSpecialName: false }
                && (!action.IsVirtual || action.IsNewSlot)
                && !Named(action, "NonAction").Any()
            let method = Methods.FirstOrDefault(one => Named(action, "Http" + one).Any(), "Get")
            let own = TemplatesOf(action, "Http" + method)
                .Concat(TemplatesOf(action, "Route"))
                .FirstOrDefault()
            let template = (prefix ?? own) is null ? pattern : Combine(prefix ?? "", own ?? "")
            where template is not null
            let name = action.Name.EndsWith("Async", StringComparison.Ordinal)
                ? action.Name[..^"Async".Length]
                : action.Name
            select new Route(
                method.ToUpperInvariant(),
                Token()
                    .Replace(template, token =>
                        token.Groups["action"].Success ? name : type.Name[..^Controller.Length]
                    ),
                NeedsLogin(action, type, parent)
                    || (template == pattern && action.Parameters.Any(one => one.Name == "id"))
            );
    }

    private static string Combine(string prefix, string template) =>
        template is ['/' or '~', ..] ? template.TrimStart('~') : $"{prefix}/{template}";

    private static IEnumerable<string> TemplatesOf(ICustomAttributeProvider? member, string attribute) =>
        Named(member, attribute)
            .Select(one => one.ConstructorArguments.FirstOrDefault().Value)
            .OfType<string>();

    private static IEnumerable<CustomAttribute> Named(ICustomAttributeProvider? member, string name) =>
        member?.CustomAttributes.Where(one =>
            one.AttributeType.Name == name + "Attribute"
            && one.AttributeType.Namespace.StartsWith("Microsoft.AspNetCore.", StringComparison.Ordinal)
        )
        ?? [];

    [GeneratedRegex(@"^/Areas(?=/)|/Pages(?=/)|(?:/Index)?\.cshtml$")]
    private static partial Regex FileParts();

    [GeneratedRegex(@"[\[{](?:controller|(?<action>action))(?:=\w+)?[\]}]", RegexOptions.IgnoreCase)]
    private static partial Regex Token();
}
