# The functions that several stages use. Sourced by .ci/run.

fail() {
    echo "$1" >&2
    exit 1
}

# Tests whether a list of words, separated by spaces, contains a word.
has_word() {
    [[ -n $2 && $2 != *' '* && " $1 " == *" $2 "* ]]
}

# Adds a line to the summary about a check that could not run.
note_skipped() {
    echo "skipped: $1" >>"$scratch/notes"
}

# Runs a command that must end with the given exit code.
expect_exit() {
    local wanted=$1 code=0
    shift
    "$@" || code=$?
    [ "$code" -eq "$wanted" ] || fail "expected exit code $wanted but got $code: $*"
}

# Tests whether the absence of an input or a program is a failure.
is_required() {
    [ "${CI:-}" = true ] && ! is_allowed_missing "$1"
}

is_allowed_missing() {
    has_word "${SIMLAB_ALLOW_MISSING:-}" "$1"
}

# Runs the precompiled tool if this check has installed it, and otherwise the release build.
simlab() {
    if [ -d "$scratch/tool" ]; then
        "$scratch/tool/simlab" "$@"
    else
        src/Simulation.Cli/bin/Release/net11.0/simlab "$@"
    fi
}

# Prints the folder of the installed tool's assemblies.
tool_folder() {
    dirname "$(find "$scratch/tool/.store" -name simlab.dll -print -quit)"
}

# Prints the first code block of a language in a Markdown page.
code_block() {
    awk -v start='```'"$1" '$0 == start { inside = 1; next } inside && $0 == "```" { exit } inside' "$2"
}
