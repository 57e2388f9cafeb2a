using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.DataProtection;

namespace Corpus;

/// <summary>TLS, signatures, certificates and keys.</summary>
public static class SecurityPrograms
{
    public static Task SslStreamWithRsa() => Handshakes(SelfSigned(RsaRequest()));

    public static Task SslStreamWithEcdsa() => Handshakes(SelfSigned(EcdsaRequest("localhost")));

    public static Task HttpsWithRsa() => Https(SelfSigned(RsaRequest()));

    public static Task HttpsWithEcdsa() => Https(SelfSigned(EcdsaRequest("localhost")));

    public static void Signatures()
    {
        var (data, hash, padding) = ("order"u8.ToArray(), HashAlgorithmName.SHA256, RSASignaturePadding.Pss);
        var (ecdsa, other, rsa) = (ECDsa.Create(), ECDsa.Create(), RSA.Create(2048));
        var signature = ecdsa.SignData(data, hash);
        WriteLine(
            $"ECDSA: {ecdsa.VerifyData(data, signature, hash)}; other key: {other.VerifyData(data, signature, hash)}"
        );
        signature = rsa.SignData(data, hash, padding);
        WriteLine($"RSA: {rsa.VerifyData(data, signature, hash, padding)}");
        WriteLine($"other data: {rsa.VerifyData(data[1..], signature, hash, padding)}");
    }

    public static void ChainValidation()
    {
        var request = EcdsaRequest("root");
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        var (root, now) = (SelfSigned(request), DateTimeOffset.UtcNow);
        foreach (var days in new[] { 1, -1 })
        {
            var leaf = EcdsaRequest("leaf").Create(root, now.AddDays(-2), now.AddDays(days), [1]);
            using var chain = new X509Chain { ChainPolicy = Trust(root) };
            WriteLine(
                $"{chain.Build(leaf)} {Join(chain.ChainStatus.Select(status => status.Status))}".Trim()
            );
        }
    }

    public static void DataProtection()
    {
        var keys = Path.Combine(Path.GetTempPath(), "keys");
        WriteLine($"keys exist: {Directory.Exists(keys)}");
        IDataProtector Protector(string purpose) =>
            DataProtectionProvider.Create(new DirectoryInfo(keys)).CreateProtector(purpose);
        var secret = Protector("cookies").Protect("basket");
        Pause();
        WriteLine(
            $"{Protector("cookies").Unprotect(secret)}; {Outcome(() => Protector("other").Unprotect(secret))}"
        );
        WriteLine($"keys: {Directory.GetFiles(keys, "*.xml").Length}");
    }

    public static void DefaultKeyRing()
    {
        var services = new ServiceCollection().AddDataProtection().Services.BuildServiceProvider();
        var keys =
            services.GetRequiredService<Microsoft.AspNetCore.DataProtection.KeyManagement.IKeyManager>();
        WriteLine($"keys: {keys.GetAllKeys().Count}");
        var protector = services.GetDataProtector("cookies");
        var secret = protector.Protect("basket");
        Pause();
        WriteLine($"{protector.Unprotect(secret)}; keys: {keys.GetAllKeys().Count}");
    }

    private static CertificateRequest RsaRequest() =>
        new("CN=localhost", RSA.Create(2048), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);

    private static CertificateRequest EcdsaRequest(string name) =>
        new($"CN={name}", ECDsa.Create(ECCurve.NamedCurves.nistP256), HashAlgorithmName.SHA256);

    private static X509Certificate2 SelfSigned(CertificateRequest request)
    {
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-7), DateTimeOffset.UtcNow.AddDays(7));
    }

    private static X509ChainPolicy Trust(X509Certificate2 root) =>
        new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { root },
            RevocationMode = X509RevocationMode.NoCheck,
        };

    private static async Task Handshakes(X509Certificate2 certificate)
    {
        var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        for (var round = 0; round < 4; round++)
        {
            using var socket = new TcpClient();
            await socket.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
            await using var client = new SslStream(socket.GetStream());
            await using var server = new SslStream((await listener.AcceptTcpClientAsync()).GetStream());
            var options = new SslClientAuthenticationOptions
            {
                TargetHost = "127.0.0.1",
                CertificateChainPolicy = Trust(certificate),
                EnabledSslProtocols = round < 2 ? SslProtocols.Tls12 : SslProtocols.Tls13,
            };
            await Task.WhenAll(
                server.AuthenticateAsServerAsync(certificate),
                client.AuthenticateAsClientAsync(options)
            );
            await server.WriteAsync("hello\n"u8.ToArray());
            WriteLine($"{client.SslProtocol}: {await new StreamReader(client).ReadLineAsync()}");
        }
    }

    private static async Task Https(X509Certificate2 certificate)
    {
        await using var app = await Serve(
            app => app.MapGet("/", (HttpRequest request) => $"{request.Scheme} {request.Protocol}"),
            listen: options => options.UseHttps(certificate)
        );
        foreach (var version in new[] { HttpVersion.Version11, HttpVersion.Version20, HttpVersion.Version20 })
        {
            var handler = new SocketsHttpHandler
            {
                SslOptions = { CertificateChainPolicy = Trust(certificate) },
            };
            using var client = new HttpClient(handler) { DefaultRequestVersion = version };
            WriteLine(await client.GetStringAsync(app.Address()));
        }
    }
}
