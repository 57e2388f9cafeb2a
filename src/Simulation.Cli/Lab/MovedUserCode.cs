using System.Security.Cryptography;
using Simulation.Experiments.Lab;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;
using Simulation.Scenarios.Loading;

namespace Simulation.Cli.Lab;

/// <summary>
/// Finds the extensions, applications and classes of a stored run after they have moved. The stored scenario has their
/// former paths. If a project moves with its results, the end of each path is found below a parent of the run's folder.
/// </summary>
/// <param name="source">The source of a stored run's scenario.</param>
internal sealed class MovedUserCode(ScenarioSource source)
{
    private int _variantCount = 1;
    private bool _hasMoved;

    /// <summary>
    /// Returns the scenario with the paths that exist now, most likely first. There are several texts only if an
    /// application is in several places, because the scenario does not have its hash.
    /// </summary>
    public List<string> Relocate(string text)
    {
        if (YamlReader.Read(source.Path, text, new ProblemList()) is not YamlMap root)
        {
            return [text];
        }

        List<string> texts = [];
        for (int variant = 0; variant < _variantCount; variant++)
        {
            _hasMoved = false;
            YamlNode moved = Rewrite(root, "", variant);
            texts.Add(_hasMoved ? ResolvedYamlWriter.Write(moved) : text);
        }

        return texts;
    }

    /// <summary>
    /// Returns the files whose paths end like the stored one, by folder and then by the longest match.
    /// </summary>
    private static IEnumerable<string> Search(IEnumerable<string> folders, string stored)
    {
        string[] parts = stored.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries);
        return from folder in folders
            from skipped in Enumerable.Range(0, parts.Length)
            let path = Path.Join(folder, string.Join('/', parts[skipped..]))
            where File.Exists(path)
            select path;
    }

    private static bool HasHash(string file, string hash)
    {
        try
        {
            // Pipes and devices have length zero, and reading one could block.
            FileInfo link = new(file);
            return (link.ResolveLinkTarget(returnFinalTarget: true) ?? link) is FileInfo { Length: > 0 }
                && hash.Equals(
                    Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file))),
                    StringComparison.OrdinalIgnoreCase
                );
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private YamlNode Rewrite(YamlNode node, string key, int variant) =>
        (node, key) switch
        {
            (YamlList list, _) => list with
            {
                Items = [.. list.Items.Select(item => Rewrite(item, key, variant))],
            },
            (YamlMap map, ExtensionBinder.Key)
                when map.EntryOf("file") is { Value: YamlScalar file } entry
                    && map["sha256"] is YamlScalar hash => map.With(
                entry.Key,
                MoveTo(file, FindExtension(file.Text, hash.Text))
            ),
            (YamlMap map, "init") when map.EntryOf("file") is { Value: YamlScalar file } entry => map.With(
                entry.Key,
                MoveTo(file, Candidates(file.Text).FirstOrDefault())
            ),
            (YamlMap map, _) => map with
            {
                Entries =
                [
                    .. map.Entries.Select(entry =>
                        entry with
                        {
                            Value = Rewrite(entry.Value, entry.Key.Text, variant),
                        }
                    ),
                ],
            },
            (YamlScalar file, "app") when file.Text.EndsWith(".dll", StringComparison.OrdinalIgnoreCase) =>
                MoveTo(file, FindApplication(file.Text, variant)),
            (YamlScalar { IsNull: false } file, "assembly") => MoveTo(
                file,
                Candidates(file.Text).FirstOrDefault()
            ),
            _ => node,
        };

    private YamlScalar MoveTo(YamlScalar file, string? found)
    {
        if (found is null || found == file.Text)
        {
            return file;
        }

        _hasMoved = true;
        return file with { Text = found };
    }

    /// <summary>Prefers the stored build. The loader refuses any other, and says why.</summary>
    private string? FindExtension(string stored, string hash) =>
        Candidates(stored).FirstOrDefault(file => HasHash(file, hash)) ?? Candidates(stored).FirstOrDefault();

    private string? FindApplication(string stored, int variant)
    {
        List<string> found = [.. Candidates(stored)];
        _variantCount = Math.Max(_variantCount, found.Count);
        return found.Count == 0 ? null : found[Math.Min(variant, found.Count - 1)];
    }

    /// <summary>Returns the places that the user named if they have the file, or else all others that do.</summary>
    private IEnumerable<string> Candidates(string stored)
    {
        string[] named =
        [
            .. source.Extensions.Where(file => Path.GetFileName(file) == Path.GetFileName(stored)),
            .. Search(source.CodeFolders, stored),
        ];
        IEnumerable<string> found = named.Length > 0 ? named : Search(NearbyFolders(), stored);
        return found
            .Select(file => Path.GetFullPath(file).Replace('\\', '/'))
            .Prepend(stored)
            .Skip(named.Length == 0 && File.Exists(stored) ? 0 : 1)
            .Distinct(StringComparer.Ordinal);
    }

    private IEnumerable<string> NearbyFolders()
    {
        for (
            DirectoryInfo? folder = Directory.GetParent(source.Path);
            folder is not null;
            folder = folder.Parent
        )
        {
            yield return folder.FullName;
        }

        yield return Directory.GetCurrentDirectory();
    }
}
