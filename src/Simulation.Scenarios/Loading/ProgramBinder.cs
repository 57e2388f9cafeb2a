using Simulation.Components;
using Simulation.Components.Extensions;
using Simulation.Language.Names;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Scenarios.Loading;

/// <summary>
/// Admits the programs that the components of one cell name through the <see cref="UserCodeGate"/>. It starts and
/// loads none of them.
/// </summary>
internal sealed class ProgramBinder(UserCodeGate gate, KindCatalog kinds, ProblemList problems)
{
    private static readonly EnumerationOptions AnyCase = new()
    {
        MatchCasing = MatchCasing.CaseInsensitive,
        IgnoreInaccessible = false,
    };

    private readonly List<(string Path, string Build)> _programs = [];

    /// <summary>The full path of each admitted program, and the hashes of the files of its build.</summary>
    public IReadOnlyList<(string Path, string Build)> Programs => _programs;

    /// <summary>Returns the scenario with each program's full path, so that it loads from any folder.</summary>
    public YamlMap Bind(YamlMap root) =>
        root.EntryOf("components") is { Value: YamlMap components } entry
            ? root.With(
                entry.Key,
                components with
                {
                    Entries = [.. components.Entries.Select(BindComponent)],
                }
            )
            : root;

    /// <summary>Refuses a start date that no program would see. Call it after <see cref="Bind"/>.</summary>
    public void CheckStartDate(YamlMap root)
    {
        if (_programs.Count == 0 && root.EntryOf("start-date") is { } entry)
        {
            problems.Error(
                ProblemCode.DoesNotFit,
                entry.Key.Span,
                "'start-date' has no effect, because only applications see a date",
                "remove it"
            );
        }
    }

    private YamlEntry BindComponent(YamlEntry entry) =>
        entry.Value is YamlMap component && component.KindIn(kinds)?.Programs is { } programs
            ? entry with
            {
                Value = programs.Server is { } server
                    ? BindServer(BindSqlFiles(component, programs.SqlFilesKey), programs, server)
                    : programs.Keys.Aggregate(component, (map, keys) => BindKey(map, keys, programs)),
            }
            : entry;

    /// <summary>Searches for a server that the component names without a folder, or not at all.</summary>
    private YamlMap BindServer(YamlMap component, ProgramOptions programs, InstalledServer server)
    {
        string key = programs.Keys[0][0];
        YamlNode? written = component[key] is YamlScalar { IsNull: true } ? null : component[key];
        string? name = (written as YamlScalar)?.Text;
        if (written is not null && name?.IndexOfAny(['/', '\\', '\0']) is not -1)
        {
            return BindKey(component, programs.Keys[0], programs);
        }

        var file = new YamlScalar(
            (written ?? component["kind"] ?? component).Span,
            name ?? "",
            IsPlain: false
        );
        if (gate.Request())
        {
            if (server.Find(name) is not { } path)
            {
                Report(file, $"{name ?? server.Title} is not installed", server.InstallAdvice);
                return component;
            }

            file = file with { Text = path };
        }

        return component.With(file with { Text = key, IsPlain = true }, Admit(file, "", programs));
    }

    /// <summary>Replaces the files and folders under a key with a map for each file.</summary>
    private YamlMap BindSqlFiles(YamlMap component, string? key)
    {
        if (key is null || component.EntryOf(key) is not { } entry || !gate.Request())
        {
            return component;
        }

        IEnumerable<YamlNode> Expand(YamlNode item) =>
            (item is YamlMap map ? map["file"] : item) is YamlScalar { IsNull: false } name
                ? AdmitSqlFiles(name, Path.GetDirectoryName(entry.Key.Span.File) ?? "")
                    .Select(path =>
                        (item as YamlMap ?? new(item.Span, [])).With(
                            name with
                            {
                                Text = "file",
                            },
                            name with
                            {
                                Text = path,
                            }
                        )
                    )
                : [item];

        IReadOnlyList<YamlNode> items = (entry.Value as YamlList)?.Items ?? [entry.Value];
        return component.With(entry.Key, new YamlList(entry.Value.Span, [.. items.SelectMany(Expand)]));
    }

    private string[] AdmitSqlFiles(YamlScalar name, string folder)
    {
        try
        {
            string path = Path.GetFullPath(Path.Combine(folder, name.Text));
            string[] files = Directory.Exists(path)
                ?
                [
                    .. Directory.GetFiles(path, "*.sql", AnyCase),
                    .. Directory.GetFiles(path, "*.sql.gz", AnyCase),
                ]
                : [path];
            files =
            [
                .. files
                    .Where(file => new FileInfo(file) is { Exists: true, Length: > 0 })
                    .Order(StringComparer.Ordinal),
            ];
            if (
                Directory.Exists(path)
                && Directory.GetFiles(path, "*.sh").Min(StringComparer.Ordinal) is { } script
            )
            {
                Report(
                    name,
                    $"{script} is a shell script, which simlab does not run",
                    "list the SQL files instead"
                );
            }
            else if (files.Length == 0)
            {
                Report(
                    name,
                    $"{path} {(Path.Exists(path) ? "contains no SQL" : "does not exist")}",
                    "name a .sql file or a folder of them, relative to the scenario"
                );
            }

            _programs.AddRange(files.Select(file => (file, gate.Admit(file))));
            return files;
        }
        catch (Exception failure)
            when (failure
                    is UnusableAssembly
                        or IOException
                        or UnauthorizedAccessException
                        or ArgumentException
            )
        {
            Report(name, failure.Message, null);
            return [];
        }
    }

    private YamlMap BindKey(YamlMap map, string[] keys, ProgramOptions programs) =>
        (map.EntryOf(keys[0]), keys.Length) switch
        {
            ({ Value: YamlMap nested } entry, > 1) => map.With(
                entry.Key,
                BindKey(nested, keys[1..], programs)
            ),
            ({ Value: YamlScalar { IsNull: false } file } entry, 1) => map.With(
                entry.Key,
                Admit(file, Path.GetDirectoryName(entry.Key.Span.File) ?? "", programs)
            ),
            _ => map,
        };

    private YamlScalar Admit(YamlScalar file, string folder, ProgramOptions programs)
    {
        if (!gate.Request())
        {
            Report(file, gate.Refusal!, "'simlab run FILE' starts applications");
            return file;
        }

        if (file.Text.Length == 0 || file.Text.Contains('\0'))
        {
            Report(file, $"'{file.Text}' is not a valid path", "write the path of the built .dll file");
            return file;
        }

        string path = Path.GetFullPath(Path.Combine(folder, file.Text)).Replace('\\', '/');
        try
        {
            if (programs.ProblemsOf(path) is [string problem, ..])
            {
                Report(file, problem, null);
                return file;
            }

            _programs.Add((path, string.Concat(programs.FilesOf(path).Select(gate.Admit))));
        }
        catch (UnusableAssembly unusable)
        {
            Report(file, unusable.Message, unusable.Suggestion);
        }

        return file with
        {
            Text = path,
        };
    }

    private void Report(YamlScalar file, string message, string? suggestion) =>
        problems.Error(ProblemCode.Extension, file.Span, message, suggestion);
}
