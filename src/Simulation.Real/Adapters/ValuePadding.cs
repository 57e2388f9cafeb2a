using System.Globalization;
using Simulation.Histories;
using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;

namespace Simulation.Real.Adapters;

/// <summary>
/// Pads written numbers to the workload's <c>value</c> size with random text that compresses poorly. A number
/// always gets the same padding, so compare-and-set still works.
/// </summary>
/// <param name="size">The size of a value, or null for no padding.</param>
internal sealed class ValuePadding(ByteSize? size)
{
    /// <summary>The separator between the number and the padding.</summary>
    public const char Separator = '~';

    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz+-";
    private const int NumberBytes = 8;

    private readonly string? _paddingText = size is { } wanted
        ? GenerateRandomText((int)Math.Min(wanted.Bytes, Array.MaxLength / 4))
        : null;

    /// <summary>Whether values are padded.</summary>
    public bool IsPadded => _paddingText is not null;

    /// <summary>The padding to store in a separate column next to an 8-byte number.</summary>
    public string Padding =>
        _paddingText is null ? "" : _paddingText[..Math.Max(0, _paddingText.Length - NumberBytes)];

    /// <summary>Returns a number followed by its padding.</summary>
    public string Pad(Value value)
    {
        string number = value.ToString();
        return _paddingText is not null && number.Length + 1 < _paddingText.Length
            ? string.Concat(number, $"{Separator}", _paddingText.AsSpan(number.Length + 1))
            : number;
    }

    /// <summary>Returns the number in a padded value.</summary>
    public static long ParseNumber(string text) =>
        long.Parse(text.Split(Separator)[0], CultureInfo.InvariantCulture);

    private static string GenerateRandomText(int length)
    {
        RandomStream random = new(1);
        return string.Create(length, random, (text, source) =>
        {
            for (int index = 0; index < text.Length; index++)
            {
                text[index] = Alphabet[source.NextBelow(Alphabet.Length)];
            }
        });
    }
}
