using Simulation.Import.Input;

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

    /// <summary>Reads a manifest and the builds of its projects. It runs none of their code.</summary>
    /// <exception cref="ImportException">The manifest is not valid, or a project is not built.</exception>
    public static AspireApplication Import(string path, AspireOptions options)
    {
        AspireManifest manifest = new(path, options);
        IReadOnlyList<Resource> unbuilt = manifest.LocateBuilds();
        Expressions expressions = new(manifest);
        ImportLog log = new();
        foreach (Resource project in manifest.Projects)
        {
            new ProjectSettings(project, manifest, expressions, log).Translate();
        }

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

        PageSelection selection = new(manifest, options.Pages);
        if (selection.Pages.Count == 0)
        {
            log.Warnings.Add("no page was found, so the scenario has no load; name one with --page");
        }

        return new(components, selection, log);
    }
}
