using System.Globalization;
using System.Text.RegularExpressions;
using Simulation.Applications.Amqp;
using Simulation.Applications.Servers;
using Simulation.Components;
using Simulation.Kernel.Options;
using Simulation.Language.Problems;

namespace Simulation.Applications.Kinds;

/// <summary>Checks and expands references such as <c>{journal}</c> in an application's settings.</summary>
internal static partial class SettingReferences
{
    /// <summary>The reference to an instance's own host name.</summary>
    public const string Node = "node";

    /// <summary>The reference to the folder of an instance's node.</summary>
    public const string Folder = "folder";

    /// <summary>Replaces each known reference with its value, and <c>{{name}}</c> with <c>{name}</c>.</summary>
    /// <param name="text">An argument or the value of an environment variable.</param>
    /// <param name="resolve">Returns the value of a name, or null to leave the reference unchanged.</param>
    public static string Expand(string text, Func<string, string?> resolve) =>
        Reference()
            .Replace(text, match =>
                IsEscaped(match) ? match.Value[1..^1] : resolve(match.Groups["name"].Value) ?? match.Value
            );

    /// <summary>Returns an error for each reference that has no value.</summary>
    public static IEnumerable<TextMistake> Check(DotnetOptions options, ScenarioOutline outline) =>
        from setting in Settings(options)
        from match in Reference().Matches(setting.Text)
        where !IsEscaped(match)
        let problem = ProblemOf(match.Groups["name"].Value, setting.App, outline)
        where problem is not null
        select new TextMistake(match.Index, match.Length, problem.Value.Message, problem.Value.Suggestion)
        {
            Path = setting.Path,
        };

    private static IEnumerable<(string[] Path, string Text, string App)> Settings(DotnetOptions options)
    {
        foreach ((int index, string text) in options.Args.Index())
        {
            yield return (["args", index.ToString(CultureInfo.InvariantCulture)], text, options.App);
        }

        foreach ((string name, string text) in options.Env)
        {
            yield return (["env", name], text, options.App);
        }

        foreach ((string name, string text) in options.Rollout?.Env ?? [])
        {
            yield return (["rollout", "env", name], text, options.Rollout!.App ?? options.App);
        }
    }

    private static (string Message, string? Suggestion)? ProblemOf(
        string name,
        string app,
        ScenarioOutline outline
    ) =>
        outline.Components.GetValueOrDefault(name) switch
        {
            SqliteOptions when ApplicationBuild.LacksSqlite(app) => (
                $"{Path.GetFileName(app)} has no SQLite library, so it cannot open '{name}'",
                "add the package Microsoft.Data.Sqlite or Microsoft.EntityFrameworkCore.Sqlite"
            ),
            DotnetOptions { ListenPort: null } => ($"'{name}' has no URL", $"set 'port' in '{name}'"),
            SqliteOptions or DotnetOptions or ServerOptions or RabbitMqOptions => null,
            not null => (
                $"an application cannot connect to '{name}', which is a model without a network protocol",
                "refer to a component of kind postgres, redis, rabbitmq, sqlite or dotnet"
            ),

            null when ServerReferences(outline).Contains(name) => null,

            // Log templates such as {Timestamp} are not references.
            null when name is Node or Folder || !char.IsAsciiLetterLower(name[0]) => null,
            null => (
                $"'{name}' is not a component",
                Suggestion.DidYouMean(
                    name,
                    outline.Components.Keys.Union([Node, Folder, .. ServerReferences(outline)])
                ) ?? $"write {{{{{name}}}}} for the text {{{name}}}"
            ),
        };

    private static IEnumerable<string> ServerReferences(ScenarioOutline outline) =>
        from component in outline.Components
        from reference in component.Value switch
        {
            ServerOptions server => server.References(component.Key, nodes: []),
            RabbitMqOptions => RabbitMqOptions.References(component.Key),
            _ => [],
        }
        select reference.Reference;

    private static bool IsEscaped(Match match) => !match.Groups["name"].Success;

    [GeneratedRegex(@"\{\{[\w.-]+\}\}|\{(?<name>[\w.-]+)\}", RegexOptions.ExplicitCapture)]
    private static partial Regex Reference();
}
