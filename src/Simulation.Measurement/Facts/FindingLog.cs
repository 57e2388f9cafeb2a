using System.Collections;
using Simulation.Kernel.Archives;

namespace Simulation.Measurement.Facts;

/// <summary>A list of findings that uses bounded memory. A stopped consumer causes a finding for every write.</summary>
internal sealed class FindingLog : IReadOnlyList<WriteFinding>
{
    private const int MemoryMaxBytes = 256 << 10;

    private readonly SpillingArray<(int Template, int OriginIndex)> _entries = new(default, MemoryMaxBytes);

    /// <summary>The findings that differ in more than their client operation. There are a few per component.</summary>
    private readonly List<WriteFinding> _templates = [];

    public int Count { get; private set; }

    public WriteFinding this[int index] =>
        (uint)index < (uint)Count
            ? _templates[_entries[index].Template] with
            {
                OriginIndex = _entries[index].OriginIndex,
            }
            : throw new ArgumentOutOfRangeException(nameof(index));

    /// <summary>Groups findings by a key, in the order of each key's first appearance.</summary>
    public static OrderedDictionary<TKey, FindingLog> Group<TKey>(
        IEnumerable<WriteFinding> findings,
        Func<WriteFinding, TKey> keyOf
    )
        where TKey : notnull
    {
        OrderedDictionary<TKey, FindingLog> groups = [];
        foreach (WriteFinding finding in findings)
        {
            TKey key = keyOf(finding);
            if (!groups.TryGetValue(key, out FindingLog? group))
            {
                groups.Add(key, group = []);
            }

            group.Add(finding);
        }

        return groups;
    }

    public void Add(WriteFinding finding)
    {
        WriteFinding template = finding with { OriginIndex = 0 };
        int number = _templates.IndexOf(template);
        if (number < 0)
        {
            number = _templates.Count;
            _templates.Add(template);
        }

        _entries[Count++] = (number, finding.OriginIndex);
    }

    public IEnumerator<WriteFinding> GetEnumerator()
    {
        for (int index = 0; index < Count; index++)
        {
            yield return this[index];
        }
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
