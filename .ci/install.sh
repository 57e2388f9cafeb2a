# The stages that install software. Sourced by .ci/run.

# Installs Debian packages, and stops the services that they start. The tests start their own servers.
install_packages() {
    local package service
    [ $# -gt 0 ] || return 0
    echo "installing $*"
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq "$@"; } >"$scratch/apt.log" 2>&1 ||
        fail "$(tail -n 30 "$scratch/apt.log")"$'\n'"could not install $*"
    for package in "$@"; do
        case $package in
            postgresql | patroni | haproxy | redis-server | rabbitmq-server | etcd-server) service "${package/etcd-server/etcd}" stop >/dev/null 2>&1 || true ;;
            prometheus) for service in prometheus prometheus-node-exporter; do service "$service" stop >/dev/null 2>&1 || true; done ;;
        esac
    done
}

# Debian lacks Kubernetes' server programs, MongoDB and MySQL, so they come from conda-forge.
conda_folder="${XDG_CACHE_HOME:-$HOME/.cache}/simlab-ci"
conda_path="$conda_folder/kubernetes-1.34/bin:$conda_folder/mongodb-8.0/bin:$conda_folder/mysql-9.6/bin"

# A second major version of PostgreSQL, and Valkey. Under root, servers run as nobody, who cannot read root's home folder.
servers_folder="/var/tmp/simlab-ci-$UID"
export SIMLAB_OTHER_SERVERS="$servers_folder/postgresql-18/bin:$servers_folder/valkey-server-9/bin"

# Installs another server, given its name, its program, and the name and version of its package.
install_other_server() {
    mkdir -p "$servers_folder"
    [ -O "$servers_folder" ] || fail "$servers_folder belongs to another user"
    [ -x "$servers_folder/$3-$4/bin/$2" ] || create_conda_environment "$1" "$servers_folder/$3-$4" "$3" "$4"
}

# Installs software, given its name, its program, and the name and version of its package.
install_from_conda() {
    PATH="$PATH:$conda_path" command -v "$2" >/dev/null || create_conda_environment "$1" "$conda_folder/$1-$4" "$3" "$4"
}

# Installs software, given its name, its folder, and the name and version of its package.
create_conda_environment() {
    if is_allowed_missing "$1"; then
        return
    fi
    if ! command -v micromamba >/dev/null; then
        ! is_required "$1" || fail "install micromamba to get $3, or set SIMLAB_ALLOW_MISSING=$1"
        echo "micromamba is not installed, so the checks that need $3 $4 will be skipped"
        return
    fi
    echo "installing $3"
    micromamba create -y -p "$2" -c conda-forge "$3=$4" >"$scratch/conda.log" 2>&1 ||
        fail "$(tail -n 30 "$scratch/conda.log")"$'\n'"could not install $3"
}

# Debian's Node.js is too old, so one from conda-forge takes precedence if the machine has no recent one.
node_version=26
PATH="$conda_folder/node-$node_version/bin:$PATH"

install_node() {
    node -e "process.exit(parseInt(process.versions.node) < $node_version ? 1 : 0)" 2>/dev/null ||
        create_conda_environment node "$conda_folder/node-$node_version" nodejs "$node_version"
}

# Installs what the landing check needs besides the .NET SDK.
stage_prerequisites() {
    local missing=()
    install_node
    command -v cc >/dev/null || missing+=(gcc libc6-dev)
    command -v python3 >/dev/null || missing+=(python3)
    command -v shellcheck >/dev/null || missing+=(shellcheck)
    command -v flake8 >/dev/null || missing+=(flake8)
    command -v black >/dev/null || missing+=(black)
    command -v mypy >/dev/null || missing+=(mypy)
    command -v shfmt >/dev/null || missing+=(shfmt)
    compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || is_allowed_missing postgres || missing+=(postgresql)
    command -v redis-server >/dev/null || is_allowed_missing redis || missing+=(redis-server)
    install_packages "${missing[@]}"
}

# Installs the broker and the client libraries of tests/Agreement. Other tests use Debian's older RabbitMQ, so this one
# is not in $conda_path.
install_for_recorders() {
    local rabbitmq=$conda_folder/rabbitmq-4.2.5
    [ -x "$rabbitmq/bin/rabbitmq-server" ] || create_conda_environment rabbitmq "$rabbitmq" rabbitmq-server 4.2.5
    ! command -v npm >/dev/null || npm ci --prefix tests/Agreement/node --no-audit --no-fund
}

# Installs what the other checks need.
stage_install() {
    local missing=()
    stage_prerequisites
    install_from_conda kubernetes kube-apiserver kubernetes-server 1.34
    install_from_conda mongodb mongod mongodb 8.0
    install_from_conda mysql mysqld mysql-server 9.6
    install_other_server postgres postgres postgresql 18
    install_other_server redis valkey-server valkey-server 9
    install_for_recorders
    command -v chromium >/dev/null || is_allowed_missing chromium || missing+=(chromium)
    command -v patroni >/dev/null || is_allowed_missing patroni || missing+=(patroni python3-etcd)
    command -v etcd >/dev/null || is_allowed_missing etcd || missing+=(etcd-server)
    /usr/bin/python3 -c 'import bson' 2>/dev/null || is_allowed_missing mongodb || missing+=(python3-bson)
    command -v rabbitmq-server >/dev/null || is_allowed_missing rabbitmq || missing+=(rabbitmq-server)
    command -v promtool >/dev/null || is_allowed_missing prometheus || missing+=(prometheus)
    command -v tsc >/dev/null || is_allowed_missing typescript || missing+=(node-typescript)
    command -v haproxy >/dev/null || missing+=(haproxy)
    command -v strace >/dev/null || missing+=(strace)
    command -v nft >/dev/null || missing+=(nftables)
    command -v ip >/dev/null || missing+=(iproute2)
    install_packages "${missing[@]}"
}
