namespace Simulation.Histories.Reading;

/// <summary>
/// The field names of the previous event. Nearly all events of a file list the same fields in the same order, so half
/// of its tokens need no parsing. A reused name keeps its first position, which no error message refers to.
/// </summary>
internal sealed class FieldNames
{
    private const int MaxFields = 16;

    private readonly (string? Token, Datum Name)[] _fields = new (string?, Datum)[MaxFields];

    /// <summary>Returns the previous name at an index if the text starts with it, and the token's length.</summary>
    public Datum? Match(int index, ReadOnlySpan<char> text, out int length)
    {
        string? token = index < MaxFields ? _fields[index].Token : null;
        length = token?.Length ?? 0;

        // Unlike a string, a keyword may be the prefix of a longer one.
        bool isMatch =
            token is not null && text.StartsWith(token) && (token[0] == '"' || text[length..] is [' ', ..]);
        return isMatch ? _fields[index].Name : null;
    }

    /// <summary>Records the name at an index, if it is a keyword or a string on one line.</summary>
    public void Remember(int index, ReadOnlySpan<char> token, Datum name)
    {
        if (index < MaxFields && token is [':' or '"', ..] && !token.Contains('\n'))
        {
            _fields[index] = (token.ToString(), name);
        }
    }
}
