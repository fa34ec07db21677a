# shellcheck shell=bash
# Functions for images/build: they get the Debian on which all images are built, and add packages to it.
#
# shellcheck disable=SC2154 # images/build sets the variables that are not set here.

# Debian's slim image, pulled or made here.
debian=nonet/base:$DEBIAN_SUITE

# get_debian: pulls Debian, or makes it if no registry answers.
get_debian() {
    # Replace an image without files: Docker creates one if it imports an empty stream.
    if [ "$(docker image inspect --format '{{.Size}}' "$debian" 2>/dev/null || echo 0)" -gt 0 ]; then return; fi
    local refusal
    say "pulling $DEBIAN_IMAGE"
    if refusal=$(within 300 docker pull --quiet "$DEBIAN_IMAGE" 2>&1) || docker image inspect "$DEBIAN_IMAGE" >/dev/null 2>&1; then
        docker tag "$DEBIAN_IMAGE" "$debian"
        return
    fi
    refusal=${refusal:-no answer within 300 s}
    refusal="$DEBIAN_IMAGE cannot be pulled: ${refusal##*$'\n'}"
    say "$refusal"
    command -v apt-get >/dev/null || missing "$refusal" "try again when the registry answers, or: docker load -i FILE, with that image in it"
    need mmdebstrap "it makes Debian, since $DEBIAN_IMAGE cannot be pulled" "mmdebstrap uidmap debian-archive-keyring" "" ""
    [ "$(id -u)" = 0 ] || need newuidmap "without root mmdebstrap needs it" uidmap "" ""
    make_debian
}

# make_debian: makes an image with the packages of the official one, and no others. One more would hide that a recipe lacks it.
make_debian() {
    local merged=()
    # Without usr-is-merged, Debian 12 gets usrmerge, and with it all of Perl.
    [ "$DEBIAN_SUITE" != bookworm ] || merged=(--include=usr-is-merged --hook-dir=/usr/share/mmdebstrap/hooks/merged-usr)
    say "making Debian $DEBIAN_SUITE from its packages, which takes a minute"
    # Without --quiet, which would hide the reason of a failure.
    # shellcheck disable=SC2016 # mmdebstrap sets $1
    with_progress "making Debian" 0 on_standard_streams mmdebstrap --architectures="$architecture" --variant=minbase "${merged[@]}" \
        --aptopt='Acquire::Retries "5"' \
        --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/man/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
        "$DEBIAN_SUITE" "$work/debian.tar" || missing "mmdebstrap cannot make Debian" "see its words above. On Ubuntu it needs the package debian-archive-keyring"
    # As in the official image, packages start no services. mmdebstrap would delete this file if a hook wrote it.
    mkdir -p "$work/usr/sbin"
    printf '#!/bin/sh\nexit 101\n' >"$work/usr/sbin/policy-rc.d"
    tar --append --file "$work/debian.tar" --directory "$work" --owner 0 --group 0 --mode 755 ./usr/sbin/policy-rc.d
    docker import "$work/debian.tar" "$debian" >/dev/null
    rm "$work/debian.tar"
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

# add_packages NAME PACKAGES FROM: builds nonet/base:NAME, which is the image FROM with these packages, unless it is up to date.
add_packages() {
    local wanted
    wanted=$(echo "$base_content $2" | short_sum 16)
    if has "$wanted" "nonet/base:$1"; then return; fi
    [ "$3" != "$debian" ] || get_debian
    say "installing Debian's packages for nonet/$1, about a minute"
    docker_build packages "$wanted" "nonet/base:$1" --build-arg BASE="$3" --build-arg PACKAGES="$2"
}

machine_base() { add_packages machine "$packages" "$debian"; }
