# shellcheck shell=bash
# Functions for images/build: they build an image with other versions of Consul and Nomad, as a layer on the usual machine
# image.
#
# shellcheck disable=SC2154 # images/build sets the variables that are not set here.

# choose: sets "chosen" to the name of the image that --consul, --nomad and --binaries ask for.
choose() {
    local consul nomad
    [ -z "$binaries" ] || [ -f "$binaries/consul" ] || [ -f "$binaries/nomad" ] \
        || missing "--binaries: there is neither a file $binaries/consul nor $binaries/nomad" "name the folder that holds one of them, or both"
    consul=$(choose_version consul "$consul_version" "$CONSUL_VERSION")
    nomad=$(choose_version nomad "$nomad_version" "$NOMAD_VERSION")
    # shellcheck disable=SC2034 # images/build reads it
    chosen=$(machine "$consul" "$nomad")
}

# choose_version NAME WANTED USUAL: prints the version for the image's name.
choose_version() {
    if [ -n "$binaries" ] && [ -f "$binaries/$1" ]; then own_version "$1" "$binaries/$1" "$2"; else echo "${2:-$3}"; fi
}

# own_version NAME FILE WANTED: prints the version of a user's program. It ends with the program's checksum, so that a changed
# program gets a new image. Prints "unknown" if ask_version has not run that program yet.
own_version() {
    local file=$2 sum said
    sum=$(short_sum 12 <"$file")
    if ! said=$(cat "$cache/programs/$1-$sum.version" 2>/dev/null); then
        echo unknown
        return
    fi
    [ -z "$3" ] || [ "$3" = "$said" ] \
        || missing "--$1 says $3, but $file says that it is $said" "leave out --$1, or name the folder of the other program"
    case $said in
        *-*) echo "$said.own.$sum" ;;
        *) echo "$said-own.$sum" ;;
    esac
}

# ask_versions: asks the programs from --binaries for their versions, and then sets "chosen" again.
ask_versions() {
    local name
    for name in consul nomad; do
        [ ! -f "$binaries/$name" ] || ask_version "$name" "$binaries/$name"
    done
    choose
}

# add_versions IMAGE: builds the image with the versions in its name, unless it exists. It contains the usual versions, too.
add_versions() {
    local consul nomad
    if has "$content" "$1"; then return; fi
    consul=${1#*:consul-} nomad=${1##*-nomad-}
    consul=${consul%-nomad-*}
    files=$work/other-versions ready=0 expected=0
    rm -rf "$files"
    [ "$consul" = "$CONSUL_VERSION" ] || expected=$((expected + 1))
    [ "$nomad" = "$NOMAD_VERSION" ] || expected=$((expected + 1))
    say "adding Consul $consul and Nomad $nomad to the machine image: seconds, or some minutes to build them from source"
    [ "$consul" = "$CONSUL_VERSION" ] || add_agent consul "$consul" "${binaries:+$binaries/consul}"
    [ "$nomad" = "$NOMAD_VERSION" ] || add_agent nomad "$nomad" "${binaries:+$binaries/nomad}"
    printf 'FROM %s\nCOPY opt /opt\nRUN check-image\n' "$image" >"$files/Dockerfile"
    docker_build "$files" "$content" "$1"
}

add_agent() { # NAME VERSION OWN-PROGRAM
    local file="$files/opt/$1/$2/$1" recipe
    case $2 in
        *own.*)
            [ -n "$3" ] || missing "the image with your own $1 $2 is gone, or older than the rest" "name the program's folder again: --binaries DIR"
            mkdir -p "${file%/*}"
            cp "$3" "$file"
            chmod 755 "$file"
            return
            ;;
    esac
    recipe=$(recipe "$1" "$2")
    if [ -n "$recipe" ]; then
        "$1" "$2" "$recipe"
    else
        release "$1" "$2"
        mkdir -p "${file%/*}"
        cp "$cache/programs/$1-$2-$architecture" "$file"
    fi
}

# recipe NAME VERSION: prints the module in go/ that builds this version, if there is one.
recipe() {
    local module
    module=$(grep -lx "require github.com/hashicorp/$1 v$2" go/*/go.mod) || return 0
    module=${module%/go.mod}
    echo "${module#go/}"
}

# ask_version NAME FILE: runs a program in a container of the machine image to get its version, and saves that in the cache.
ask_version() {
    local known said version
    known="$cache/programs/$1-$(short_sum 12 <"$2").version"
    [ ! -s "$known" ] || return 0
    said=$(docker run --rm --interactive --network none --entrypoint /bin/sh "$image" \
        -c 'cat >/tmp/program && chmod +x /tmp/program && /tmp/program version' 2>&1 <"$2") \
        || missing "$2 does not run on $platform: ${said##*$'\n'}" "take the program for $platform"
    version=$(awk -v name="$1" '{ sub(/^OpenBao /, "Vault ") } tolower($1) == name && $2 ~ /^v[0-9]/ && !found { print substr($2, 2); found = 1 }' <<<"$said")
    [ -n "$version" ] || missing "$2 does not say that it is $1: ${said%%$'\n'*}" "name the folder that holds the program $1"
    require_version "$1" "$version"
    echo "$version" >"$work/version"
    mv "$work/version" "$known"
}

# require_version NAME VERSION: exits if this version cannot be used. Docker's tags must not contain a plus sign, and Enterprise
# releases need a licence.
require_version() {
    local form='^[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.-]+)?$'
    case $2 in
        *+ent*) missing "$1 $2 is an Enterprise release, which starts with a licence only" "choose the same version without +ent" ;;
    esac
    [[ $2 =~ $form ]] || usage "--$1: expected a version such as 1.14.3, found $2"
}

# release NAME VERSION: downloads a program into the cache. Used for versions that cannot be built from source here.
release() {
    local kept="$cache/programs/$1-$2-$architecture" problem
    ready=$((ready + 1))
    say "program $ready of $expected: $1 $2"
    [ ! -s "$kept" ] || return 0
    [ "$official" = yes ] || missing "$1 $2 cannot be built from source here, and NONET_OFFICIAL=no forbids its release" \
        "unset NONET_OFFICIAL, or build it yourself and name its folder: --binaries DIR"
    if ! hashicorp "$1" "$2"; then
        problem=$refusal
        require_release "$1" "$2"
        missing "$problem" "try again, name a mirror with NONET_HASHICORP_URL, or name a folder with the program: --binaries DIR"
    fi
    chmod 755 "$work/$1"
    mv "$work/$1" "$kept"
}

# require_release NAME VERSION: if the site's index does not list this version, prints the nearest ones and exits.
require_release() {
    local versions
    get "$hashicorp_url/$1/index.json" || return 0
    # shellcheck disable=SC2020 # each of the two characters ends a line
    versions=$(tr ',{' '\n\n' <"$work/index.json" | awk -F '"' '$2 == "version" { print $4 }' | sort -u)
    case $'\n'$versions$'\n' in *$'\n'"$2"$'\n'*) return 0 ;; esac
    missing "there is no release $1 $2" "choose one that there is, such as $(nearest "$2" <<<"$versions")"
}

# nearest VERSION: prints the three versions from standard input that are nearest to VERSION, without pre-releases.
nearest() {
    awk -F . -v wanted="$1" '
        function place(major, minor, patch) { return (major * 100000 + minor) * 100000 + patch }
        BEGIN { split(wanted, part, /[.-]/); here = place(part[1], part[2], part[3]) }
        /^[0-9]+\.[0-9]+\.[0-9]+$/ { away = place($1, $2, $3) - here; print (away < 0 ? -away : away), $0 }
    ' | sort -n | awk 'NR <= 3 { printf "%s%s", (NR > 1 ? ", " : ""), $2 }'
}
