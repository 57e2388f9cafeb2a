using System.Text;

namespace Simulation.Results.Secrecy;

/// <summary>How strongly a name suggests that its value is a secret.</summary>
internal enum SecretHint
{
    /// <summary>An ordinary name, such as <c>MaxTokens</c>.</summary>
    None,

    /// <summary>A key of some kind. In a scenario, that is usually the key of a record.</summary>
    Key,

    /// <summary>A word with other meanings too, such as <c>token</c>.</summary>
    Weak,

    /// <summary>A word such as <c>password</c>.</summary>
    Strong,
}

/// <summary>Classifies the name of a variable, flag, header or parameter by its words.</summary>
internal static class SecretNames
{
    /// <summary>Endings of a word, so that <c>PGPASSWORD</c> and <c>requirepass</c> match.</summary>
    private static readonly string[] StrongEndings = (
        "password passwd passphrase pwd secret requirepass masterauth "
        + "apikey accesskey accountkey privatekey secretkey signingkey apitoken accesstoken authtoken"
    ).Split(' ');

    private static readonly string[] WeakEndings = ["token", "pass", "credential", "authorization", "cookie"];

    /// <summary>Words that count only at the end of a name, unlike in <c>Auth__Mode</c>.</summary>
    private static readonly string[] FinalWords =
        "auth sig signature salt dsn header pat pin sas jwt bearer basic".Split(' ');

    /// <summary>Words that may follow the last significant word.</summary>
    private static readonly string[] Fillers = ["value", "base", "hash", "id"];

    /// <summary>Words that make a following key, token or pass an ordinary setting.</summary>
    private static readonly string[] OrdinaryQualifiers = (
        "max min num input output routing binding partition shard sort row range foreign cache message idempotency "
        + "public hot lock topology fencing continuation cancellation val mon by com"
    ).Split(' ');

    /// <summary>Last words that describe a secret instead of holding it, as in <c>DB_PASSWORD_FILE</c>.</summary>
    private static readonly string[] Descriptors = (
        "file path dir directory from name prefix length size count limit lifetime ttl timeout interval expiry "
        + "expiration second minute hour day type mode policy provider store scheme format algorithm issuer "
        + "audience authority domain host port endpoint url uri user username serializer deserializer enabled "
        + "encryption method"
    ).Split(' ');

    /// <summary>Returns the strongest hint of any word in a name.</summary>
    public static SecretHint HintOf(string name)
    {
        string[] words = WordsOf(name);
        if (words.Length == 0 || Descriptors.Contains(words[^1]))
        {
            return SecretHint.None;
        }

        int last = Array.FindLastIndex(words, word => !Fillers.Contains(word));
        SecretHint hint = last >= 0 && FinalWords.Contains(words[last]) ? SecretHint.Weak : SecretHint.None;
        for (int index = 0; index < words.Length; index++)
        {
            SecretHint own = HintOf(index == 0 ? "" : words[index - 1], words[index]);
            hint = own > hint ? own : hint;
        }

        return hint;
    }

    /// <summary>Returns whether a name ends with a word such as <c>password</c>, unlike <c>PASSWORD_RULE</c>.</summary>
    public static bool IsPassword(string name) =>
        WordsOf(name) is [.. var before, var last]
        && HintOf(before.LastOrDefault(""), last) == SecretHint.Strong;

    private static SecretHint HintOf(string previous, string word)
    {
        string pair = previous + word;
        bool Has(string ending) =>
            word.EndsWith(ending, StringComparison.Ordinal)
            && !OrdinaryQualifiers.Contains(word == ending ? previous : word[..^ending.Length]);
        return Array.Exists(StrongEndings, ending => pair.EndsWith(ending, StringComparison.Ordinal))
                ? SecretHint.Strong
            : Array.Exists(WeakEndings, Has) || word == "pw" ? SecretHint.Weak
            : Has("key") ? SecretHint.Key
            : SecretHint.None;
    }

    /// <summary>Splits a name in any naming convention into lowercase words without a plural ending.</summary>
    private static string[] WordsOf(string name)
    {
        StringBuilder spaced = new();
        for (int index = 0; index < name.Length; index++)
        {
            bool startsWord =
                index > 0
                && char.IsAsciiLetterUpper(name[index])
                && (
                    char.IsAsciiLetterLower(name[index - 1])
                    || (index + 1 < name.Length && char.IsAsciiLetterLower(name[index + 1]))
                );
            spaced
                .Append(startsWord ? " " : "")
                .Append(char.IsAsciiLetter(name[index]) ? char.ToLowerInvariant(name[index]) : ' ');
        }

        return Array.ConvertAll(spaced.ToString().Split(' ', StringSplitOptions.RemoveEmptyEntries), word =>
            word is [_, _, .., not 's', 's'] ? word[..^1] : word
        );
    }
}
