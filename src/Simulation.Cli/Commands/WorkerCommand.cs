using System.CommandLine;
using Simulation.Campaigns;
using Simulation.Campaigns.Network;
using Simulation.Campaigns.Nodes;
using Simulation.Cli.Flags;
using Simulation.Cli.Invocation;
using Simulation.Cli.Sweeps;
using Simulation.Experiments.Lab;
using Simulation.Experiments.Sweeps;
using Simulation.Kernel.Time;

namespace Simulation.Cli.Commands;

/// <summary>Runs trials for a sweep on another machine.</summary>
internal sealed class WorkerCommand : Command
{
    private const string HelpText = """
        Join a sweep on another machine and run its trials. The worker exits when no coordinator responds.
        It needs no scenario file, database or open port. Workers can join and leave without losing trials.

        Examples:
          simlab sweep scenarios/swarm.yaml --seeds 1..100000 --listen 10.0.0.5:5101
          simlab worker --join 10.0.0.5:5101 --tls cluster.secret
        """;

    private readonly Option<NodeAddress[]> _joinAddresses = ClusterCommandOptions.JoinOption(
        "The address that the sweep listens on.",
        isRequired: true
    );
    private readonly BatchFlags _batch = new("Other workers take over unfinished trials. Default: no limit.");
    private readonly Option<SimDuration?> _joinLimit = ClusterCommandOptions.JoinLimitOption();
    private readonly Option<bool> _isolate = ClusterCommandOptions.IsolateOption();
    private readonly Option<ClusterSecret?> _tls = ClusterCommandOptions.TlsOption();
    private readonly Option<bool> _allowPrograms = CommonOptions.Flag(
        "--allow-programs",
        "Also run trials that have scripts or load assemblies. That code runs with your permissions. "
            + "The same builds must exist on this machine at the same paths."
    );

    public WorkerCommand(Shell shell, ILaboratory laboratory)
        : base("worker", HelpText)
    {
        Add(_joinAddresses);
        Array.ForEach(_batch.All, Add);
        Add(_joinLimit);
        Add(_isolate);
        Add(_tls);
        Add(_allowPrograms);
        SetAction(parsed =>
        {
            NodeAddress[] join = parsed.GetValue(_joinAddresses)!;
            ClusterKey key = _tls.SecretOf(parsed).Key;
            int jobs = _batch.JobsOf(parsed);
            _batch.Apply(parsed, shell);
            ILaboratory? threads = parsed.GetValue(_isolate) ? null : laboratory;
            return (int)
                new Membership(shell, join, _joinLimit.JoinTimeout(parsed))
                    .RunAsync(
                        (timeout, _) =>
                            OpenAsync(
                                join,
                                key,
                                jobs,
                                text =>
                                    TrialSlot.Open(text, shell.Say, threads, parsed.GetValue(_allowPrograms)),
                                timeout
                            )
                    )
                    .GetAwaiter()
                    .GetResult();
        });

        async Task<IClusterNode> OpenAsync(
            NodeAddress[] join,
            ClusterKey key,
            int jobs,
            Func<string, ITrialRunner?> open,
            TimeSpan timeout
        )
        {
            WorkerNode node = await WorkerNode.JoinAsync(join, key, timeout).ConfigureAwait(false);
            for (int slot = 0; slot < jobs; slot++)
            {
                node.AddSlot(open);
            }

            return node;
        }
    }
}
