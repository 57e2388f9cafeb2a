using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.DataProtection;

namespace Simulation.TestApplication;

/// <summary>Uses features of the generic host and of ASP.NET Core.</summary>
internal static class HostingCases
{
    /// <summary>Runs a host whose background service throws.</summary>
    public static Task FailInBackgroundAsync()
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();
        builder.Services.AddHostedService<FailingService>();
        return builder.Build().RunAsync();
    }

    /// <summary>Logs a token that is protected as a cookie is, and the number of keys on the node.</summary>
    public static void Protect()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Services.AddDataProtection();
        Console.WriteLine("token " + builder.Build().Services.GetDataProtector("test").Protect("user"));
        string node = Path.GetDirectoryName(Environment.CurrentDirectory)!;
        Console.WriteLine(
            $"keys {Directory.GetFiles(node, "key-*.xml", SearchOption.AllDirectories).Length}"
        );
    }

    /// <summary>Returns whether a trusted certificate that was issued 20 minutes ago is valid.</summary>
    public static bool IsValid(int expiresInMinutes)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using X509Certificate2 certificate = new CertificateRequest(
            "CN=shop",
            key,
            HashAlgorithmName.SHA256
        ).CreateSelfSigned(
            DateTimeOffset.UtcNow.AddMinutes(-20),
            DateTimeOffset.UtcNow.AddMinutes(expiresInMinutes)
        );
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.Add(certificate);
        return chain.Build(certificate);
    }

    private sealed class FailingService : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), stoppingToken);
            throw new InvalidOperationException("queue is gone");
        }
    }
}
