namespace TwoLayerChainSim.Cli.Commands;

/// <summary>
/// The command <c>completion SHELL</c>, which prints a shell script that completes commands, options, choices and
/// scenario keys.
/// </summary>
internal sealed class CompletionCommand(Terminal terminal) : ICliCommand
{
    /// <summary>The script for each shell. The first line of a script shows how to load it.</summary>
    /// <remarks>
    /// Every script passes the typed command line, without the program name, to the System.CommandLine directive
    /// <c>[suggest:n]</c>, where n is the cursor position. It offers the printed lines, or file names if there are
    /// none.
    /// </remarks>
    private static readonly Dictionary<string, string> Scripts = new()
    {
        // "head" is the line without the program name, and "at" is the cursor position within it. No space is added
        // after a candidate that ends in '=', so that the key's value can follow.
        ["bash"] = """
            # source <(twolayerchain completion bash)
            _twolayerchain() {
              local head="${COMP_LINE#* }" at
              at=$(( COMP_POINT - ${#COMP_LINE} + ${#head} ))
              local IFS=$'\n'
              COMPREPLY=( $(compgen -W "$(twolayerchain "[suggest:$(( at < 0 ? 0 : at ))]" "$head" 2>/dev/null)" -- "$2") )
              [[ "${COMPREPLY[0]}" == *= ]] && compopt -o nospace
            }
            complete -o default -F _twolayerchain twolayerchain
            """,
        // "(j: :)" joins the words up to the cursor with spaces, and "(@f)" splits the output into lines.
        ["zsh"] = """
            # source <(twolayerchain completion zsh)
            _twolayerchain() {
              local line="${(j: :)words[2,CURRENT]}"
              local -a found=("${(@f)$(twolayerchain "[suggest:${#line}]" "$line" 2>/dev/null)}")
              if [[ -n "$found" ]]; then compadd -S '' -- $found; else _files; fi
            }
            (( $+functions[compdef] )) || { autoload -Uz compinit && compinit }
            compdef _twolayerchain twolayerchain
            """,
        // "commandline -opc" gives the complete words before the cursor, and "commandline -ct" the word being typed.
        ["fish"] = """
            # twolayerchain completion fish | source
            function __twolayerchain_suggest
                set -l before (commandline -opc)
                set -l line (string join ' ' -- $before[2..] (commandline -ct | string collect --allow-empty))
                twolayerchain "[suggest:"(string length -- "$line")"]" "$line" 2>/dev/null | string match -r '.+'
                or __fish_complete_path (commandline -ct)
            end
            complete -c twolayerchain -f -a '(__twolayerchain_suggest)'
            """,
        // $at is the cursor position. The command's text is padded or cut to that length, and "-replace" removes the
        // program name. This script relies on PowerShell itself to offer file names.
        ["pwsh"] = """
            # twolayerchain completion pwsh | Out-String | Invoke-Expression
            Register-ArgumentCompleter -Native -CommandName twolayerchain -ScriptBlock {
                param($word, $ast, $at)
                $line = $ast.ToString().PadRight($at).Substring(0, $at) -replace '^\S+\s', ''
                twolayerchain "[suggest:$($line.Length)]" $line 2>$null | Where-Object { $_ -like "$word*" }
            }
            """,
    };

    public Command Create()
    {
        var shell = new Argument<string?>("shell") { Description = string.Join(", ", Scripts.Keys) };
        shell.AcceptOnlyFromAmong([.. Scripts.Keys]);
        var command = new CommandWithExample(
            "completion", "Writes a script that completes commands, options and keys in a shell",
            example: "completion bash", shell, options: []);
        command.SetAction(parsed => terminal.Out.WriteLine(Scripts[parsed.GetRequiredValue(shell)!]));
        return command;
    }
}
