namespace Corpus.Plugin;

public static class Counter
{
    private static int _calls;

    public static async Task<int> Next()
    {
        await Task.Delay(50);
        return Interlocked.Increment(ref _calls);
    }
}
