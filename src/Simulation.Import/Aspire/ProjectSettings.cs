using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Results.Secrecy;

namespace Simulation.Import.Aspire;

/// <summary>Translates a project's variables and arguments, and records the resources that they refer to.</summary>
internal sealed partial class ProjectSettings(
    Resource project,
    AspireManifest manifest,
    Expressions expressions,
    ImportLog log
)
{
    public void Translate()
    {
        // A Dapr sidecar names its project, which has no reference to it.
        project.Uses.UnionWith(
            manifest.Resources.Where(one => one.Json["dapr"]["application"].Text == project.Label)
        );
        YamlValue variables = project.Json["env"];
        foreach (
            (YamlValue key, YamlValue value) in variables.Entries.Where(one =>
                !PortVariable().IsMatch(one.Key.Text!)
            )
        )
        {
            AddVariable(key.Text!, value);
        }

        string flag = "";
        foreach (YamlValue argument in project.Json["args"].Items)
        {
            project.Arguments.Add(Use(expressions.Expand(argument, flag), "an argument") ?? "");
            flag = argument.Text is ['-' or '/', ..] && !argument.Text.Contains('=') ? argument.Text : "";
        }

        string environment = project.Variables.GetValueOrDefault("ASPNETCORE_ENVIRONMENT", "Development");
        project.Variables.TryAdd("DOTNET_ENVIRONMENT", environment);
        project.Variables.TryAdd("ASPNETCORE_ENVIRONMENT", project.Variables["DOTNET_ENVIRONMENT"]);
        if (project.WebBindings.Count > 1)
        {
            project.Variables["ASPNETCORE_URLS"] = string.Join(
                ';',
                project.WebBindings.Select(one => $"http://*:{project.PortOf(one)}").Distinct()
            );
        }
    }

    private void AddVariable(string name, YamlValue value)
    {
        Expansion expansion = expressions.Expand(value, name);
        if (
            AddressVariable().IsMatch(name)
            && expansion.IsAvailable
            && !expansion.UsesComponent
            && !SqliteFile().IsMatch(expansion.Text)
        )
        {
            string label = name.Split("__")[1];
            Resource external =
                manifest.Find(label) is { IsOptional: true } omitted ? omitted
                : expansion.Uses is [var named, ..] ? named
                : new(label, label, value);
            external.Unsupported ??= "an external address";
            expansion = new("", [external]);
        }

        if (Use(expansion, name) is not { } text)
        {
            return;
        }

        // Service discovery then resolves https+http://name to plain HTTP.
        if (
            name.StartsWith("services__", StringComparison.Ordinal)
            && name.Contains("__https__", StringComparison.Ordinal)
        )
        {
            project.Variables.TryAdd(name.Replace("__https__", "__http__", StringComparison.Ordinal), text);
        }
        else
        {
            project.Variables[name] =
                text == "postgres" && name.EndsWith("_USERNAME", StringComparison.Ordinal) ? "app" : text;
        }
    }

    /// <summary>Returns the text of a setting, or null if it needs a resource that is not simulated.</summary>
    private string? Use(Expansion expansion, string subject)
    {
        project.Uses.UnionWith(expansion.Uses);
        if (!expansion.IsAvailable)
        {
            return null;
        }

        string text = expansion.Text;
        foreach (Resource resource in expansion.Uses)
        {
            text = resource.Kind switch
            {
                Resource.Postgres => ConnectTo(resource, text),
                Resource.Redis => RedisPassword().Replace(text, ""),
                Resource.RabbitMq => UserInfo().Replace(text, "guest:guest"),
                Resource.Dotnet => text.Replace("https://*:", "http://*:", StringComparison.Ordinal)
                    .Replace($"https://{resource.Host}", $"http://{resource.Host}", StringComparison.Ordinal),
                _ => text,
            };
        }

        if (text.Contains(Secrets.Placeholder, StringComparison.Ordinal))
        {
            log.Warnings.Add($"{project.Label}: {subject} has a placeholder instead of a secret");
        }

        if (!expansion.UsesComponent && text.Contains("://", StringComparison.Ordinal))
        {
            log.Warnings.Add($"{project.Label}: {subject} has a URL that refers to no simulated resource");
        }

        if (text.Any(char.IsControl) || text.Contains("${", StringComparison.Ordinal))
        {
            log.Warnings.Add(
                $"{project.Label}: {subject} has a line break or '${{', which was written with a space"
            );
        }

        return text;
    }

    /// <summary>Adds the database of a connection string to its server, and replaces the user.</summary>
    private static string ConnectTo(Resource server, string text)
    {
        if (Database().Matches(text) is [.., var last])
        {
            server.Databases.Add(last.Groups["name"].Value);
        }
        else if (PostgresUser().IsMatch(text))
        {
            // The default database has the name of the user.
            server.Databases.Add("app");
        }

        return UserInfo().Replace(PostgresUser().Replace(text, "Username=app"), "app");
    }

    [GeneratedRegex("^(?:ASPNETCORE_)?HTTPS?_PORTS?$|^ASPNETCORE_URLS$")]
    private static partial Regex PortVariable();

    [GeneratedRegex("^(?:ConnectionStrings|services)__", RegexOptions.IgnoreCase)]
    private static partial Regex AddressVariable();

    [GeneratedRegex(@"^Data ?Source=[\w.-]+\.(?:db|sqlite3?)(?:;|$)", RegexOptions.IgnoreCase)]
    private static partial Regex SqliteFile();

    [GeneratedRegex("""(?:\bDatabase="?|:5432/)(?<name>[^;?"]+)""", RegexOptions.IgnoreCase)]
    private static partial Regex Database();

    [GeneratedRegex(@"\bUser ?(?:name|id)=[^;]*", RegexOptions.IgnoreCase)]
    private static partial Regex PostgresUser();

    [GeneratedRegex(",password=[^,]*|(?<=://)[^/@]*@")]
    private static partial Regex RedisPassword();

    [GeneratedRegex("(?<=://)[^/@]*(?=@)")]
    private static partial Regex UserInfo();
}
