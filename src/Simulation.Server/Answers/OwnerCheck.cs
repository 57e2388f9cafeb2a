using System.Buffers.Binary;
using System.Net;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;

namespace Simulation.Server.Answers;

/// <summary>Recognizes the user who started the server, by a token or by the owner of a local connection.</summary>
internal sealed class OwnerCheck
{
    private const string Parameter = "token";
    private const string Established = "01";

    private static readonly string[] SocketTables = ["/proc/net/tcp", "/proc/net/tcp6"];

    private readonly string _token = RandomNumberGenerator.GetHexString(48, lowercase: true);

    /// <summary>Returns an address that admits whoever has it.</summary>
    public Uri WithToken(Uri address) => new(address, $"/?{Parameter}={_token}");

    /// <summary>Returns whether a request is the owner's. A token in its address is remembered in a cookie.</summary>
    public bool Admits(HttpContext context)
    {
        // Browsers send a host's cookies to all of its ports.
        string cookie = $"simlab-{context.Connection.LocalPort}";
        if (IsToken(context.Request.Cookies[cookie]) || IsFromSameUser(context))
        {
            return true;
        }

        if (!IsToken(context.Request.Query[Parameter]))
        {
            return false;
        }

        context.Response.Cookies.Append(
            cookie,
            _token,
            new() { HttpOnly = true, SameSite = SameSiteMode.Lax }
        );
        return true;
    }

    private static bool IsFromSameUser(HttpContext context)
    {
        IDictionary<object, object?> known = context.Features.Get<IConnectionItemsFeature>()!.Items;
        if (!known.TryGetValue(typeof(OwnerCheck), out object? isSame))
        {
            known[typeof(OwnerCheck)] = isSame = HasOneOwner(context.Connection);
        }

        return isSame is true;
    }

    /// <summary>Compares the users of a connection's two ends, which Linux lists (proc_net(5)).</summary>
    private static bool HasOneOwner(ConnectionInfo connection)
    {
        if (
            connection is not { RemoteIpAddress: { } peer, LocalIpAddress: { } own }
            || !IPAddress.IsLoopback(peer)
        )
        {
            return false;
        }

        (IPEndPoint client, IPEndPoint server) = (
            EndOf(peer, connection.RemotePort),
            EndOf(own, connection.LocalPort)
        );

        // A closed socket has no inode, and is listed as root's.
        var sockets = (
            from line in SocketTables.Where(File.Exists).SelectMany(table => File.ReadLines(table).Skip(1))
            let columns = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            where columns[3] == Established && columns[9] != "0"
            select (Ends: (Parse(columns[1]), Parse(columns[2])), User: columns[7])
        ).ToLookup(one => one.Ends, one => one.User);
        return sockets[(client, server)].Intersect(sockets[(server, client)], StringComparer.Ordinal).Any();
    }

    /// <summary>Reads an address, which is written as 32-bit words in the machine's byte order, and a port.</summary>
    private static IPEndPoint Parse(string text)
    {
        byte[] address =
        [
            .. Convert
                .FromHexString(text[..^5])
                .Chunk(sizeof(uint))
                .SelectMany(word => BitConverter.GetBytes(BinaryPrimitives.ReadUInt32BigEndian(word))),
        ];
        return EndOf(new(address), Convert.ToInt32(text[^4..], 16));
    }

    private static IPEndPoint EndOf(IPAddress address, int port) => new(address.MapToIPv6(), port);

    private bool IsToken(string? text) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(text ?? ""),
            Encoding.UTF8.GetBytes(_token)
        );
}
