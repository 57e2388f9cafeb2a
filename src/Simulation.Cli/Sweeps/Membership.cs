using Simulation.Campaigns;
using Simulation.Campaigns.Network;
using Simulation.Cli.Invocation;
using Simulation.Experiments.Invocation;
using Simulation.Reports;

namespace Simulation.Cli.Sweeps;

/// <summary>
/// Keeps this process in a cluster. It rejoins after being removed or losing its coordinators, until no
/// member responds.
/// </summary>
internal sealed class Membership(Shell shell, IReadOnlyList<NodeAddress> join, TimeSpan timeout)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan CoordinatorTimeout = TimeSpan.FromSeconds(2);

    private bool _hasJoined;

    /// <summary>Runs until the user interrupts, the time limit is reached or no member responds.</summary>
    /// <param name="open">Joins within the timeout or throws an <see cref="IOException"/>. The flag is true
    /// for a rejoin.</param>
    /// <exception cref="CommandFailure">The first join failed.</exception>
    public async Task<ExitCode> RunAsync(Func<TimeSpan, bool, Task<IClusterNode>> open)
    {
        while (!shell.Stop.IsStopped)
        {
            try
            {
                IClusterNode node = await open(timeout, _hasJoined)
                    .WaitAsync(shell.Cancellation)
                    .ConfigureAwait(false);
                shell.Stop.DelayExit();
                await using (node.ConfigureAwait(false))
                {
                    shell.Say(_hasJoined ? "joined again" : $"joined {string.Join(" or ", join)}");
                    _hasJoined = true;
                    await ServeAsync(node).ConfigureAwait(false);
                    await node.StopSlotsAsync().ConfigureAwait(false);
                }
            }
            catch (IOException failure) when (_hasJoined)
            {
                shell.Say($"{failure.Message}; exiting");
                return ExitCode.Held;
            }
            catch (EntryRefusal refusal)
            {
                throw new CommandFailure(ExitCode.NoSuchFile, refusal.Message);
            }
            catch (IOException failure)
            {
                throw new CommandFailure(
                    ExitCode.NoSuchFile,
                    $"{failure.Message}; start one: simlab sweep FILE --listen HOST:PORT"
                );
            }
        }

        return shell.IsInterrupted ? ExitCode.Interrupted : ExitCode.Held;
    }

    private async Task ServeAsync(IClusterNode node)
    {
        TimeSpan seen = shell.Elapsed;
        while (!shell.Stop.IsStopped && !node.IsOver && shell.Elapsed - seen < CoordinatorTimeout)
        {
            await Task.Delay(PollInterval).ConfigureAwait(false);
            seen = node.HasCoordinator ? shell.Elapsed : seen;
        }
    }
}
