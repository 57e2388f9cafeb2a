namespace Simulation.Real.Tests.Resharding;

/// <summary>Servers on loopback, each in its own folder, that stop together.</summary>
internal sealed class LocalCluster : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    private readonly List<TestFolder> _folders = [];
    private readonly List<Server> _servers = [];

    public IReadOnlyList<Server> Servers => _servers;

    /// <summary>Polls a condition, and fails the test with the goal if it does not hold in time.</summary>
    public static async Task Await(string goal, Func<Task<bool>> holds)
    {
        using var deadline = new CancellationTokenSource(Timeout);
        while (!await holds())
        {
            Assert.False(deadline.IsCancellationRequested, $"the servers did not {goal}");
            await Task.Delay(200, TestContext.Current.CancellationToken);
        }
    }

    public async Task<Server> Add(Func<TestFolder, Task<Server>> start)
    {
        _folders.Add(new TestFolder());
        _servers.Add(await start(_folders[^1]));
        return _servers[^1];
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_servers.Select(server => server.DisposeAsync().AsTask()));
        _folders.ForEach(folder => folder.Dispose());
    }
}
