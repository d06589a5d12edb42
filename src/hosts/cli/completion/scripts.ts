/**
 * Completion scripts by shell. Each gets candidates from the hidden command `spandrel __complete --word WORD -- WORDS…`: WORD is the word under the cursor,
 * and WORDS are those before it. A line of its output has a value, a tab and a description. Without output the shell completes file names.
 */
export const SCRIPTS = {
  bash: `# Completion of spandrel for bash. Add to ~/.bashrc:  source <(spandrel completion bash)
_spandrel() {
  local line
  COMPREPLY=()
  # At a "=" bash starts a new word.
  local word=\${COMP_WORDS[COMP_CWORD]}
  [[ $word == = ]] && word=
  while IFS= read -r line; do
    [[ -n $line ]] && COMPREPLY+=("\${line%%$'\\t'*}")
  done < <(spandrel __complete "--word=$word" -- "\${COMP_WORDS[@]:1:COMP_CWORD-1}" 2>/dev/null)
  # The value of a constant follows its name without a space.
  [[ \${COMPREPLY[0]} != *= ]] || compopt -o nospace 2>/dev/null || :
}
complete -o default -F _spandrel spandrel
`,
  zsh: `#compdef spandrel
# Completion of spandrel for zsh. Add to ~/.zshrc, after compinit:  source <(spandrel completion zsh)
_spandrel() {
  local output line
  local -a candidates
  output=$(spandrel __complete "--word=\${(Q)words[CURRENT]}" -- "\${(@Q)words[2,CURRENT-1]}" 2>/dev/null)
  if [[ -z $output ]]; then
    _files
    return
  fi
  for line in "\${(@f)output}"; do
    candidates+=("\${\${line%%$'\\t'*}//:/\\\\:}:\${line#*$'\\t'}")
  done
  if [[ \${output%%$'\\t'*} == *= ]]; then
    _describe spandrel candidates -S ''
  else
    _describe spandrel candidates
  fi
}
if [[ $funcstack[1] == _spandrel ]]; then
  _spandrel "$@"
else
  compdef _spandrel spandrel
fi
`,
  fish: `# Completion of spandrel for fish. Save as ~/.config/fish/completions/spandrel.fish
function __spandrel_complete
    set -l before (commandline -opc)
    set -l word (commandline -ct)
    set -l candidates (spandrel __complete "--word=$word" -- $before[2..-1] 2>/dev/null)
    if test (count $candidates) -gt 0
        printf '%s\\n' $candidates
    else
        __fish_complete_path $word
    end
end
complete -c spandrel -f -a '(__spandrel_complete)'
`,
  powershell: `# Completion of spandrel for PowerShell. Add to $PROFILE:  spandrel completion powershell | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName spandrel -ScriptBlock {
    param($wordToComplete, $commandAst, $cursorPosition)
    $words = @($commandAst.CommandElements | Select-Object -Skip 1 | Where-Object { $_.Extent.EndOffset -lt $cursorPosition } | ForEach-Object { "$_" })
    spandrel __complete "--word=$wordToComplete" -- @words 2>$null | ForEach-Object {
        $value, $description = $_ -split "\`t", 2
        if (-not $description) { $description = $value }
        [System.Management.Automation.CompletionResult]::new($value, $value, 'ParameterValue', $description)
    }
}
`,
} as const;

export type Shell = keyof typeof SCRIPTS;
export const SHELLS = Object.keys(SCRIPTS) as readonly Shell[];
