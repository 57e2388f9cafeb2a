using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;

namespace Simulation.Import.Aspire;

/// <summary>A request that a workload sends to a project.</summary>
internal sealed record Page(Resource Project, string Method, string Path)
{
    /// <summary>The name of its endpoint and its workload.</summary>
    public string Name { get; init; } = "";

    /// <summary>Returns the page as <c>--page</c> takes it.</summary>
    public override string ToString() => $"{(Method == "GET" ? "" : Method + " ")}{Project.Label}{Path}";
}

/// <summary>Chooses the pages that the scenario requests.</summary>
internal sealed partial class PageSelection
{
    private const int FoundPagesMax = 12;

    private readonly AspireManifest _manifest;

    /// <summary>Takes the requested pages, or finds pages if there are none.</summary>
    /// <exception cref="ImportException">A requested page is not valid.</exception>
    public PageSelection(AspireManifest manifest, IReadOnlyList<string> requested)
    {
        _manifest = manifest;
        foreach (Page page in requested.Count > 0 ? requested.Select(Parse).Distinct() : Find())
        {
            Pages.Add(
                page with
                {
                    Name = Slug.Unique(page.Path == "/" ? $"{page}home" : $"{page}", name =>
                        Pages.Exists(one => one.Name == name)
                    ),
                }
            );
        }
    }

    public List<Page> Pages { get; } = [];

    /// <summary>The routes that were found but are not requested.</summary>
    public List<Page> Skipped { get; } = [];

    public static bool ServesPages(Resource resource) =>
        resource is { Kind: Resource.Dotnet, WebBindings: [var first, ..] }
        && resource.Json["bindings"][first]["transport"].Text != "http2";

    /// <summary>Prefers the projects that users call: those that are external or that no other project calls.</summary>
    private List<Page> Find()
    {
        var found = (
            from project in _manifest.Projects.Where(ServesPages)
            let isEntry = project.IsExternal
                || !_manifest.Projects.Any(other => other != project && other.Uses.Contains(project))
            from route in Route
                .AllIn(project.Assembly, project.ListedRoutes)
                .Where(one => !one.IsErrorPage)
                .DefaultIfEmpty()
            where route is not null || project.IsExternal
            orderby project.IsExternal descending, route?.Path.Count(letter => letter == '/')
            select (
                Page: new Page(project, route?.Method ?? "GET", route?.Path ?? "/"),
                IsPlain: route?.IsPlain ?? true,
                IsEntry: isEntry
            )
        ).ToList();
        bool hasEntries = found.Exists(one => one.IsPlain && one.IsEntry);
        List<Page> chosen =
        [
            .. found
                .Where(one => one.IsPlain && one.IsEntry == hasEntries)
                .Select(one => one.Page)
                .Take(FoundPagesMax),
        ];
        Skipped.AddRange(found.Select(one => one.Page).Except(chosen));
        return chosen;
    }

    private Page Parse(string text)
    {
        GroupCollection parts = PageSyntax().Match(text.Trim()).Groups;
        (string name, string path) = (parts["project"].Value, parts["path"].Value);
        Resource? project = _manifest.Find(name);
        string? problem =
            name.Length == 0
                ? "write a project and a path, such as web/cart, optionally after POST, PUT or DELETE"
            : project is null ? _manifest.DescribeUnknown(name)
            : !ServesPages(project) ? $"'{name}' is not a simulated project with an HTTP/1.1 endpoint"
            : Parameter().Match(path) is { Success: true } open
                ? $"replace {open.Value} with a value, or with {{value}} for a new number in each write"
            : null;
        string method = parts["method"].Success ? parts["method"].Value.ToUpperInvariant() : "GET";
        return problem is null
            ? new(project!, method, path.Length == 0 ? "/" : path)
            : throw new ImportException($"--page '{text}': {problem}");
    }

    [GeneratedRegex(
        @"^(?:(?<method>GET|POST|PUT|DELETE) +)?(?<project>[\w.-]+)(?<path>/\S*)?$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex PageSyntax();

    [GeneratedRegex(@"\{(?!value\})[^}]*\}")]
    private static partial Regex Parameter();
}
