# The stages that lint, build and pack simlab. Sourced by .ci/run.

stage_lint() {
    local file
    dotnet tool restore
    dotnet csharpier check src tests .ci/lint.cs
    dotnet run .ci/lint.cs
    shfmt --diff --indent 4 --case-indent .ci/run .ci/*.sh
    shellcheck --external-sources --check-sourced .ci/run
    black --check --quiet --diff --line-length 120 tests/Agreement/*.py
    flake8 --config tests/Agreement/.flake8 tests/Agreement/*.py
    mypy --strict --cache-dir "$scratch/mypy" tests/Agreement/*.py
    for file in src/Simulation.Applications/Servers/Native/*.c; do
        cc -O2 -Wall -Wextra -Werror -fPIC -c -o "$scratch/native.o" "$file"
    done
    if ! command -v npm >/dev/null && ! is_required node; then
        note_skipped "the JavaScript checks, because Node.js is not installed"
    else
        .ci/javascript/check
    fi
}

# Runs a dotnet command that builds in the checkout. The analyzers are part of the compiler's inputs, so a command
# without them would compile everything again.
build_in_checkout() {
    RunAnalyzersDuringBuild=true dotnet "$@"
}

stage_build() {
    build_in_checkout build Simulation.sln -c Release --nologo -v quiet
}

# Packs the precompiled tool and installs it in $scratch/tool, where later stages and their tests start it.
stage_tool() {
    build_in_checkout pack src/Simulation.Cli -c Release --nologo -v quiet -o "$scratch/packages"
    dotnet tool install simlab --tool-path "$scratch/tool" --add-source "$scratch/packages"
}
