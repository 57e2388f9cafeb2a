using Simulation.Language.Yaml;

namespace Simulation.Language.Names;

/// <summary>Names each fault without an <c>id</c> after its kind, as in <c>crash</c> and <c>crash-2</c>.</summary>
internal static class FaultIds
{
    /// <summary>Returns the scenario with the missing ids. A kind that is still a parameter gets none yet.</summary>
    public static YamlMap AddDefaults(YamlMap root)
    {
        if (root.EntryOf("faults") is not { Value: YamlList faults } entry)
        {
            return root;
        }

        HashSet<string> taken =
        [
            .. faults.Items.Select(one => (one as YamlMap)?["id"]).OfType<YamlScalar>().Select(id => id.Text),
        ];
        Dictionary<string, int> lastNumbers = new(StringComparer.Ordinal);
        YamlNode WithId(YamlNode item)
        {
            if (item is not YamlMap fault || fault["id"] is not null)
            {
                return item;
            }

            // The binder reports a missing kind.
            string kind = fault["inject"] is YamlScalar { IsNull: false } inject ? inject.Text : "fault";
            if (kind.Contains("${", StringComparison.Ordinal))
            {
                return item;
            }

            string id = kind;
            while (!taken.Add(id))
            {
                id = FormattableString.Invariant(
                    $"{kind}-{lastNumbers[kind] = lastNumbers.GetValueOrDefault(kind, 1) + 1}"
                );
            }

            YamlEntry name = new(
                new YamlScalar(fault.Span, "id", IsPlain: true),
                new YamlScalar(fault.Span, id, IsPlain: true)
            );
            return fault with { Entries = [name, .. fault.Entries] };
        }

        return root.With(entry.Key, faults with { Items = [.. faults.Items.Select(WithId)] });
    }
}
