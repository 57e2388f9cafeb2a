using System.Globalization;
using Simulation.Components;
using Simulation.Kernel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Randomness;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>
/// Binds a YAML map to an options record through its <see cref="OptionAttribute"/> properties, and reports
/// every invalid key and value.
/// </summary>
internal sealed class OptionsBinder
{
    /// <summary>
    /// The maximum number of keys that a suggestion lists. Beyond that it refers to <c>simlab explain</c>.
    /// </summary>
    private const int KeysMax = 12;

    private readonly BindContext _context;
    private readonly ScalarBinder _scalarBinder;
    private readonly DistributionBinder _distributionBinder;

    private OptionsBinder(BindContext context)
    {
        _context = context;
        _scalarBinder = new ScalarBinder(context);
        _distributionBinder = new DistributionBinder(context);
    }

    /// <summary>Returns the bound record, or null if the map has an error.</summary>
    /// <param name="map">The keys and values.</param>
    /// <param name="optionsType">
    /// A record with <see cref="OptionAttribute"/> properties and a parameterless constructor.
    /// </param>
    /// <param name="context">The problem list and the declared names.</param>
    public static object? Bind(YamlMap map, Type optionsType, BindContext context) =>
        Bind(map, optionsType, context, start: null);

    /// <summary>Binds a map into an initial record, or into the type's defaults if that is null.</summary>
    internal static object? Bind(YamlMap map, Type optionsType, BindContext context, object? start) =>
        new OptionsBinder(context).BindRecord(map, optionsType, context.IgnoredKeys, context.Owner, start);

    /// <summary>Returns the bound record, or null if the map has an error.</summary>
    public static T? Bind<T>(YamlMap map, BindContext context)
        where T : class => (T?)Bind(map, typeof(T), context);

    /// <summary>
    /// Binds the valid keys even if others are invalid, so that the caller can look for more problems.
    /// </summary>
    /// <param name="map">The keys and values.</param>
    /// <param name="context">The problem list and the declared names.</param>
    /// <param name="isSound">Whether the map is valid. If not, some values are missing from the record.</param>
    public static T Bind<T>(YamlMap map, BindContext context, out bool isSound)
        where T : class =>
        (T)
            new OptionsBinder(context).BindRecord(
                map,
                typeof(T),
                context.IgnoredKeys,
                context.Owner,
                start: null,
                out isSound
            );

    private object? BindRecord(
        YamlMap map,
        Type type,
        IReadOnlyList<string> ignoredKeys,
        string? owner,
        object? start = null
    )
    {
        object record = BindRecord(map, type, ignoredKeys, owner, start, out bool isSound);
        return isSound ? record : null;
    }

    /// <summary>Returns the record with every valid option set.</summary>
    /// <param name="map">The keys and values.</param>
    /// <param name="type">The record's type.</param>
    /// <param name="ignoredKeys">Keys that the caller reads itself.</param>
    /// <param name="owner">The map's description in messages.</param>
    /// <param name="start">The initial record, which is modified in place. Null uses the type's defaults.</param>
    /// <param name="isSound">Whether the map is valid.</param>
    private object BindRecord(
        YamlMap map,
        Type type,
        IReadOnlyList<string> ignoredKeys,
        string? owner,
        object? start,
        out bool isSound
    )
    {
        int errorCount = _context.Problems.ErrorCount;
        var invalidKeys = new List<string>();
        IReadOnlyList<OptionProperty> options = OptionProperty.Of(type);
        object record = start ?? Activator.CreateInstance(type)!;
        foreach (YamlEntry entry in map.Entries)
        {
            OptionProperty? option = options.FirstOrDefault(option => option.Key == entry.Key.Text);
            if (option is not null)
            {
                int before = _context.Problems.ErrorCount;
                BindOption(record, option, entry.Value, hasStart: start is not null);
                if (_context.Problems.ErrorCount > before)
                {
                    invalidKeys.Add(option.Key);
                }
            }
            else if (!ignoredKeys.Contains(entry.Key.Text, StringComparer.Ordinal))
            {
                string[] known = [.. options.Select(known => known.Key), .. ignoredKeys];
                ReportUnknown(entry, map, type, known, owner);
                string intendedKey = Suggestion.Nearest(entry.Key.Text, known) ?? entry.Key.Text;
                if (
                    options.FirstOrDefault(one => IsMissing(map, one) && one.Key == intendedKey) is
                    { } misspelt
                )
                {
                    BindOption(record, misspelt, entry.Value, hasStart: start is not null);
                }

                invalidKeys.Add(intendedKey);
            }
        }

        BindRun(record, map);
        ReportMissing(map, options, invalidKeys);
        bool isComplete = !options.Any(option => option.IsRequired && invalidKeys.Contains(option.Key));
        if (isComplete && record is IValidatedOptions validated)
        {
            ReportValidationErrors(map, validated, invalidKeys);
        }

        isSound = _context.Problems.ErrorCount == errorCount;
        return record;
    }

    private void BindRun(object record, YamlMap map)
    {
        if (record is not IScriptedOptions scripted || map["run"] is not YamlScalar { IsNull: false } run)
        {
            return;
        }

        if (_context.BindRun is { } bind)
        {
            scripted.SetScriptCalls(bind(scripted, run));
            return;
        }

        _context.Problems.Error(
            ProblemCode.MissingKey,
            run.Span,
            "'run' needs a script",
            $"add 'script: app.js' to the scenario, and export '{run.Text}' there"
        );
    }

    private static bool IsMissing(YamlMap map, OptionProperty option) =>
        option.IsRequired && map[option.Key] is null;

    /// <summary>Reports missing required keys, except those already reported as misspelled.</summary>
    private void ReportMissing(YamlMap map, IReadOnlyList<OptionProperty> options, List<string> invalidKeys)
    {
        foreach (
            OptionProperty missing in options.Where(option =>
                IsMissing(map, option) && !invalidKeys.Contains(option.Key)
            )
        )
        {
            invalidKeys.Add(missing.Key);
            _context.Problems.Error(
                ProblemCode.MissingKey,
                map.Span,
                $"'{missing.Key}' is missing",
                $"{QuantityParsers.NameOf(missing.Type)}: {missing.Attribute.Summary}"
            );
        }
    }

    /// <summary>Returns the initial value of a nested record, or null to use its type's defaults.</summary>
    private static object? InitialValueOf(object record, OptionProperty option)
    {
        if (option.Property.GetValue(record) is not { } shared)
        {
            return null;
        }

        object own = Activator.CreateInstance(option.Type)!;
        foreach (OptionProperty nested in OptionProperty.Of(option.Type))
        {
            nested.Property.SetValue(own, nested.Property.GetValue(shared));
        }

        return own;
    }

    private void BindOption(object record, OptionProperty option, YamlNode node, bool hasStart)
    {
        if (node is YamlMap map && OptionProperty.IsRecord(option.Type))
        {
            object? start = hasStart ? InitialValueOf(record, option) : null;
            if (BindRecord(map, option.Type, [], $"'{option.Key}'", start) is { } nested)
            {
                option.Property.SetValue(record, nested);
            }

            return;
        }

        bool isOff =
            node is YamlScalar { Text: "none" or "off" } or YamlScalar { IsNull: true }
            && option.Type != typeof(string)
            && !option.Type.IsEnum;
        if (isOff && option.IsNullable)
        {
            if (node is YamlScalar { IsBlank: true })
            {
                _context.Problems.Warning(
                    ProblemCode.Ambiguous,
                    node.Span,
                    $"'{option.Key}' has no value, so it is read as null",
                    "give it a value, write null, or remove the key"
                );
            }

            option.Property.SetValue(record, null);
            return;
        }

        if (
            !AssemblyKey.IsRefused(option, node, _context.Problems)
            && BindValue(node, option.Type, option) is { } value
        )
        {
            option.Property.SetValue(record, value);
        }
    }

    private object? BindValue(YamlNode node, Type type, OptionProperty option)
    {
        if (OptionProperty.MapValueOf(type) is { } valueType)
        {
            return node is YamlMap map
                ? BindMap(map, valueType, option)
                : ReportWrongShape(node, type, option);
        }

        if (OptionProperty.ElementOf(type) is { } elementType)
        {
            return BindList(node, elementType, option);
        }

        if (type == typeof(Distribution) && node is YamlMap distribution)
        {
            return _distributionBinder.Bind(distribution, option);
        }

        if (OptionProperty.IsRecord(type))
        {
            if (node is YamlScalar && OptionProperty.ShorthandOf(type) is { } main)
            {
                // Errors name the key that the user wrote, not the one that it is short for.
                if (BindValue(node, main.Type, main with { Key = option.Key }) is null)
                {
                    return null;
                }

                node = new YamlMap(
                    node.Span,
                    [new(new YamlScalar(node.Span, main.Key, IsPlain: true), node)]
                );
            }

            return node is YamlMap nested
                ? BindRecord(nested, type, [], $"'{option.Key}'")
                : ReportWrongShape(node, type, option);
        }

        return node is YamlScalar { IsNull: false } scalar
            ? _scalarBinder.Bind(scalar, type, option)
            : ReportWrongShape(node, type, option);
    }

    /// <summary>
    /// Binds a list. A scalar counts as a list of one, so that <c>by: level</c> needs no brackets.
    /// </summary>
    private Array? BindList(YamlNode node, Type elementType, OptionProperty option)
    {
        bool isShort = node is YamlScalar { IsNull: false } && !OptionProperty.IsRecord(elementType);
        if (node is not YamlList && !isShort)
        {
            ReportWrongShape(node, option.Type, option);
            return null;
        }

        IReadOnlyList<YamlNode> items = node is YamlList list ? list.Items : [node];
        object?[] values = [.. items.Select(item => BindValue(item, elementType, option))];
        return ToArray(values, elementType);
    }

    private Array? BindMap(YamlMap map, Type valueType, OptionProperty option)
    {
        Type pairType = typeof(KeyValuePair<,>).MakeGenericType(typeof(string), valueType);
        var pairs = new object?[map.Entries.Count];
        for (int index = 0; index < pairs.Length; index++)
        {
            YamlEntry entry = map.Entries[index];
            _scalarBinder.CheckName(entry.Key, option.Attribute.Names);
            object? value =
                entry.Value is YamlScalar { IsNull: true } && OptionProperty.IsRecord(valueType)
                    ? BindRecord(new YamlMap(entry.Value.Span, []), valueType, [], $"'{option.Key}'")
                    : BindValue(entry.Value, valueType, option);
            pairs[index] = value is null ? null : Activator.CreateInstance(pairType, entry.Key.Text, value);
        }

        return ToArray(pairs, pairType);
    }

    private static Array? ToArray(object?[] values, Type elementType)
    {
        if (values.Contains(null))
        {
            return null;
        }

        var array = Array.CreateInstance(elementType, values.Length);
        values.CopyTo(array, 0);
        return array;
    }

    /// <summary>
    /// Reports the record's validation errors, except those that mention a key that failed to bind.
    /// </summary>
    private void ReportValidationErrors(YamlMap map, IValidatedOptions validated, List<string> invalidKeys)
    {
        foreach ((string key, string message) in validated.Validate().Concat(_context.MisfitsOf(validated)))
        {
            if (
                invalidKeys.Exists(other =>
                    other == key || message.Contains($"'{other}", StringComparison.Ordinal)
                )
            )
            {
                continue;
            }

            _context.Problems.Error(ProblemCode.DoesNotFit, SpanOf(key, map), WithSubject(key, message));
        }

        foreach (TextMistake mistake in validated.Mistakes())
        {
            TextMistakes.Report(_context.Problems, map, mistake);
        }

        foreach (
            (string key, string message) in validated
                .Doubts()
                .Where(warning => !invalidKeys.Contains(warning.Key))
        )
        {
            _context.Problems.Warning(ProblemCode.DoesNotFit, SpanOf(key, map), message);
        }
    }

    private static string WithSubject(string key, string message) =>
        message.StartsWith("must ", StringComparison.Ordinal) ? $"'{key}' {message}" : message;

    /// <summary>Returns the position of a key, or of a nested one such as <c>steps/0/call</c>.</summary>
    private static SourceSpan SpanOf(string path, YamlNode node)
    {
        SourceSpan span = node.Span;
        foreach (string key in path.Split('/'))
        {
            if (
                node is YamlList list
                && int.TryParse(key, CultureInfo.InvariantCulture, out int index)
                && index < list.Items.Count
            )
            {
                node = list.Items[index];
                span = node.Span;
            }
            else if ((node as YamlMap)?.EntryOf(key) is { } entry)
            {
                node = entry.Value;
                span = node is YamlScalar ? node.Span : entry.Key.Span;
            }
        }

        return span;
    }

    private void ReportUnknown(
        YamlEntry entry,
        YamlMap map,
        Type type,
        IReadOnlyList<string> known,
        string? ownerName
    )
    {
        YamlScalar key = entry.Key;
        bool isTypo = known.Any(other => Suggestion.Distance(key.Text, other) <= 1);
        string owner = ownerName is null ? "here" : $"of {ownerName}";
        string? topic = ownerName?.StartsWith('\'') == true ? ownerName.Trim('\'') : _context.Topic;
        string? Nested(Type? record) =>
            isTypo || record is null ? null : KeySuggestions.SuggestNestedKey(record, key.Text, entry.Value);
        string? suggestion = Nested(type)
            ?? Nested(_context.SharedOptions)
            ?? KeySuggestions.SuggestOtherKind(_context.Kinds, type, map, key.Text)
            ?? (key.Text == "seeds" ? "remove it, and pass --seeds to the command" : null)
            ?? Suggestion.DidYouMean(key.Text, known)
            ?? (
                known.Count is > 0 and <= KeysMax ? "valid keys: " + string.Join(", ", known)
                : topic is null ? null
                : $"(simlab explain {topic})"
            );
        _context.Problems.Error(
            ProblemCode.UnknownKey,
            key.Span,
            $"'{key.Text}' is not a key {owner}",
            suggestion
        );
    }

    private object? ReportWrongShape(YamlNode node, Type type, OptionProperty option)
    {
        Invariant.That(option.Key.Length > 0);
        _context.Problems.Error(
            ProblemCode.WrongShape,
            node.Span,
            $"'{option.Key}' needs {QuantityParsers.NameOf(type)}, not {node.Shape}",
            node is YamlScalar { IsNull: true } ? null : $"'{option.Key}': {option.Attribute.Summary}"
        );
        return null;
    }
}
