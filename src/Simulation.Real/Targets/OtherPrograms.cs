namespace Simulation.Real.Targets;

/// <summary>Starts one member of an etcd cluster.</summary>
internal sealed class EtcdProgram : ServerProgram
{
    /// <inheritdoc/>
    public override string PackageName => "etcd-server";

    /// <inheritdoc/>
    public override IReadOnlyList<string> Command(string program, ServerLayout layout)
    {
        string peers = $"http://{layout.Addresses.Host}:{layout.Addresses.PeerPort}";
        string clients = $"http://{layout.Addresses.Host}:{layout.Port}";
        IEnumerable<string> cluster = layout.Members.Select(member =>
            $"{member.Node}=http://{member.Host}:{member.PeerPort}"
        );
        return
        [
            program,
            "--name=" + layout.Addresses.Node,
            "--data-dir=" + Path.Combine(layout.Folder, "data"),
            "--listen-client-urls=" + clients,
            "--advertise-client-urls=" + clients,
            "--listen-peer-urls=" + peers,
            "--initial-advertise-peer-urls=" + peers,
            "--initial-cluster=" + string.Join(',', cluster),
            .. layout.Options.Settings.Select(setting => "--" + setting),
            .. layout.Arguments.Skip(1),
        ];
    }
}

/// <summary>Starts the user's own program with the arguments from the scenario.</summary>
internal sealed class UserProgram : ServerProgram
{
    /// <inheritdoc/>
    public override string? PackageName => null;

    /// <inheritdoc/>
    public override IReadOnlyList<string> Command(string program, ServerLayout layout) =>
        [program, .. layout.Arguments.Skip(1).Select(argument => ExpandPlaceholders(argument, layout))];

    private static string ExpandPlaceholders(string argument, ServerLayout layout) =>
        layout
            .Members.Aggregate(argument, (text, member) =>
                text.Replace(
                    $"{{peer {member.Node}}}",
                    $"{member.Host}:{member.PeerPort}",
                    StringComparison.Ordinal
                )
            )
            .Replace(
                "{peer}",
                $"{layout.Addresses.Host}:{layout.Addresses.PeerPort}",
                StringComparison.Ordinal
            )
            .Replace("{port}", $"{layout.Port}", StringComparison.Ordinal)
            .Replace("{here}", layout.ScenarioFolder, StringComparison.Ordinal)
            .Replace("{folder}", layout.Folder, StringComparison.Ordinal)
            .Replace("{address}", $"{layout.Addresses.Host}:{layout.Port}", StringComparison.Ordinal);
}
