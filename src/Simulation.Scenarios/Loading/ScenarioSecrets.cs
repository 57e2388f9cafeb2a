using Simulation.Language.Matrix;
using Simulation.Language.Yaml;
using Simulation.Results.Problems;
using Simulation.Results.Secrecy;

namespace Simulation.Scenarios.Loading;

/// <summary>Finds the secrets of a scenario and registers them with <see cref="Redaction"/>.</summary>
internal sealed class ScenarioSecrets
{
    private const string Cookies = "cookies";

    private readonly List<(string Label, string Value)> _secrets = [];
    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly HashSet<string> _secretParameters = new(StringComparer.Ordinal);
    private readonly Dictionary<string, SecretHint> _hintsByName = new(StringComparer.Ordinal);

    /// <summary>
    /// The arguments such as <c>-p${password}</c>, in which nothing separates a flag from a parameter.
    /// </summary>
    private readonly List<string> _joinedFlags = [];

    private bool _hasSecrets;

    /// <summary>Registers the secrets of a scenario, before or after its parameters are substituted.</summary>
    /// <returns>Whether there are any.</returns>
    public static bool Register(YamlMap scenario, IReadOnlyList<Parameter> parameters)
    {
        ScenarioSecrets found = new();
        found.Visit("", scenario.Without("params").Without("matrix").Without("report"), TextOrigin.Scenario);
        found.Flush(number: 0);
        var matrix = scenario["matrix"] as YamlMap;
        foreach (Parameter parameter in parameters)
        {
            found.VisitParameter(parameter.Name, parameter.Value, number: 0);
            IEnumerable<YamlNode?> values = ((matrix?[parameter.Name] as YamlList)?.Items ?? []).Concat(
                ((matrix?["include"] as YamlList)?.Items ?? []).Select(cell =>
                    (cell as YamlMap)?[parameter.Name]
                )
            );
            foreach ((int index, YamlScalar value) in values.OfType<YamlScalar>().Index())
            {
                found.VisitParameter(parameter.Name, value, index + 1);
            }
        }

        return found._hasSecrets;
    }

    private void VisitParameter(string name, YamlScalar value, int number)
    {
        if (_secretParameters.Contains(name) && Secrets.IsSecret("password", value.Text, TextOrigin.Program))
        {
            Add(name, value.Text);
        }

        Visit(name, value, TextOrigin.Scenario);
        if (_secrets.Exists(one => one.Value == value.Text))
        {
            _secrets.AddRange(
                _joinedFlags.Where(one => one[2..] == $"${{{name}}}").Select(one => (one[..2], value.Text))
            );
        }

        Flush(number);
    }

    private void Visit(string name, YamlNode node, TextOrigin origin)
    {
        switch (node)
        {
            case YamlScalar scalar:
                VisitText(name, scalar.Text, origin);
                break;
            case YamlList list when name != "empirical":
                string label = name;
                foreach (YamlNode item in list.Items)
                {
                    // A flag names the argument that follows it.
                    string? flag =
                        item is YamlScalar { Text: ['-' or '/', ..] text } && name == "args" ? text : null;
                    Visit(flag is ['-', ..] ? name : label, item, origin);
                    label = flag?.Contains('=') == false ? flag : name;
                }

                break;
            case YamlMap map:
                foreach ((YamlScalar key, YamlNode value) in map.Entries)
                {
                    // Regions, deployments and designs are named by their keys.
                    _names.Add(key.Text);
                    if (
                        name == Cookies
                        && value is YamlScalar cookie
                        && origin == TextOrigin.Program
                        && Secrets.IsSecret(name, cookie.Text, origin)
                    )
                    {
                        Add(key.Text, cookie.Text);
                    }

                    bool isOfProgram =
                        key.Text is "env" or "args" or "settings" or "headers" or Cookies
                        && name is not ("components" or "designs" or "endpoints");
                    Visit(key.Text, value, isOfProgram ? TextOrigin.Program : origin);
                }

                break;
        }
    }

    private void VisitText(string name, string text, TextOrigin origin)
    {
        if (name is "name" or "id" or "kind" or "product")
        {
            _names.Add(text);
        }

        if (text is ['-', _, '$', '{', ..])
        {
            _joinedFlags.Add(text);
        }

        if (!_hintsByName.TryGetValue(name, out SecretHint hint))
        {
            hint = _hintsByName[name] = SecretNames.HintOf(name);
        }

        if (hint != SecretHint.None && Secrets.IsSecret(name, text, origin))
        {
            Add(name, text);

            // An application reads each cookie of a header on its own.
            foreach (
                string pair in name.Equals("cookie", StringComparison.OrdinalIgnoreCase)
                    ? text.Split(';')
                    : []
            )
            {
                if (pair.Split('=', 2, StringSplitOptions.TrimEntries) is [var key, var value])
                {
                    Add(key, value);
                }
            }
        }

        foreach (
            FoundSecret secret in Secrets
                .FindIn(text, origin)
                .Concat(origin == TextOrigin.Program ? Secrets.FindTokens(text) : [])
        )
        {
            Add(secret.Label, secret.Value);
        }
    }

    /// <summary>Adds a secret, or marks the parameters from which it is made.</summary>
    private void Add(string label, string value)
    {
        string[] parts = value.Split("${");
        if (parts.Length == 1)
        {
            _secrets.Add((label, value));
        }

        _secretParameters.UnionWith(parts.Skip(1).Select(part => part.Split('}', ':')[0]));
    }

    private void Flush(int number)
    {
        _secrets.ForEach(one => Redaction.Register(one.Label, one.Value, _names.Contains(one.Value), number));
        _hasSecrets |= _secrets.Count > 0;
        _secrets.Clear();
    }
}
