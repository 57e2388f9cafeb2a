using System.Text;
using System.Text.Json;
using Simulation.Import.Input;

namespace Simulation.Import.Aspire;

/// <summary>Reads a small JSON file into values that know their positions.</summary>
internal sealed class JsonFile
{
    private const int BytesMax = 1 << 20;

    private readonly string _path;
    private readonly byte[] _bytes = new byte[BytesMax + 1];
    private int _scanned;
    private (long Line, long Column) _position = (1, 1);

    private JsonFile(string path) => _path = path;

    /// <summary>Returns the root value.</summary>
    /// <exception cref="ImportException">The file is too large or is not JSON.</exception>
    public static YamlValue Read(string path) => new JsonFile(path).Read();

    private YamlValue Read()
    {
        using Stream stream = new InputFile(_path, IsNamed: true, SizeBytes: 0).Open();
        int length = stream.ReadAtLeast(_bytes, _bytes.Length, throwOnEndOfStream: false);
        if (length > BytesMax)
        {
            throw new ImportException($"{_path}: the file may have at most 1 MiB; remove some resources");
        }

        Utf8JsonReader reader = new(
            _bytes.AsSpan(0, length),
            new JsonReaderOptions { AllowTrailingCommas = true, CommentHandling = JsonCommentHandling.Skip }
        );
        try
        {
            reader.Read();
            YamlValue root = ReadValue(ref reader);
            reader.Read();
            return root;
        }
        catch (JsonException error)
        {
            // The exception's message can quote a secret.
            throw new YamlValue(_path, error.LineNumber + 1 ?? 1, error.BytePositionInLine + 1 ?? 1).Error(
                "malformed JSON: check the brackets, commas and quotes here"
            );
        }
        catch (InvalidOperationException)
        {
            throw At(reader.TokenStartIndex).Error("the text is not valid Unicode; save the file as UTF-8");
        }
    }

    private YamlValue ReadValue(ref Utf8JsonReader reader)
    {
        YamlValue position = At(reader.TokenStartIndex);
        JsonTokenType type = reader.TokenType;
        List<YamlValue> children = [];
        while (
            type is JsonTokenType.StartObject or JsonTokenType.StartArray
            && reader.Read()
            && reader.TokenType is not (JsonTokenType.EndObject or JsonTokenType.EndArray)
        )
        {
            children.Add(ReadValue(ref reader));
        }

        return type switch
        {
            JsonTokenType.StartObject => position with
            {
                Entries = [.. children.Chunk(2).Select(pair => (pair[0], pair[1]))],
            },
            JsonTokenType.StartArray or JsonTokenType.Null => position with { Items = children },
            JsonTokenType.String or JsonTokenType.PropertyName => position with { Text = reader.GetString() },
            _ => position with { Text = Encoding.UTF8.GetString(reader.ValueSpan) },
        };
    }

    private YamlValue At(long offset)
    {
        for (; _scanned < offset; _scanned++)
        {
            _position =
                _bytes[_scanned] == '\n' ? (_position.Line + 1, 1) : (_position.Line, _position.Column + 1);
        }

        return new(_path, _position.Line, _position.Column);
    }
}
