using System.Globalization;
using System.Text;
using Simulation.Import.Input;

namespace Simulation.Import.Model;

/// <summary>Turns any text into a name that is valid in a scenario and as a file name.</summary>
internal static class Slug
{
    /// <summary>The name of the component that holds the Kubernetes deployments.</summary>
    public const string ClusterName = "k8s";

    private const int LengthMax = 48;

    /// <summary>Words with a meaning in YAML, in a scenario or in Windows paths.</summary>
    private static readonly string[] Reserved =
    [
        .. $"{ClusterName} dc all any none off on yes no true false null nan inf include con prn aux nul".Split(
            ' '
        ),
    ];

    /// <summary>
    /// Returns lowercase ASCII letters, digits and dashes that start with a letter and are not taken.
    /// </summary>
    public static string Unique(string text, Func<string, bool> isTaken)
    {
        string stem = Of(text);
        string name = stem;
        for (int number = 2; isTaken(name); number++)
        {
            name = $"{stem}-{number}";
        }

        return name;
    }

    public static string Of(string text)
    {
        StringBuilder letters = new();
        foreach (char letter in text)
        {
            letters.Append(char.IsAsciiLetterOrDigit(letter) ? char.ToLowerInvariant(letter) : ' ');
        }

        string slug = string.Join('-', letters.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries));
        slug = slug.Length > LengthMax ? $"{slug[..20].TrimEnd('-')}-{slug[^27..].TrimStart('-')}" : slug;
        return slug.Length == 0
                ? "x" + (StableHash.Of(text) >> 40).ToString("x6", CultureInfo.InvariantCulture)
            : !char.IsAsciiLetter(slug[0]) || Reserved.Contains(slug, StringComparer.Ordinal) ? "x-" + slug
            : slug;
    }
}
