using System.Globalization;
using Simulation.Kernel;
using Simulation.Kernel.Options;
using Simulation.Kernel.Quantities;
using Simulation.Language.Problems;
using Simulation.Language.Yaml;

namespace Simulation.Language.Options;

/// <summary>Binds scalars: quantities, numbers, booleans, enum values and names.</summary>
internal sealed class ScalarBinder(BindContext context)
{
    /// <summary>Returns the value, or null after reporting that it is invalid or out of range.</summary>
    public object? Bind(YamlScalar scalar, Type type, OptionProperty option)
    {
        object? value = type switch
        {
            _ when type == typeof(string) => ReadText(scalar, option),
            _ when type == typeof(bool) => ReadBoolean(scalar, option),
            _ when type == typeof(int) => ReadNumber(scalar, option, int.MinValue, int.MaxValue) is { } number
                ? (int)number
                : null,
            _ when type == typeof(long) => ReadNumber(scalar, option, long.MinValue, long.MaxValue),
            _ when type.IsEnum => ReadChoice(scalar, type, option),
            _ => ReadQuantity(scalar, type, option),
        };
        return value is not null && IsInRange(scalar, value, option) ? value : null;
    }

    /// <summary>Reports an undeclared name. Returns true if the name exists or cannot be validated.</summary>
    public bool CheckName(YamlScalar scalar, NameKind kind)
    {
        if (kind == NameKind.None || context.NamesOf is null)
        {
            return true;
        }

        IReadOnlyList<string> names = context.NamesOf(kind);
        if (names.Contains(scalar.Text))
        {
            return true;
        }

        string? suggestion = Suggestion.DidYouMean(scalar.Text, names) ?? ListNames(names, kind);
        context.Problems.Error(
            ProblemCode.UnknownPlace,
            scalar.Span,
            $"unknown {NounOf(kind)} '{scalar.Text}'",
            suggestion
        );
        return false;
    }

    /// <summary>Lists the valid names. Roles are listed in full, because the file does not declare them.</summary>
    private static string? ListNames(IReadOnlyList<string> names, NameKind kind)
    {
        const int namesListedMax = 12;
        int listed = kind == NameKind.Role ? names.Count : namesListedMax;
        string rest = names.Count > listed ? $" and {names.Count - listed} more" : "";
        return names.Count == 0 ? null : $"valid names: {string.Join(", ", names.Take(listed))}{rest}";
    }

    private string? ReadText(YamlScalar scalar, OptionProperty option)
    {
        NameKind kind = option.Attribute.Names;
        if (
            kind != NameKind.None
            && MeasureText.IsDigits(scalar.Text)
            && context.NamesOf?.Invoke(kind).Contains(scalar.Text, StringComparer.Ordinal) == false
            && KeySuggestions.SuggestNestedKey(option.Property.DeclaringType!, option.Key, scalar)
                is { } suggestion
        )
        {
            context.Problems.Error(
                ProblemCode.UnknownPlace,
                scalar.Span,
                $"'{option.Key}' takes the name of a {NounOf(kind)}, not a count",
                suggestion
            );
            return null;
        }

        return CheckName(scalar, kind) ? scalar.Text : null;
    }

    private static string NounOf(NameKind kind) =>
        kind == NameKind.Place ? "region, zone, cloud or node" : KebabCase.Of(kind.ToString());

    /// <summary>Returns the boolean that text spells in YAML 1.2 (section 10.3.2), or null.</summary>
    public static bool? BooleanOf(string text) =>
        text switch
        {
            "true" or "True" or "TRUE" => true,
            "false" or "False" or "FALSE" => false,
            _ => null,
        };

    private object? ReadBoolean(YamlScalar scalar, OptionProperty option)
    {
        if (BooleanOf(scalar.Text) is { } value)
        {
            return value;
        }

        context.Problems.Error(
            ProblemCode.BadBoolean,
            scalar.Span,
            $"'{option.Key}' must be true or false, not '{scalar.Text}'",
            "only true and false are booleans"
        );
        return null;
    }

    private long? ReadNumber(YamlScalar scalar, OptionProperty option, long min, long max)
    {
        if (
            long.TryParse(
                scalar.Text,
                NumberStyles.AllowLeadingSign,
                CultureInfo.InvariantCulture,
                out long number
            )
            && number >= min
            && number <= max
        )
        {
            return number;
        }

        context.Problems.Error(
            ProblemCode.BadNumber,
            scalar.Span,
            $"'{option.Key}' needs an integer, not '{scalar.Text}'",
            MeasureText.IsDigits(scalar.Text) ? $"this is too large: at most {OptionBounds.Of(option)?.Max}"
                : scalar.Text is ['-', .. var digits] && MeasureText.IsDigits(digits)
                    ? $"this is too small: at least {OptionBounds.Of(option)?.Min}"
                : MeasureText.WithoutComma(scalar.Text) is { } plain && !plain.Contains('.')
                    ? $"write {plain}"
                : null
        );
        return null;
    }

    private object? ReadChoice(YamlScalar scalar, Type type, OptionProperty option)
    {
        string[] names = Enum.GetNames(type);
        string[] choices = [.. names.Select(KebabCase.Of)];
        int index = Array.IndexOf(choices, scalar.Text);
        if (index >= 0)
        {
            return Enum.Parse(type, names[index]);
        }

        context.Problems.Error(
            ProblemCode.UnknownChoice,
            scalar.Span,
            $"'{scalar.Text}' is not a valid value for '{option.Key}'",
            KeySuggestions.SuggestForChoice(option, scalar.Text)
                ?? Suggestion.DidYouMean(scalar.Text, choices)
                ?? "use one of " + string.Join(", ", choices)
        );
        return null;
    }

    private object? ReadQuantity(YamlScalar scalar, Type type, OptionProperty option)
    {
        Invariant.That(context.Quantities.Reads(type));
        if (context.Quantities.TryRead(type, scalar.Text, out object value, out string problem))
        {
            return value;
        }

        // These types take a number without a unit, so a number that they reject is out of range.
        if (
            (type == typeof(Cores) || type == typeof(Portion))
            && QuantityText.TryNumber(scalar.Text.TrimEnd('m', '%'), out _)
        )
        {
            context.Problems.Error(
                ProblemCode.OutOfRange,
                scalar.Span,
                $"'{option.Key}' must be in the range {OptionBounds.Of(option)}, not '{scalar.Text}'",
                problem
            );
            return null;
        }

        bool isBare =
            scalar.Text.Length > 0
            && scalar.Text.All(letter => char.IsAsciiDigit(letter) || letter is '.' or '-');
        string message = isBare
            ? $"'{option.Key}' needs a unit"
            : $"'{option.Key}' needs {QuantityParsers.NameOf(type)}, not '{scalar.Text}'";
        context.Problems.Error(ProblemCode.Quantity, scalar.Span, message, problem);
        return null;
    }

    private bool IsInRange(YamlScalar scalar, object value, OptionProperty option)
    {
        OptionBounds? bounds = OptionBounds.Of(option);
        if (bounds?.ViolationOf(value) is not { } violation)
        {
            return true;
        }

        context.Problems.Error(
            ProblemCode.OutOfRange,
            scalar.Span,
            $"'{option.Key}' must be {violation}",
            $"the allowed range is {bounds}"
        );
        return false;
    }
}
