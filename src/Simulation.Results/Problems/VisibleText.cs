using System.Buffers;
using System.Text;

namespace Simulation.Results.Problems;

/// <summary>
/// Replaces control characters with visible symbols. Text from a scenario may contain control characters,
/// which a terminal would interpret and XML does not allow.
/// </summary>
internal static class VisibleText
{
    /// <summary>
    /// The start of Unicode's Control Pictures block, which has a symbol for each of the first 32 characters.
    /// </summary>
    private const char ControlPicturesStart = '\u2400';
    private const char DeleteSymbol = '\u2421';
    private const char ReplacementCharacter = '\uFFFD';

    private static readonly SearchValues<char> CharactersToCheck = SearchValues.Create([
        .. Enumerable.Range(0, 0xA0).Select(code => (char)code).Where(IsControl),
        .. Enumerable.Range(0xD800, 0x800).Select(code => (char)code),
        '\uFFFE',
        '\uFFFF',
    ]);

    /// <summary>
    /// Returns the text with symbols in place of unpaired surrogates and of control characters other than tab
    /// and line feed. CRLF becomes <c>\n</c>. The secrets of loaded scenarios are masked.
    /// </summary>
    public static string Of(string text)
    {
        text = Redaction.Mask(text);
        if (text.AsSpan().IndexOfAny(CharactersToCheck) < 0)
        {
            return text;
        }

        StringBuilder visible = new(text.Length);
        foreach (Rune rune in text.Replace("\r\n", "\n", StringComparison.Ordinal).EnumerateRunes())
        {
            // EnumerateRunes yields U+FFFD for an unpaired surrogate.
            visible.Append(
                rune.Value switch
                {
                    0x7F => DeleteSymbol.ToString(),
                    < 0x20 when IsControl((char)rune.Value) => (
                        (char)(ControlPicturesStart + rune.Value)
                    ).ToString(),
                    (>= 0x80 and < 0xA0) or 0xFFFE or 0xFFFF => ReplacementCharacter.ToString(),
                    _ => rune.ToString(),
                }
            );
        }

        return visible.ToString();
    }

    /// <summary>Returns the visible text with a symbol for each line feed too.</summary>
    internal static string OneLine(string text) =>
        Of(text).Replace('\n', (char)(ControlPicturesStart + '\n'));

    private static bool IsControl(char character) =>
        char.IsControl(character) && character is not ('\n' or '\t');
}
