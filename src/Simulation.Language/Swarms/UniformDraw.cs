using Simulation.Kernel.Quantities;
using Simulation.Kernel.Randomness;
using Simulation.Language.Format;
using Simulation.Language.Yaml;

namespace Simulation.Language.Swarms;

/// <summary>
/// Version 1 of the draw. Every kind is equally likely and has at most one entry. Each kind has its own random stream,
/// so excluding one kind does not change the others.
/// </summary>
/// <param name="space">The available fault kinds, times and targets.</param>
internal sealed class UniformDraw(SwarmSpace space) : FaultDraw(space)
{
    public override List<YamlMap> DrawTrial(Ratio? chance, RandomStream random)
    {
        Ratio probability = chance ?? new SwarmOptions().Chance;
        List<YamlMap> drawn = [];
        foreach (SwarmKind kind in Space.Kinds)
        {
            RandomStream own = random.Split(kind.Name);
            if (probability.Happens(own))
            {
                drawn.Add(DrawFault(kind, own, SwarmExpansion.IdPrefix + kind.Name));
            }
        }

        return drawn;
    }

    public override SwarmKind PickKind(RandomStream random) =>
        Space.Kinds[random.NextBelow(Space.Kinds.Count)];

    /// <summary>
    /// Generates a fault that lasts from a tenth to a third of the fault period. About half of the faults
    /// repeat.
    /// </summary>
    public override YamlMap DrawFault(SwarmKind kind, RandomStream random, string id)
    {
        long period = Space.LengthMilliseconds;
        long length = Math.Max(1, (period / 10) + random.NextBelow(Math.Max(1, period * 7 / 30)));
        long start = Space.StartMilliseconds + random.NextBelow(Math.Max(1, period - length));
        long every = (length * 3 / 2) + random.NextBelow(length);
        List<KeyValuePair<string, string>> keys =
        [
            new("id", id),
            new("at", start + "ms"),
            new("for", length + "ms"),
        ];
        if (random.NextBelow(2) == 0 && start + every + length <= Space.EndMilliseconds)
        {
            keys.Add(new("every", every + "ms"));
        }

        keys.Add(new("inject", kind.Name));
        return Space.ToMap([.. keys, .. DrawParameters(kind, random, trigger: null)]);
    }

    public override IEnumerable<KeyValuePair<string, string>> DrawParameters(
        SwarmKind kind,
        RandomStream random,
        string? trigger
    ) => kind.Share.Draw(Space.DrawFor(kind, random)).Keys;
}
