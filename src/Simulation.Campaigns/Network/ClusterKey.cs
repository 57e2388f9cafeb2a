using System.Net.Security;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Simulation.Campaigns.Network;

/// <summary>
/// The key that all nodes of a cluster share, from a secret or from a certificate with its private key.
/// Connections use mutual TLS, in which both sides prove that they hold the key.
/// </summary>
internal sealed class ClusterKey
{
    private const int SecretLengthMin = 16;
    private const int Pbkdf2Iterations = 200_000;

    /// <summary>The order of the P-256 curve. A private key is a positive integer below it.</summary>
    private static readonly BigInteger CurveOrder = new(
        Convert.FromHexString("FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551"),
        isUnsigned: true,
        isBigEndian: true
    );

    private readonly X509Certificate2 _certificate;

    private ClusterKey(X509Certificate2 own)
    {
        // Some operating systems cannot use an ephemeral key for TLS, so export and reload it.
        _certificate = X509CertificateLoader.LoadPkcs12(own.Export(X509ContentType.Pkcs12), null);
    }

    /// <summary>Reads the key from a file.</summary>
    /// <param name="path">A file with a secret of at least 16 characters, or with a certificate and its
    /// private key as PEM or PKCS #12 without a password.</param>
    /// <exception cref="FormatException">The file has none of these formats.</exception>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public static ClusterKey Read(string path)
    {
        byte[] bytes = File.ReadAllBytes(path);
        string text = Encoding.UTF8.GetString(bytes);
        try
        {
            return text.Contains("-----BEGIN ", StringComparison.Ordinal) ? FromPem(text)
                : text.Contains('\uFFFD') ? FromPkcs12(bytes)
                : OfSecret(text.Trim());
        }
        catch (CryptographicException wrong)
        {
            throw new FormatException($"expected a certificate with its private key: {wrong.Message}", wrong);
        }
    }

    /// <summary>Derives the key from a shared secret.</summary>
    /// <exception cref="FormatException">The secret has fewer than 16 characters.</exception>
    public static ClusterKey OfSecret(string secret)
    {
        if (secret.Length < SecretLengthMin)
        {
            throw new FormatException(
                $"a secret needs at least {SecretLengthMin} characters; create one with openssl rand -hex 32"
            );
        }

        // Derive more bytes than the key needs, to avoid modulo bias.
        byte[] derived = Rfc2898DeriveBytes.Pbkdf2(
            secret,
            "simlab cluster"u8,
            Pbkdf2Iterations,
            HashAlgorithmName.SHA256,
            48
        );
        BigInteger number =
            BigInteger.Remainder(new BigInteger(derived, isUnsigned: true), CurveOrder - 1) + BigInteger.One;
        byte[] key = number.ToByteArray(isUnsigned: true, isBigEndian: true);
        using var pair = ECDsa.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                D = [.. new byte[32 - key.Length], .. key],
            }
        );
        var request = new CertificateRequest("CN=simlab", pair, HashAlgorithmName.SHA256);
        using X509Certificate2 own = request.CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1),
            DateTimeOffset.UtcNow.AddYears(10)
        );
        return new ClusterKey(own);
    }

    internal SslServerAuthenticationOptions ServerOptions() =>
        new()
        {
            ServerCertificate = _certificate,
            ClientCertificateRequired = true,
            RemoteCertificateValidationCallback = (_, other, _, _) => HasClusterKey(other),
        };

    /// <summary>Returns the TLS options for an outgoing connection.</summary>
    /// <param name="onKeyMismatch">Called if the server presents a different key.</param>
    internal SslClientAuthenticationOptions ClientOptions(Action onKeyMismatch) =>
        new()
        {
            TargetHost = "simlab",
            ClientCertificates = [_certificate],
            LocalCertificateSelectionCallback = (_, _, _, _, _) => _certificate,
            RemoteCertificateValidationCallback = (_, other, _, _) =>
            {
                bool isKnown = HasClusterKey(other);
                if (!isKnown)
                {
                    onKeyMismatch();
                }

                return isKnown;
            },
        };

    private static ClusterKey FromPem(string text)
    {
        using var own = X509Certificate2.CreateFromPem(text, text);
        return new ClusterKey(own);
    }

    private static ClusterKey FromPkcs12(byte[] bytes)
    {
        X509Certificate2Collection all = X509CertificateLoader.LoadPkcs12Collection(bytes, null);
        X509Certificate2 own = all.FirstOrDefault(one => one.HasPrivateKey)
            ?? throw new CryptographicException("the file has no private key");
        return new ClusterKey(own);
    }

    /// <summary>
    /// Returns whether the peer presents this cluster's public key. TLS has already proved that it holds the private
    /// key. Issuers are not trusted, because a company's CA also signs certificates for unrelated machines.
    /// </summary>
    private bool HasClusterKey(X509Certificate? other) =>
        other is not null && other.GetPublicKey().AsSpan().SequenceEqual(_certificate.GetPublicKey());
}
