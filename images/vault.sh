# shellcheck shell=bash
# Functions for images/build: they build nonet/vault:VERSION, an image with only Vault's program. A launch copies it to one node.
#
# shellcheck disable=SC2154 # images/build sets the variables that are not set here.

# choose_vault: sets "vault_image" to the name of the image that --vault asks for.
choose_vault() {
    local version=$vault
    case $vault in
        /*) version=$(own_version vault "$vault" "") ;;
        *) require_version vault "$vault" ;;
    esac
    vault_image=nonet/vault:$version
}

add_vault() {
    local own="" version
    case $vault in /*) own=$vault && ask_version vault "$own" && choose_vault ;; esac
    if has vault "$vault_image"; then return; fi
    # shellcheck disable=SC2034 # add_agent counts its progress with ready and expected
    version=${vault_image#*:} files=$work/vault-image ready=0 expected=1
    say "adding Vault $version: seconds, or up to ten minutes to build it from source"
    add_agent vault "$version" "$own"
    printf 'FROM scratch\nCOPY opt/vault/%s /opt/vault\nCMD ["/opt/vault/vault"]\n' "$version" >"$files/Dockerfile"
    docker_build "$files" vault "$vault_image"
}
