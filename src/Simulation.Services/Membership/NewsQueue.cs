namespace Simulation.Services.Membership;

/// <summary>
/// The membership updates that a member piggybacks on its messages. The least-sent updates go first, and each
/// is sent a limited number of times.
/// </summary>
/// <remarks>
/// Source: Das, Gupta, Motivala, "SWIM", DSN 2002, section 4.1. The limit grows with the logarithm of the
/// group size.
/// </remarks>
/// <param name="timesMax">The number of times that each update is sent.</param>
internal sealed class NewsQueue(int timesMax)
{
    private readonly List<(MemberUpdate Update, int Times)> _updates = [];

    /// <summary>Adds an update, replacing any older update about the same member.</summary>
    public void Add(MemberUpdate update)
    {
        _updates.RemoveAll(one => one.Update.Member == update.Member);
        _updates.Insert(0, (update, 0));
    }

    /// <summary>Returns the next updates to piggyback and increments their send counts.</summary>
    public MemberUpdate[] Next(int most)
    {
        if (_updates.Count == 0)
        {
            return [];
        }

        (MemberUpdate Update, int Times)[] chosen = [.. _updates.OrderBy(one => one.Times).Take(most)];
        foreach ((MemberUpdate update, int times) in chosen)
        {
            int index = _updates.FindIndex(one => one.Update.Member == update.Member);
            if (times + 1 == timesMax)
            {
                _updates.RemoveAt(index);
            }
            else
            {
                _updates[index] = (update, times + 1);
            }
        }

        return [.. chosen.Select(one => one.Update)];
    }
}
