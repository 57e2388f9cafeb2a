using System.Text;
using System.Text.RegularExpressions;
using Simulation.Import.Input;
using Simulation.Results.Secrecy;

namespace Simulation.Import.Aspire;

/// <summary>A setting in the syntax of a scenario, and the resources from which it is made.</summary>
internal sealed record Expansion(string Text, IReadOnlyList<Resource> Uses)
{
    public bool IsAvailable => Uses.All(one => one.Unsupported is null);

    /// <summary>Whether it refers to a simulated server or project.</summary>
    public bool UsesComponent => Uses.Any(one => one.Kind is not null);
}

/// <summary>Expands references such as <c>{db.connectionString}</c>. The result has no secret.</summary>
internal sealed partial class Expressions(AspireManifest manifest)
{
    private const int DepthMax = 32;
    private const int LengthMax = 2_000_000;

    private readonly Dictionary<string, Expansion> _expanded = new(StringComparer.Ordinal);
    private readonly List<string> _path = [];
    private long _totalLength;

    /// <summary>Expands a value of the manifest.</summary>
    /// <param name="name">The name of its variable, flag or resource, which may show that it is a secret.</param>
    /// <exception cref="ImportException">A reference is unknown or part of a cycle.</exception>
    public Expansion Expand(YamlValue value, string name)
    {
        string template = value.Text
            ?? (value.IsEmpty ? "" : throw value.Error("this value must be a string"));
        string[] parts = Reference().Split(template);
        StringBuilder text = new();
        HashSet<Resource> uses = [];
        foreach ((int index, string part) in parts.Index())
        {
            Expansion piece =
                index % 2 == 0 ? new(Literal(part), [])
                : IsReference(part) ? Resolve(part, value)
                : new(Literal($"{{{part}}}"), []);
            uses.UnionWith(piece.Uses);
            text.Append(piece.Text);
            _totalLength += piece.Text.Length;
            if (_totalLength > LengthMax)
            {
                throw value.Error(
                    $"the manifest expands to more than {LengthMax} characters; shorten its values"
                );
            }
        }

        // A password and the key that reveals it can come from different pieces.
        string joined = UserInfo().Replace(text.ToString(), Secrets.Placeholder);
        Expansion whole = new(Redact(joined, Secrets.FindIn(joined, TextOrigin.Program)), [.. uses]);
        return IsSecret(whole, name) ? whole with { Text = Secrets.Placeholder } : whole;
    }

    /// <summary>Distinguishes a reference, even if misspelled, from other braced text such as a log template.</summary>
    private bool IsReference(string text) =>
        text.Split('.') is [var name, var key, ..]
        && (
            manifest.Find(name) is not null
            || key
                is "connectionString"
                    or "value"
                    or "bindings"
                    or "inputs"
                    or "outputs"
                    or "secretOutputs"
                    or "secrets"
        );

    private static string Literal(string text) =>
        Braces().Replace(Redact(text, Secrets.FindTokens(text)), "{$0}");

    private static string Redact(string text, IEnumerable<FoundSecret> secrets) =>
        Secrets.Replace(text, secrets, _ => Secrets.Placeholder);

    private bool IsSecret(Expansion value, string name)
    {
        // A database or a project may be called auth, and Orleans selects a resource with a ServiceKey.
        bool isHarmless =
            value.UsesComponent
            || name.EndsWith("ServiceKey", StringComparison.Ordinal) && manifest.Find(value.Text) is not null;
        return Secrets.IsSecret(name, value.Text, TextOrigin.Program) && !isHarmless;
    }

    private Expansion Resolve(string reference, YamlValue at)
    {
        if (_expanded.TryGetValue(reference, out Expansion? known))
        {
            return known;
        }

        if (_path.IndexOf(reference) is >= 0 and var first)
        {
            throw at.Error(
                $"the references form a cycle: {string.Join(" -> ", _path[first..])} -> {reference}; remove one"
            );
        }

        if (_path.Count == DepthMax)
        {
            throw at.Error($"references may be nested at most {DepthMax} levels deep");
        }

        string[] keys = reference.Split('.');
        Resource resource = manifest.Find(keys[0]) ?? throw at.Error(manifest.DescribeUnknown(keys[0]));
        _path.Add(reference);
        Expansion found = PropertyOf(resource, keys[1..])
            ?? throw at.Error(
                $"'{resource.Label}' has no '{string.Join('.', keys[1..])}'; correct the reference"
            );
        _path.Remove(reference);
        return _expanded[reference] = found with { Uses = [resource, .. found.Uses] };
    }

    private Expansion? PropertyOf(Resource resource, string[] keys)
    {
        string? text = keys switch
        {
            _ when resource.Unsupported is not null => "",
            ["value"] or ["inputs", _] when resource.Type == "parameter" => ValueOf(resource),
            ["inputs", _] => Secrets.Placeholder,
            ["bindings", var binding, var part] when resource.Json["bindings"].Has(binding) => AddressOf(
                resource,
                binding,
                part
            ),
            ["connectionString"] when resource.Kind == Resource.Postgres =>
                $"Host={{{resource.Name}.host}};Username=app",
            ["connectionString"] when resource.Kind is Resource.Redis or Resource.RabbitMq =>
                $"{{{resource.Name}}}",
            _ => null,
        };
        if (text is not null || keys is not [var key] || !resource.Json.Has(key))
        {
            return text is null ? null : new(text, []);
        }

        Expansion inner = Expand(resource.Json[key], resource.Label);
        return resource.Json["filter"].Text == "uri" && !inner.UsesComponent
            ? inner with
            {
                Text = Uri.EscapeDataString(inner.Text),
            }
            : inner;
    }

    /// <summary>Returns a part of a binding's address. An HTTPS binding serves plain HTTP.</summary>
    private static string? AddressOf(Resource resource, string binding, string part)
    {
        string host = resource.Kind == Resource.Dotnet ? resource.Host : $"{{{resource.Name}.host}}";
        string? scheme = resource.WebBindings.Contains(binding)
            ? "http"
            : resource.Json["bindings"][binding]["scheme"].Text;
        return part switch
        {
            "host" => host,
            "port" or "targetPort" => $"{resource.PortOf(binding)}",
            "scheme" => scheme,
            "tlsEnabled" => bool.FalseString,
            "url" => $"{scheme}://{host}:{resource.PortOf(binding)}",
            _ => null,
        };
    }

    /// <summary>Returns a parameter's value. A parameter without one becomes an unsupported resource.</summary>
    private string ValueOf(Resource parameter)
    {
        string reference = $"{{{parameter.Label}.value}}";
        IEnumerable<string> credentials =
            from server in manifest.Resources
            where server is { Type: "container", Kind: not null }
            from variable in server.Json["env"].Entries
            where variable.Value.Text == reference
            select ServerImage.CredentialFor(variable.Key.Text!);
        if (credentials.Max(StringComparer.Ordinal) is { } credential)
        {
            return credential;
        }

        YamlValue input = parameter.Json["inputs"]["value"];
        if (
            input["secret"].Text == "true"
            || input["default"].Has("generate")
            || SecretNames.HintOf(parameter.Label) != SecretHint.None
        )
        {
            return Secrets.Placeholder;
        }

        string? value = manifest.ConfiguredValueOf(parameter) ?? input["default"]["value"].Text;
        parameter.Unsupported = value is null ? "a parameter without a value in appsettings.json" : null;
        return Literal(value ?? "");
    }

    [GeneratedRegex(@"\{(?<reference>[\w-]+\.[\w.-]+)\}")]
    private static partial Regex Reference();

    [GeneratedRegex(@"\{[\w.-]+\}")]
    private static partial Regex Braces();

    /// <summary>Matches the user of a URL too, which can be a token.</summary>
    [GeneratedRegex(@"(?<=://)[^/\s]+(?=@)")]
    private static partial Regex UserInfo();
}
