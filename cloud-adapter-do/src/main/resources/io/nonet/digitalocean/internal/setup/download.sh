# Downloads the programs and checks them against their publishers' signatures and checksums.
#
# $1 Consul's version, $2 Nomad's, $3 Toxiproxy's, each empty if it is not wanted, $4 the address of HashiCorp's releases, $5 of Toxiproxy's,
# $6 Vault's version or empty, $7 the checksums of Toxiproxy and the CNI plugins, $8 the version of these or empty, $9 their address.
# Standard input has HashiCorp's public key.
# shellcheck shell=sh
set -e
# On Debian 13, /tmp is in memory, and has only half of it.
folder=$(mktemp -d /var/tmp/nonet.XXXXXX)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cat >hashicorp.asc
# On a node that runs already, the packet filter lets out only what runs behind $FETCH.
[ ! -e /etc/nonet/machine.env ] || . /etc/nonet/machine.env
get() { ${FETCH:-} curl -fsSL --retry 3 --connect-timeout 10 --max-time 240 -o "$2" "$1" || { echo "$1 cannot be downloaded" | sed 's|//[^/]*@|//|' >&2; exit 1; }; }
check() {
    awk -v file="$1" '$2 == file || $2 == "*" file' "$2" >wanted
    [ -s wanted ] || { echo "$2 has no checksum of $1" >&2; exit 1; }
    sha256sum --check --status wanted || { echo "the checksum of $1 is wrong: expected $(cut -c1-64 wanted), found $(sha256sum <"$1" | cut -c1-64)" >&2; exit 1; }
}
machine=$(dpkg --print-architecture)
hashicorp() {
    get "$3/$1/$2/$1_$2_SHA256SUMS" "$1.sums"
    get "$3/$1/$2/$1_$2_SHA256SUMS.sig" "$1.sig"
    # Every Debian has sqv, for apt.
    said=$(sqv --keyring hashicorp.asc --signature-file "$1.sig" "$1.sums" 2>&1) || {
        echo "$3/$1/$2/$1_$2_SHA256SUMS is not signed with HashiCorp's key: $(printf %s "$said" | tr -s '\n ' ' ')" | sed 's|//[^/]*@|//|' >&2
        echo "If HashiCorp has changed or renewed its key, update Nonet. Otherwise do not trust this site: use --binaries upload." >&2
        exit 1
    }
    get "$3/$1/$2/$1_$2_linux_$machine.zip" "$1_$2_linux_$machine.zip"
    check "$1_$2_linux_$machine.zip" "$1.sums"
    perl -MIO::Uncompress::Unzip=:all -e 'unzip($ARGV[0] => $ARGV[1], Name => $ARGV[2], BinModeOut => 1) or die "$UnzipError\n"' \
        "$1_$2_linux_$machine.zip" "$1" "$1"
    # Under another name first, so that an interrupted copy is not taken for the program.
    install -D -m 755 "$1" "/opt/$1/$2/arriving.$$"
    sync "/opt/$1/$2/arriving.$$"
    mv "/opt/$1/$2/arriving.$$" "/opt/$1/$2/$1"
}
[ -z "$1" ] || hashicorp consul "$1" "$4"
[ -z "$2" ] || hashicorp nomad "$2" "$4"
if [ -n "${6:-}" ]; then
    hashicorp vault "$6" "$4"
    ln -sf "$6/vault" /opt/vault/vault
fi
if [ -n "$3" ]; then
    echo "$7" | sed -n "s|  v$3/|  |p" >toxiproxy.sha256
    get "$5/v$3/toxiproxy-server-linux-$machine" "toxiproxy-server-linux-$machine"
    check "toxiproxy-server-linux-$machine" toxiproxy.sha256
    install -m 755 "toxiproxy-server-linux-$machine" /usr/local/bin/toxiproxy-server
fi
if [ -n "${8:-}" ]; then
    archive=cni-plugins-linux-$machine-v$8.tgz
    echo "$7" | sed -n "s|  v$8/|  |p" >cni.sha256
    get "$9/v$8/$archive" "$archive"
    check "$archive" cni.sha256
    tar -xzf "$archive"
    install -D -m 755 -t /usr/lib/cni bridge firewall host-local loopback portmap
fi
