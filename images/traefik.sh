# shellcheck shell=bash
# A function for images/build: it builds nonet/traefik, the machine image with Traefik's release on top.
#
# shellcheck disable=SC2154 # images/build sets the variables that are not set here.

add_traefik() {
    local kept=$cache/programs/traefik-$TRAEFIK_VERSION-$architecture release=traefik_v$TRAEFIK_VERSION
    local site=${NONET_TRAEFIK_URL:-https://github.com/traefik/traefik/releases/download}
    say "adding Traefik $TRAEFIK_VERSION"
    if [ ! -s "$kept" ]; then
        if download "$site/v$TRAEFIK_VERSION" "${release}_linux_$architecture.tar.gz" "${release}_checksums.txt"; then
            tar -xzf "$work/${release}_linux_$architecture.tar.gz" -C "$work" traefik
        elif ! from_conda_forge traefik "traefik=$TRAEFIK_VERSION"; then
            missing "$refusal" "try again, or name a mirror with NONET_TRAEFIK_URL"
        fi
        mv "$work/traefik" "$kept"
    fi
    mkdir "$work/edge"
    cp "$kept" "$work/edge/traefik"
    printf 'FROM %s\nCOPY traefik /usr/bin/\nRUN traefik version\n' "$image" >"$work/edge/Dockerfile"
    docker_build "$work/edge" "$content" nonet/traefik:latest
}
