// An ordinary application for the tests of kind: dotnet. Its first argument selects what it does.
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Simulation.TestApplication;

switch (args[0])
{
    case "serve":
        RegisterServer.Run();
        break;
    case "client":
        await Task.Delay(TimeSpan.FromSeconds(2));
        using (var http = new HttpClient())
        {
            Console.WriteLine("version " + await http.GetStringAsync(new Uri(args[1] + "/version")));
        }

        break;
    case "pages" or "routes":
        await PageCases.ServeAsync(onlyListsRoutes: args[0] == "routes");
        break;
    case "migrate":
        return DateTime.UtcNow.Second < 2 ? 1 : 0;
    case "storage":
        await StorageCases.RunAsync(args[1], args[2]);
        break;
    case "script":
        await ServerCases.RunScriptAsync(args[1], args[2..]);
        break;
    case "contend":
        await ServerCases.ContendAsync(args[1], int.Parse(args[2]));
        break;
    case "steps":
        await ServerCases.ServeStepsAsync();
        break;
    case "races":
        await SqlRaces.RunAsync(args[1], int.Parse(args[2]), int.Parse(args[3]), args[4..]);
        break;
    case "orders":
        ServerCases.ServeOrders(args[1]);
        break;
    case "background-exit-0":
        // Microsoft.Extensions.Hosting 10 and earlier do not rethrow the exception.
        await HostingCases.FailInBackgroundAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        break;
    case "background":
        await HostingCases.FailInBackgroundAsync();
        break;
    case "protect":
        HostingCases.Protect();
        break;
    case "throw":
        await Task.Delay(TimeSpan.FromSeconds(1));
        throw new InvalidOperationException("out of stock");
    case "exit":
        Console.WriteLine("the setting Token is missing");
        return 3;
    case "idle":
        Console.WriteLine("waiting on " + Environment.MachineName);
        await Task.Delay(Timeout.Infinite);
        break;
    case "udp":
        new UdpClient(9000).Dispose();
        break;
    case "entropy":
        // The operating system's entropy reaches the application only through a file.
        using (var device = new BinaryReader(File.OpenRead("/dev/urandom")))
        {
            await Task.Delay(1 + (device.ReadUInt16() % 2000));
            await Task.Delay(1 + (device.ReadUInt16() % 2000));
        }

        break;
    case "race":
        return await RaceCases.RunAsync(args[1], isFixed: args.Length > 2);
    case "machine":
        Console.WriteLine($"{Environment.ProcessorCount} processors at {DateTime.Now:s}");
        break;
    case "certificate":
        Console.WriteLine(
            $"{HostingCases.IsValid(expiresInMinutes: -10)} {HostingCases.IsValid(expiresInMinutes: 10)}"
        );
        break;
    case "listen":
        using (
            var listener = new TcpListener(
                IPAddress.Loopback,
                int.Parse(args[1], CultureInfo.InvariantCulture)
            )
        )
        {
            listener.Start();
            Console.WriteLine(listener.LocalEndpoint);
            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        break;
    case "touch":
        File.WriteAllText(args[1], "");
        break;
    case "block":
        File.ReadAllText(args[1]);
        break;
    default:
        return Recurse(0);
}

return 0;

static int Recurse(int depth) => Recurse(depth + 1) + Recurse(depth + 2);
