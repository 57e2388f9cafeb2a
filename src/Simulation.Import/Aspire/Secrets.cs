using System.Text.RegularExpressions;

namespace Simulation.Import.Aspire;

/// <summary>Recognizes the secrets that an AppHost has as plain text instead of as secret parameters.</summary>
internal static partial class Secrets
{
    /// <summary>The replacement of a secret. It is valid Base64, and long enough for a 256-bit key.</summary>
    public const string Placeholder = "placeholderplaceholderplaceholderplaceholder";

    /// <summary>Returns whether the name of a variable, parameter or flag suggests a secret.</summary>
    public static bool IsSecretName(string name) => SecretName().IsMatch(name);

    /// <summary>Replaces the passwords in URLs, the values of secret keys, and anything like a token.</summary>
    public static string Redact(string text)
    {
        text = UserInfo().Replace(text, Placeholder);
        text = SecretPair().Replace(text, "${key}" + Placeholder);
        return LongWord()
            .Replace(
                text,
                word =>
                    word.Value.Count(char.IsAsciiDigit) > 1 && word.Value.Any(char.IsAsciiLetter)
                        ? Placeholder
                        : word.Value
            );
    }

    private const string Words =
        "(pass(word|wd|phrase)?|pwd|secret|token|key|credential|auth(orization)?|sig(nature)?"
        + "|salt|dsn|header|[_-](pat|pin|pw|sas))s?";
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant;

    [GeneratedRegex(
        $@"secret|{Words}([_\d-]|value|base64|hash|id){{0,8}}$|^passwords?_|(key|token|password|credential)s__",
        Options
    )]
    private static partial Regex SecretName();

    [GeneratedRegex(
        $"""(?<key>{Words}("\s*:|\s*=|: )\s*["']?|\b(bearer|basic) )((?<=")[^"]+|(?<=')[^']+|[^;"'][^;]*)""",
        Options
    )]
    private static partial Regex SecretPair();

    [GeneratedRegex(@"(?<=://)[^/\s]+(?=@)")]
    private static partial Regex UserInfo();

    [GeneratedRegex("[A-Za-z0-9+]{20,}")]
    private static partial Regex LongWord();
}
