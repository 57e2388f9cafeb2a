using System.Text;

namespace Simulation.Campaigns.Network;

/// <summary>The role of a node that connects to a coordinator.</summary>
internal enum PeerRole
{
    /// <summary>Another coordinator. The connection carries Akka remoting.</summary>
    Member,

    Worker,

    /// <summary>A probe that only checks whether the node would be admitted.</summary>
    Asking,
}

/// <summary>The first bytes of each connection, which give the peer's role and protocol version.</summary>
internal static class Handshake
{
    public const int LengthBytes = 8;

    private const string Prefix = "simlab";

    public static byte[] Encode(PeerRole role) =>
        Encoding.ASCII.GetBytes($"{Prefix}{RoleLetter(role)}{ClusterSettings.ProtocolVersion}");

    /// <summary>
    /// Returns the peer's role, or null if the peer is not simlab with this protocol version.
    /// </summary>
    public static PeerRole? Read(ReadOnlySpan<byte> bytes)
    {
        foreach (PeerRole role in Enum.GetValues<PeerRole>())
        {
            if (bytes.SequenceEqual(Encode(role)))
            {
                return role;
            }
        }

        return null;
    }

    private static char RoleLetter(PeerRole role) =>
        role switch
        {
            PeerRole.Member => 'm',
            PeerRole.Worker => 'w',
            PeerRole.Asking => '?',
        };
}
