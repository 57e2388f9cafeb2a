using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Simulation.Testing;

namespace Simulation.Tests.Architecture;

/// <summary>The syntax trees of all product source files, parsed once.</summary>
internal static class SourceTrees
{
    /// <summary>Each file's path relative to <c>src</c>, with its syntax tree.</summary>
    public static IReadOnlyList<(string File, SyntaxNode Root)> All { get; } =
    [
        .. Repository
            .SourceFiles.AsParallel()
            .AsOrdered()
            .Select(file => (file, CSharpSyntaxTree.ParseText(Repository.Source(file)).GetRoot())),
    ];

    /// <summary>Returns the 1-based line on which a node starts.</summary>
    public static int LineOf(SyntaxNode node) =>
        node.SyntaxTree.GetLineSpan(node.Span).StartLinePosition.Line + 1;

    /// <summary>Returns a file's folder, relative to <c>src</c>.</summary>
    public static string FolderOf(string file) => file[..file.LastIndexOf('/')];

    /// <summary>Returns a type's name, qualified by its namespace and enclosing types.</summary>
    public static string FullName(TypeDeclarationSyntax type) =>
        string.Join(
            '.',
            type.AncestorsAndSelf()
                .Reverse()
                .Select(node =>
                    node switch
                    {
                        BaseNamespaceDeclarationSyntax space => space.Name.ToString(),
                        TypeDeclarationSyntax part => part.Identifier.Text
                            + (part.TypeParameterList is { } list ? $"`{list.Parameters.Count}" : ""),
                        _ => "",
                    }
                )
                .Where(name => name.Length > 0)
        );
}
