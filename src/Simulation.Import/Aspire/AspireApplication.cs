using Simulation.Import.Input;
using Simulation.Results.Secrecy;

namespace Simulation.Import.Aspire;

/// <summary>An imported Aspire application.</summary>
/// <param name="Components">The servers, followed by the projects.</param>
/// <param name="Selection">The pages.</param>
/// <param name="Log">The warnings, and the resources that are not simulated.</param>
internal sealed record AspireApplication(
    IReadOnlyList<Resource> Components,
    PageSelection Selection,
    ImportLog Log
)
{
    /// <summary>The projects that need a resource that is not simulated.</summary>
    public IEnumerable<Resource> Incomplete => Components.Where(one => one.Missing().Count > 0);

    /// <summary>Reads a manifest and the builds of its projects.</summary>
    /// <exception cref="ImportException">The manifest is not valid, or a project is not built.</exception>
    public static AspireApplication Import(string path, AspireOptions options)
    {
        AspireManifest manifest = new(path, options);
        IReadOnlyList<Resource> unbuilt = manifest.LocateBuilds();
        ImportLog log = new();
        Translate(manifest, options, Path.GetDirectoryName(Path.GetFullPath(path))!, log);
        manifest.CheckOmitted();
        if (unbuilt is [var first, ..])
        {
            throw first
                .Json["path"]
                .Error(
                    $"found no build of {string.Join(", ", unbuilt.Select(one => $"'{one.Label}'"))}; "
                        + $"run 'dotnet build', and check that {first.Json["path"].Text} is relative to this file"
                );
        }

        Resource[] components =
        [
            .. manifest
                .Resources.Where(one => one.Kind is not null)
                .OrderBy(one => one.Kind == Resource.Dotnet),
        ];
        log.NotModelled.UnionWith(
            from resource in manifest.Resources.Concat(components.SelectMany(one => one.Uses))
            where resource.Unsupported is not null
            select $"{resource.Label} ({resource.Unsupported})"
        );
        log.Warnings.UnionWith(
            from server in components.Except(manifest.Projects)
            from setting in ServerImage.DroppedSettingsOf(server)
            select $"{server.Label}: the setting {setting} is left out"
        );
        if (!manifest.Projects.Any())
        {
            throw new ImportException(
                string.Join(
                    "\n  not simulated: ",
                    [
                        "the application has no .NET project that can be simulated; import its traces instead",
                        .. log.NotModelled,
                    ]
                )
            );
        }

        return WithPages(components, manifest, options, log);
    }

    private static void Translate(
        AspireManifest manifest,
        AspireOptions options,
        string folder,
        ImportLog log
    )
    {
        foreach (Resource resource in manifest.Resources)
        {
            resource.Replicas = options.Model.Replicas.GetValueOrDefault(resource.Label, 1);
            ServerImage.FindInitFiles(resource, folder, options.Model);
        }

        Expressions expressions = new(manifest);
        foreach (Resource project in manifest.Projects)
        {
            new ProjectSettings(project, manifest, expressions, log).Translate();
        }

        foreach (Resource server in manifest.Resources.Where(one => one.InitFiles.Count > 0))
        {
            // By default, the database has the name of the user, which is postgres in the image and app here.
            server.InitDatabase =
                expressions.Expand(server.Json["env"]["POSTGRES_DB"], "").Text is { Length: > 0 } name ? name
                : server.Databases.Contains("postgres") ? "postgres"
                : "app";
            server.Databases.Add(server.InitDatabase);
        }

        foreach ((string label, string database, string sql) in options.Model.CreationScripts)
        {
            // Aspire ignores the error if the container has already created the database.
            if (
                manifest.Find(label) is { Kind: Resource.Postgres } server
                && expressions.Expand(server.Json["env"]["POSTGRES_DB"], "").Text != database
            )
            {
                server.CreationScripts.Add(
                    Secrets.Replace(sql, Secrets.FindIn(sql, TextOrigin.Program), _ => Secrets.Placeholder)
                );
            }
        }
    }

    private static AspireApplication WithPages(
        Resource[] components,
        AspireManifest manifest,
        AspireOptions options,
        ImportLog log
    )
    {
        PageSelection selection = new(manifest, options.Pages);
        if (options is { Pages.Count: 0, ListRoutes: { } listRoutes })
        {
            listRoutes(new(components, selection, log));
            selection = new(manifest, options.Pages);
        }

        if (selection.Pages.Count == 0)
        {
            log.Warnings.Add("no page was found, so the scenario has no load; name one with --page");
        }

        return new(components, selection, log);
    }
}
