# shellcheck shell=bash
# Functions that Nonet's scripts share to prepare this computer: they install packages, start Docker, lock files and limit run
# times. They must also work on macOS, which has Bash 3.2 and Perl, but neither flock nor timeout.

install=${NONET_INSTALL:-yes}    # no: install nothing, and print what is missing
last_words=${NONET_LAST_WORDS:-} # a file that gets the reason of a failure, for a caller that prints it later
otherwise=                       # a further way out of any failure

# missing WHAT REMEDY: prints what is missing and what to do about it, and exits with the code for an unusable environment.
missing() {
    local text="nonet: $1"$'\n'"  What to do: $2"
    [ -z "$otherwise" ] || text+=$'\n'"  $otherwise"
    if [ -n "$last_words" ]; then echo "$text" >"$last_words"; else echo "$text" >&2; fi
    exit 3
}

on_macos() { [ "$(uname)" = Darwin ]; }

# sudo_words: prints the prefix for a command that needs root.
sudo_words() { [ "$(id -u)" = 0 ] || echo "sudo "; }

# how_to_install DEBIAN FEDORA MACOS: prints the command that installs packages on this computer. Each argument has the package
# names for one system.
how_to_install() {
    if on_macos; then
        echo "brew install $3"
    elif command -v apt-get >/dev/null; then
        echo "$(sudo_words)apt-get install $1"
    elif command -v dnf >/dev/null; then
        echo "$(sudo_words)dnf install $2"
    else
        echo "install it; the packages are called $1 on Debian and Ubuntu, $2 on Fedora"
    fi
}

# need COMMAND WHY DEBIAN FEDORA MACOS: if COMMAND is missing, installs its packages. Does so only as root and with apt-get;
# otherwise it prints how to install them, and exits.
need() {
    if command -v "$1" >/dev/null; then return; fi
    local why="$1 is not installed; $2" how
    how=$(how_to_install "$3" "$4" "$5")
    if on_macos || [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then missing "$why" "$how"; fi
    [ "$install" = yes ] || missing "$why" "$how, or leave out --no-install"
    echo "nonet: installing $3 ($why)" >&2
    local attempt
    # apt fails while another process has its lock, after an installation was interrupted, and while a mirror is being updated.
    for attempt in 1 2 3 4; do
        [ $attempt = 1 ] || { echo "nonet: trying again in $((attempt * 5)) s" >&2 && sleep $((attempt * 5)); }
        if DEBIAN_FRONTEND=noninteractive quietly apt_install "$3"; then return; fi
    done
    missing "apt-get could not install $3" "see its words above"
}
apt_install() {
    dpkg --configure -a
    # An update also fails for a source that has nothing to do with these packages.
    apt-get -qq -o Acquire::Retries=5 update
    # shellcheck disable=SC2086 # several packages
    apt-get -qq -o Acquire::Retries=5 -o DPkg::Lock::Timeout=300 install -y --no-install-recommends $1
}

# quietly COMMAND…: runs COMMAND, and hides its output unless it fails. Then it prints the last 30 lines.
output=
quietly() { with_progress "" "$@"; }

# with_progress WHAT COMMAND…: runs COMMAND quietly, and tells every 20 s that WHAT goes on, by the caller's function "say".
with_progress() {
    local what=$1 began=$SECONDS asked status=0
    shift
    output=$(mktemp)
    # The pipe carries nothing, and closes when COMMAND ends. In Bash 3.2 only the time tells that from a time-out of read.
    { "$@" >"$output" 2>&1 || exit; } | while asked=$SECONDS && ! read -r -t 20 _ && [ $((SECONDS - asked)) -ge 19 ]; do
        [ -z "$what" ] || say "still $what ($((SECONDS - began)) s)"
    done || status=$?
    [ $status = 0 ] || tail -n 30 "$output" >&2
    rm -f "$output"
    return $status
}

# on_standard_streams COMMAND…: runs COMMAND with only standard input, output and error open. mmdebstrap passes the next free
# file descriptor to dash, which fails if that has two digits ("Bad fd number").
on_standard_streams() (
    for descriptor in /proc/self/fd/*; do
        descriptor=${descriptor##*/}
        [ "$descriptor" -le 2 ] || eval "exec $descriptor>&-"
    done
    exec "$@" </dev/null
)

# within SECONDS COMMAND…: runs COMMAND. After SECONDS, kills it with all that it has started, and fails with 124.
#
# An alarm in COMMAND itself would not do: Go programs such as docker ignore it. Perl comes first also where there is timeout,
# which keeps Ctrl-C from COMMAND.
within() {
    command -v perl >/dev/null || { timeout -s KILL "$@"; return; }
    perl -e '
        my $seconds = shift;
        my $child = fork // die "fork: $!\n";
        setpgrp $child, $child;
        exec { $ARGV[0] } @ARGV or print STDERR "$ARGV[0]: $!\n" and exit 127 unless $child;
        sub stop { kill KILL => -$child; waitpid $child, 0 }
        $SIG{ALRM} = sub { stop; exit 124 };
        $SIG{$_} = sub { stop; $SIG{$_[0]} = "DEFAULT"; kill $_[0], $$ } for qw(INT TERM HUP);
        alarm $seconds;
        waitpid $child, 0;
        exit($? & 127 ? 128 + ($? & 127) : $? >> 8)' "$@"
}

# lock DESCRIPTOR WHAT: locks the file that is open as DESCRIPTOR. If another process has locked it, prints that this process is
# doing WHAT, and waits.
lock() {
    if lock_file "$1" now; then return; fi
    echo "nonet: another process is $2; waiting for it" >&2
    lock_file "$1" later
}
lock_file() {
    if command -v flock >/dev/null; then
        if [ "$2" = now ]; then flock -n "$1"; else flock "$1"; fi
    else
        perl -MFcntl=:flock -e 'open(my $file, "<&=", shift) or exit 1; exit !flock($file, LOCK_EX | (shift eq "now" && LOCK_NB))' "$@"
    fi
}

# engine_answers: succeeds if the Docker engine that the docker command uses answers. Sets "problem" to that command's errors.
# Fails if the engine refuses. Exits if it stays silent: it runs then, and must not be started again.
engine_answers() {
    local limit status
    for limit in 10 20 40; do
        status=0
        problem=$(within $limit docker version 2>&1 >/dev/null) || status=$?
        case $status in 124 | 137) echo "nonet: Docker has not answered within $limit s" >&2 ;; *) return $status ;; esac
    done
    missing "Docker runs, but does not answer" "try again when this host is less busy, or restart Docker"
}

# engine [ADDRESS]: succeeds once Docker answers. As root on Linux it installs and starts Docker; otherwise it says how, and exits.
# ADDRESS is the engine that the user has chosen, if there is no docker command to ask.
engine() {
    local problem user remedy address=${1:-}
    user=$(id -un)
    if command -v docker >/dev/null; then
        if engine_answers; then return; fi
        case $problem in
            *"permission denied"*) missing "user $user has no permission to use Docker" "sudo usermod -aG docker $user, then log in again" ;;
        esac
        address=$(docker context inspect --format '{{.Endpoints.docker.Host}}' 2>/dev/null) || address=
    fi
    if on_macos; then
        remedy="start Docker Desktop, OrbStack or Colima (colima start)"
        command -v docker >/dev/null || remedy="brew install docker colima && colima start, or install Docker Desktop"
        missing "Docker is not running" "$remedy"
    fi
    case $address in
        "" | unix:///var/run/docker.sock) ;;
        *) missing "Docker does not answer at $address" "start it, or unset DOCKER_HOST, or: docker context use default" ;;
    esac
    if [ "$user" != root ]; then
        command -v dockerd >/dev/null || missing "Docker is not installed" \
            "$(how_to_install docker.io moby-engine "") && sudo systemctl enable --now docker && sudo usermod -aG docker $user, then log in again"
        missing "Docker is not running" "sudo systemctl start docker"
    fi
    need dockerd "it runs the cluster's containers" docker.io moby-engine ""
    # From Debian 13 on, the docker command has its own package.
    need docker "it runs the commands of nonet exec" docker-cli docker-cli ""
    if engine_answers; then return; fi
    [ "$install" = yes ] || missing "Docker is not running" "start it (systemctl start docker, or dockerd), or leave out --no-install"
    start_engine
}

start_engine() {
    echo "nonet: starting Docker" >&2
    local log=/var/log/nonet-dockerd.log deadline=$((SECONDS + 60))
    if [ -d /run/systemd/system ]; then
        # The loop below finds out whether Docker has started.
        systemctl start docker || true
    else
        forget_dead /var/run/docker.pid dockerd
        forget_dead /var/run/docker/containerd/containerd.pid containerd
        setsid dockerd >"$log" 2>&1 </dev/null &
    fi
    until engine_answers; do
        [ $SECONDS -lt $deadline ] || missing "Docker did not start within 60 s" "see $log (or: journalctl -u docker)"
        sleep 0.2
    done
}

# forget_dead FILE NAME: deletes the PID file of an engine that is no longer running. If another process has that PID by now,
# Docker would refuse to start.
forget_dead() {
    local file=$1 name=$2
    if [ -f "$file" ] && ! grep -qs "^$name" "/proc/$(cat "$file")/comm"; then rm -f "$file"; fi
}
