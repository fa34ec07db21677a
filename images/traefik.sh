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
        elif command -v micromamba >/dev/null && ! on_macos && say "taking it from conda-forge" \
            && quietly micromamba create --yes --prefix "$work/conda" --override-channels --channel conda-forge "traefik=$TRAEFIK_VERSION"; then
            cp "$work/conda/bin/traefik" "$work/traefik"
        else
            missing "$refusal" "try again, or name a mirror with NONET_TRAEFIK_URL"
        fi
        mv "$work/traefik" "$kept"
    fi
    mkdir "$work/edge"
    cp "$kept" "$work/edge/traefik"
    printf 'FROM %s\nCOPY traefik /usr/bin/\nRUN traefik version\n' "$image" >"$work/edge/Dockerfile"
    docker_build "$work/edge" "$content" nonet/traefik:latest
}
