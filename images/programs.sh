# shellcheck shell=bash
# Functions for images/build: they download the programs of the machine image, or build them from source.
#
# shellcheck disable=SC2154 # images/build sets these variables: architecture (of the Docker engine), official (whether to download
# releases), cache and work (folders), files (the folder for an image's files), ready and expected (to count programs),
# unpacker (an image with sqv and Perl, since a computer may have neither gpg nor unzip).

hashicorp_url=${NONET_HASHICORP_URL:-https://releases.hashicorp.com}
toxiproxy_url=${NONET_TOXIPROXY_URL:-https://github.com/Shopify/toxiproxy/releases/download}
fabio_url=${NONET_FABIO_URL:-https://github.com/fabiolb/fabio/releases/download}
cni_url=${NONET_CNI_URL:-https://github.com/containernetworking/plugins/releases/download}

strip="-s -w"
consul() { # VERSION MODULE
    program "opt/consul/$1/consul" "$1" hashicorp "$2" github.com/hashicorp/consul 0 -ldflags "$strip"
}
nomad() { # VERSION MODULE
    # libcontainer needs cgo. A static program does not depend on the machine's libraries.
    program "opt/nomad/$1/nomad" "$1" hashicorp "$2" github.com/hashicorp/nomad 1 \
        -tags "ui netgo osusergo" -ldflags "$strip -linkmode external -extldflags -static"
}
vault() { # VERSION MODULE
    # Go's own defaults: this program is by far the largest, and a build that needs more than the limit mostly collects garbage.
    GOGC=100 GOMEMLIMIT=off program "opt/vault/$1/vault" "$1" hashicorp "$2" github.com/hashicorp/vault 0 -ldflags "$strip"
}
consul_template() {
    program usr/local/bin/consul-template "$CONSUL_TEMPLATE_VERSION" hashicorp \
        consul-template github.com/hashicorp/consul-template 0 -ldflags "$strip"
}
toxiproxy() { # server or cli
    program "usr/local/bin/toxiproxy-$1" "$TOXIPROXY_VERSION" toxiproxy_release \
        toxiproxy "github.com/Shopify/toxiproxy/v2/cmd/$1" 0 \
        -ldflags "$strip -X github.com/Shopify/toxiproxy/v2.Version=$TOXIPROXY_VERSION"
}
fabio() {
    program usr/local/bin/fabio "$FABIO_VERSION" fabio_release \
        fabio github.com/fabiolb/fabio 0 -ldflags "$strip -X main.version=$FABIO_VERSION"
}
# Those of a bridge network, in place of Debian's. Nomad repairs such a network after a reboot only with version 1.3.0 or newer.
cni_plugins() {
    local plugin module=github.com/containernetworking/plugins
    if ! command -v go >/dev/null && ! compgen -G "$cache/programs/portmap-$CNI_VERSION-$architecture-*" >/dev/null \
        && ! { [ "$official" = yes ] && cni_release bridge "$CNI_VERSION"; }; then
        echo "image: warning: keeping Debian's old CNI plugins. NONET_CNI_URL names a mirror of the newer ones" >&2
        return
    fi
    for plugin in main/bridge main/loopback ipam/host-local meta/firewall meta/portmap; do
        program "usr/lib/cni/${plugin#*/}" "$CNI_VERSION" cni_release cni "$module/plugins/$plugin" 0 \
            -ldflags "$strip -X $module/pkg/utils/buildversion.BuildVersion=v$CNI_VERSION"
    done
}

# program FILE VERSION RELEASE MODULE PACKAGE CGO FLAGS…: adds a program to the image's files. Takes it from the cache if it is
# there. Otherwise the function RELEASE downloads it. If that fails, it comes from conda-forge, or is compiled from PACKAGE, in the
# version that MODULE in go/ pins.
program() {
    local file=$1 name=${1##*/} version=$2 release=$3 kept
    shift 3
    check_background
    ready=$((ready + 1))
    say "program $ready of $expected: $name $version"
    kept="$cache/programs/$name-$version-$architecture-$({ cat "go/$1"/go.*; echo "$*"; } | short_sum 12)"
    if [ ! -s "$kept" ]; then
        if [ "$official" != yes ] || ! { "$release" "$name" "$version" || pinned_build "$name" "$version"; }; then
            compile "$name" "$version" "$@"
        fi
        chmod 755 "$work/$name"
        mv "$work/$name" "$kept"
    fi
    mkdir -p "$files/${file%/*}"
    cp "$kept" "$files/$file"
}

hashicorp() { # NAME VERSION
    local folder=$hashicorp_url/$1/$2 archive="$1_$2_linux_$architecture.zip" sums=$1_$2_SHA256SUMS
    get "$folder/$sums" || return 1
    require_signature "$folder" "$sums"
    get "$folder/$archive" || return 1
    require_checksum "$folder/$archive" "$work/$sums" "$archive"
    if command -v unzip >/dev/null; then
        unzip -qo "$work/$archive" "$1" -d "$work"
    else
        docker run --rm --interactive --network none --entrypoint perl "$unpacker" -MIO::Uncompress::Unzip=:all \
            -e 'unzip("-", "-", Name => shift) or die "$UnzipError\n"' "$1" <"$work/$archive" >"$work/$1"
    fi || { refusal="$archive cannot be unpacked" && say "$refusal" && return 1; }
}
toxiproxy_release() { # NAME VERSION
    local binary=$1-linux-$architecture
    pinned_download "$toxiproxy_url" "v$2/$binary" publishers/toxiproxy.sha256 && mv "$work/$binary" "$work/$1"
}
cni_release() { # NAME VERSION
    local archive=cni-plugins-linux-$architecture-v$2.tgz
    if [ ! -d "$work/cni" ]; then
        pinned_download "$cni_url" "v$2/$archive" publishers/cni.sha256 || return 1
        mkdir "$work/cni" && tar -xzf "$work/$archive" -C "$work/cni" || return 1
    fi
    cp "$work/cni/$1" "$work/$1"
}
# Fabio signs its lists, too. But its build of 1.6.3 does not say with which key, and an earlier release was signed with an
# unpublished one (Fabio's issue 608). Require the signature only after seeing that it is valid.
fabio_release() { # NAME VERSION
    local binary=$1-$2-linux_$architecture
    download "$fabio_url/v$2" "$binary" "$1-$2.sha256" && mv "$work/$binary" "$work/$1"
}

# pinned_build NAME VERSION: takes conda-forge's build of this very version, if its checksum is known.
pinned_build() {
    local sums=publishers/conda-forge.sha256 pinned
    pinned=$(awk -v wanted="$architecture/$1=$2=" 'index($2, wanted) == 1 { print $2 }' $sums)
    [ -n "$pinned" ] && from_conda_forge "$1" "${pinned#*/}" || return 1
    require_checksum "conda-forge/$1" $sums "$pinned"
}

# from_conda_forge NAME PACKAGE: takes a program from a package, such as nomad=1.6.3. Micromamba knows the user's mirrors.
from_conda_forge() {
    local subdir=${architecture/amd64/64}
    command -v micromamba >/dev/null || return 1
    say "taking it from conda-forge"
    MAMBA_REGISTER_ENVS=false with_progress "downloading $1" 0 micromamba create --yes --quiet --prefix "$work/conda-$1" --no-deps \
        --override-channels --channel conda-forge --platform "linux-${subdir/arm64/aarch64}" "$2" && cp "$work/conda-$1/bin/$1" "$work/$1"
}

# pinned_download SITE FILE SUMS: downloads FILE, and exits unless it has the checksum in our own list SUMS.
pinned_download() {
    grep -q " $2\$" "$3" || { refusal="images/$3 has no checksum of $2" && say "$refusal" && return 1; }
    get "$1/$2" || return 1
    require_checksum "$1/$2" "$3" "$2"
}

# download FOLDER FILE SUMS: downloads FILE from a publisher's site. Exits if its checksum differs from the one in the list
# SUMS on the same site.
download() {
    get "$1/$3" && get "$1/$2" || return 1
    require_checksum "$1/$2" "$work/$3" "$2"
}

other_source="choose another mirror, or build from source where there is a recipe: NONET_OFFICIAL=no"

# require_checksum URL SUMS NAME: exits unless the download from URL has the checksum that the file SUMS lists for NAME.
require_checksum() {
    local expected_sum actual_sum
    expected_sum=$(awk -v file="$3" '$2 == file || $2 == "*" file { print $1 }' "$2")
    actual_sum=$(short_sum 64 <"$work/${1##*/}")
    [ "$expected_sum" = "$actual_sum" ] \
        || missing "$(shown "$1") has the checksum $actual_sum; ${2##*/} says '$expected_sum'" "try again; if it stays so, $other_source"
}

# require_signature FOLDER SUMS: exits unless HashiCorp has signed the downloaded list SUMS. Every Debian has sqv, for apt.
require_signature() {
    local list said status=0
    list=$(shown "$1/$2")
    get "$1/$2.sig" || missing "$list has no signature: $refusal" "try again; a mirror must have HashiCorp's file $2.sig, too"
    await_background # for the unpacker
    cp publishers/hashicorp.asc "$work/"
    # shellcheck disable=SC2016 # the container's shell sets $1
    said=$(tar -cf - -C "$work" hashicorp.asc "$2" "$2.sig" | docker run --rm --interactive --network none --entrypoint sh "$unpacker" \
        -c 'cd /tmp && tar -xof - || exit 2; sqv --keyring hashicorp.asc --signature-file "$1.sig" "$1"' sh "$2" 2>&1) || status=$?
    said=$(printf %s "$said" | tr -s '\n ' ' ')
    case $status in
        0) ;;
        1) missing "$list is not signed with HashiCorp's key: $said" \
            "if HashiCorp has changed or renewed its key, update Nonet. Otherwise do not trust this site: $other_source" ;;
        *) missing "the signature of $list cannot be checked in a container of $unpacker: $said" "try again; nonet doctor checks Docker" ;;
    esac
}

# shown URL: prints an address without its user and password.
shown() {
    local login='^([a-z]+://)?[^/]*@(.*)$'
    if [[ $1 =~ $login ]]; then echo "${BASH_REMATCH[1]}${BASH_REMATCH[2]}"; else echo "$1"; fi
}

# get URL: downloads a file. If that fails, sets "refusal" to the reason. A site that does not answer is not asked again,
# because each attempt may take seconds.
silent_sites=
get() {
    local site status patience
    site=$(echo "$1" | cut -d/ -f3)
    case "$silent_sites " in *" $site "*) return 1 ;; esac
    need curl "it downloads the programs" curl curl curl
    # A download may take long, but is stopped after 30 s without data.
    # The address goes through standard input, since it may contain a password, and other users can see arguments.
    for patience in 5 20; do
        status=0
        refusal=$(curl -fsSL --connect-timeout $patience --speed-limit 1 --speed-time 30 -o "$work/${1##*/}" --config - 2>&1 <<<"url = \"$1\"") \
            || status=$?
        # 28 is a time-out, which a single lost packet can cause.
        [ $status = 28 ] || break
    done
    [ $status != 0 ] || return 0
    refusal="$(shown "$1") cannot be downloaded: ${refusal#curl: }"
    say "$refusal"
    # curl exits with 22 if the site answers, but does not have the file.
    [ $status = 22 ] || silent_sites="$silent_sites $site"
    return 1
}

compile() { # NAME VERSION MODULE PACKAGE CGO FLAGS…
    local name=$1 version=$2 module=$3 package=$4 cgo=$5 compiled steps
    shift 5
    need_go "$name $version"
    [ "$cgo" = 0 ] || need_c_compiler
    say "building it from source"
    # The programs are stripped, so they are built without debugging data, which saves a tenth of the time.
    local flags=(-buildvcs=false -trimpath -gcflags=all=-dwarf=false "$@")
    {
        with_progress "downloading the source of $name" 0 list_stale_packages \
            && steps=$(awk 'END { print NR }' "$work/stale") \
            && with_progress "compiling $name" "$steps" go_in_module build -v "${flags[@]}" -o "$work/$name" "$package"
    } || missing "$name $version cannot be built" \
        "see Go's messages above. If it cannot download a module, set GOPROXY to a proxy that has it; or set NONET_HASHICORP_URL, NONET_TOXIPROXY_URL, NONET_FABIO_URL and NONET_CNI_URL to mirrors of the releases"
    compiled=$(go version -m "$work/$name" | awk '$1 == "mod" { print $3 }')
    [ "$compiled" = "v$version" ] \
        || missing "versions.env says $name $version, go/$module/go.mod builds $compiled" "make both say the same"
}

# Go downloads as many modules at once as GOMAXPROCS says.
list_stale_packages() { GOMAXPROCS=16 go_in_module list -deps -f '{{if .Stale}}{{.ImportPath}}{{end}}' "${flags[@]}" "$package" >"$work/stale"; }

# The Go checksum database has no entry for fabio's module; our own go.sum pins it instead. The compiler collects its garbage less
# often than it would, up to a limit.
go_in_module() (
    cd "go/$module" || exit
    GOFLAGS=-mod=readonly GONOSUMDB=github.com/fabiolb/fabio GOOS=linux GOARCH=$architecture CGO_ENABLED=$cgo \
        GOGC=${GOGC:-600} GOMEMLIMIT=${GOMEMLIMIT:-2GiB} go "$@"
)

need_go() { # WHAT: the program to build
    local why="$1 has to be built from source" remedy found
    [ -z "${refusal:-}" ] || why="$why, since $refusal"
    if on_macos; then
        remedy="brew install go"
    elif command -v dnf >/dev/null; then
        remedy="$(sudo_words)dnf install golang"
    else
        remedy="$(sudo_words)apt-get install golang-go, from Debian 13 or Ubuntu 25.04 on; before, take it from https://go.dev/dl"
    fi
    command -v go >/dev/null || missing "Go is not installed. $why" "install Go 1.23 or newer: $remedy"
    # Run Go in the module that needs the newest version. From 1.21 on, Go downloads the version that a module needs, if it can.
    found=$(cd go/toxiproxy && go list -m 2>&1) \
        || missing "this Go is too old: ${found##*$'\n'}. $why" "install Go 1.23 or newer: $remedy"
}

# need_c_compiler: finds a C compiler for the Docker engine's platform. Sets CC unless Go's default compiler is the right one.
need_c_compiler() {
    local why="Nomad has to be built from source, with a C compiler for linux/$architecture" machine debian
    [ -z "${CC:-}" ] || return 0
    if [ "$(go env GOHOSTOS)/$(go env GOHOSTARCH)" = "linux/$architecture" ]; then
        need gcc "$why" "gcc libc6-dev" "gcc glibc-static" ""
        return
    fi
    case $architecture in
        arm64) machine=aarch64 debian="gcc-aarch64-linux-gnu libc6-dev-arm64-cross" ;;
        amd64) machine=x86_64 debian="gcc-x86-64-linux-gnu libc6-dev-amd64-cross" ;;
        *) missing "$why" "set CC to it" ;;
    esac
    if command -v zig >/dev/null; then
        export CC="zig cc -target $machine-linux-musl"
    else
        need "$machine-linux-gnu-gcc" "$why" "$debian" zig zig
        export CC="$machine-linux-gnu-gcc"
    fi
}
