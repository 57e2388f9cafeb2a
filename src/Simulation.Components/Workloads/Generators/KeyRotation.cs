namespace Simulation.Components.Workloads.Generators;

/// <summary>
/// A window of keys in use: once a key has been written so often, another takes its place, so that no list
/// grows without end and new keys come all the time.
/// </summary>
/// <param name="setting">The workload's key count is the width of the window.</param>
internal sealed class KeyRotation(GeneratorSetting setting)
{
    /// <summary>How often a key is written here: all generators that turn the keys together count together.</summary>
    private readonly int _writesMax = Math.Max(
        1,
        setting.Plan.Shape.MaxWritesPerKey / (setting.Turns is null ? setting.Stride : 1)
    );

    private readonly KeyTurns _turns = setting.Turns ?? new KeyTurns(setting.Plan.KeyCount);

    /// <summary>The name of a key to read.</summary>
    public string DrawForRead() => _turns.NameOf(setting.Plan.PickKey(setting.Keys));

    /// <summary>The name of a key to write, which counts.</summary>
    public string DrawForWrite()
    {
        int slot = setting.Plan.PickKey(setting.Keys);
        _turns.Write(slot, _writesMax);
        return _turns.NameOf(slot);
    }
}

/// <summary>How often each place of the window has got another key, and how often that one was written.</summary>
/// <param name="keyCount">The width of the window.</param>
internal sealed class KeyTurns(int keyCount)
{
    private readonly int[] _generations = new int[keyCount];
    private readonly int[] _writes = new int[keyCount];
    private readonly string?[] _names = new string?[keyCount];

    /// <summary>The key that has a place now.</summary>
    public string NameOf(int slot) => _names[slot] ??= $"k{_generations[slot] * keyCount + slot}";

    /// <summary>Counts a write, which takes a new key where the old one has had its share.</summary>
    public void Write(int slot, int writesMax)
    {
        if (_writes[slot] == writesMax)
        {
            _writes[slot] = 0;
            _generations[slot]++;
            _names[slot] = null;
        }

        _writes[slot]++;
    }
}
