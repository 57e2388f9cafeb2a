using System.Text;
using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Import.Model;
using Simulation.Kernel.Options;
using Simulation.Kernel.Streams;

namespace Simulation.Import.Aspire;

/// <summary>Reads an Aspire manifest, and decides which of its resources can be simulated.</summary>
internal sealed partial class AspireManifest
{
    private const int ResourcesMax = 500;
    private const int BindingsMax = 100;

    private readonly OrderedDictionary<string, Resource> _resources = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The omitted resources that the manifest does not list, such as external services.</summary>
    private readonly OrderedDictionary<string, Resource> _unlisted = new(StringComparer.OrdinalIgnoreCase);
    private readonly AspireOptions _options;
    private readonly string _folder;

    /// <summary>Reads a file.</summary>
    /// <exception cref="ImportException">The manifest is not valid.</exception>
    public AspireManifest(string path, AspireOptions options)
    {
        (_options, _folder) = (options, Path.GetDirectoryName(Path.GetFullPath(path))!);
        YamlValue resources = JsonFile.Read(path)["resources"];
        if (resources.Entries.Count is 0 or > ResourcesMax)
        {
            throw resources.Error($"'resources' must be an object with 1 to {ResourcesMax} entries");
        }

        foreach (
            (YamlValue key, YamlValue json) in resources.Entries.OrderBy(
                one => one.Key.Text,
                StringComparer.Ordinal
            )
        )
        {
            Add(key, json);
        }

        foreach (string name in options.Omitted)
        {
            Resource resource = Find(name) ?? (_unlisted[name] = new(name, name, resources[name]));
            (resource.Kind, resource.Unsupported, resource.IsOptional) = (null, "--omit", true);
        }
    }

    /// <summary>The resources, sorted by name.</summary>
    public IReadOnlyList<Resource> Resources => _resources.Values;

    public IEnumerable<Resource> Projects => Resources.Where(one => one.Kind == Resource.Dotnet);

    /// <summary>The values in the AppHost's settings files. User secrets are never read.</summary>
    private (string Key, string? Value)[] Settings =>
        field ??= [
            .. from name in (string[])["appsettings.Development.json", "appsettings.json"]
            let file = new FileInfo(Path.Join(_options.AppHostFolder ?? _folder, name))
            where file is { Exists: true, Length: > 0 }
            from entry in JsonFile.Read(file.FullName).Entries
            from setting in entry
                .Value.Entries.Select(inner => ($"{entry.Key.Text}:{inner.Key.Text}", inner.Value.Text))
                .Append((entry.Key.Text!, entry.Value.Text))
            select setting,
        ];

    /// <summary>Returns whether a file has the name or the beginning of a manifest.</summary>
    public static bool Recognizes(string path)
    {
        // A pipe has no length, and must not be read twice.
        if (
            !File.Exists(path)
            || (File.ResolveLinkTarget(path, returnFinalTarget: true) ?? new FileInfo(path))
                is not FileInfo { Exists: true, Length: > 0 }
        )
        {
            return false;
        }

        using PeekStream stream = new InputFile(path, IsNamed: true, SizeBytes: 0).Open();
        return Path.GetFileName(path) == "aspire-manifest.json"
            || Beginning().IsMatch(Encoding.UTF8.GetString(stream.Head));
    }

    public Resource? Find(string name) =>
        _resources.GetValueOrDefault(name) ?? _unlisted.GetValueOrDefault(name);

    /// <summary>Throws if an omitted resource is neither listed nor used by a translated project.</summary>
    public void CheckOmitted()
    {
        if (_unlisted.Values.Except(Projects.SelectMany(one => one.Uses)).FirstOrDefault() is { } unknown)
        {
            throw new ImportException($"--omit: {DescribeUnknown(unknown.Label)}");
        }
    }

    /// <summary>Returns the error message for a name that no resource has.</summary>
    public string DescribeUnknown(string name) =>
        $"there is no resource '{name}'; "
        + (
            Spelling.Nearest(name, _resources.Keys) is { } nearest
                ? $"did you mean '{nearest}'?"
                : "use its name in the AppHost"
        );

    /// <summary>Returns the value that the AppHost's settings give a parameter, or null.</summary>
    /// <remarks>In .NET's configuration, keys ignore case, and a colon in a key separates sections.</remarks>
    public string? ConfiguredValueOf(Resource parameter) =>
        Array
            .Find(Settings, one =>
                one.Key.Equals($"Parameters:{parameter.Label}", StringComparison.OrdinalIgnoreCase)
            )
            .Value;

    /// <summary>Finds the assembly of each project, and returns the projects that have none.</summary>
    public IReadOnlyList<Resource> LocateBuilds()
    {
        foreach (Resource project in Projects)
        {
            if (project.Json["path"].Text is not { Length: > 0 } path || path.Contains('\0'))
            {
                throw project.Json["path"].Error($"'{project.Label}' needs the 'path' of its project file");
            }

            project.Assembly = _options.FindAssembly(Path.GetFullPath(path.Replace('\\', '/'), _folder))
                ?? "";
            if (project.Assembly.Length > 0 && _options.CheckAssembly(project.Assembly) is { } problem)
            {
                (project.Kind, project.Unsupported) = (null, problem);
            }
        }

        return [.. Projects.Where(project => project.Assembly.Length == 0)];
    }

    private void Add(YamlValue key, YamlValue json)
    {
        // A component's node has its name with the suffix -1.
        string name = Slug.Unique(key.Text!, slug =>
            Resources.Any(one => slug == one.Name || slug == one.Name + "-1")
        );
        Resource resource = new(key.Text!, name, json);
        string? problem =
            !_resources.TryAdd(resource.Label, resource) ? "is defined twice; remove one"
            : resource.Type.Length == 0 && !json.Has("error") ? "needs a 'type', such as project.v0"
            : json["bindings"].Entries.Count > BindingsMax ? $"may have at most {BindingsMax} bindings"
            : json["env"] is { IsEmpty: false, Entries: [] } ? "needs an object as its 'env'"
            : json["bindings"] is { IsEmpty: false, Entries: [] } ? "needs an object as its 'bindings'"
            : json["args"] is { IsEmpty: false, Items: [] } ? "needs an array as its 'args'"
            : null;
        (resource.Kind, resource.Unsupported) = problem is null
            ? Classify(resource)
            : throw key.Error($"'{resource.Label}' {problem}");
    }

    private static (string? Kind, string? Unsupported) Classify(Resource resource) =>
        resource.Type switch
        {
            "project" when resource.Json["env"].Has("FUNCTIONS_WORKER_RUNTIME") => (null, "Azure Functions"),
            "project" => (Resource.Dotnet, null),
            "container" or "dockerfile" => ServerImage.Classify(resource.Json),
            "parameter" when resource.Json.Has("connectionString") => (null, "an external connection string"),
            "parameter" or "value" or "annotated" => (null, null),
            "executable" => (null, "an executable"),
            "azure" => (null, "an Azure resource"),
            "" => (null, "not described in the manifest"),
            _ => (null, $"type {resource.Json["type"].Text}"),
        };

    [GeneratedRegex(
        """\A(\s|//.*\n)*\{(\s|//.*\n)*("\$schema"\s*:\s*"[^"]*aspire|"resources"\s*:)""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Beginning();
}
