using System.Text.RegularExpressions;

namespace Simulation.Import.Aspire;

/// <summary>Recognizes the secrets that an AppHost has as plain text instead of as secret parameters.</summary>
internal static partial class Secrets
{
    /// <summary>The replacement of a secret. It is valid Base64, and long enough for a 256-bit key.</summary>
    public const string Placeholder = "placeholderplaceholderplaceholderplaceholder";

    /// <summary>Returns whether the name of a variable, parameter or flag suggests a secret.</summary>
    public static bool IsSecretName(string name) => SecretName().IsMatch(name);

    /// <summary>Replaces the passwords in URLs and the values of secret keys.</summary>
    public static string RedactCredentials(string text) =>
        SecretPair().Replace(UserInfo().Replace(text, Placeholder), "${key}" + Placeholder);

    /// <summary>Replaces long words that mix letters and digits.</summary>
    public static string RedactTokens(string text) =>
        LongWord()
            .Replace(
                text,
                word =>
                    word.Value.Count(char.IsAsciiDigit) > 1 && word.Value.Any(char.IsAsciiLetter)
                        ? Placeholder
                        : word.Value
            );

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

    // The lookahead keeps the empty password of Redis, that of the other servers, and the URL of a project.
    [GeneratedRegex(
        $"""(?<key>{Words}("\s*:|\s*=|: )\s*["']?|\b(bearer|basic) )"""
            + $"""(?!,\w+=|http://[\w-]+-1:|{ServerImage.Guest}(;|$))((?<=")[^"]+|(?<=')[^']+|[^;"'][^;]*)""",
        Options
    )]
    private static partial Regex SecretPair();

    [GeneratedRegex(@"(?<=://)[^/\s]+(?=@)")]
    private static partial Regex UserInfo();

    [GeneratedRegex("[A-Za-z0-9+]{20,}")]
    private static partial Regex LongWord();
}
