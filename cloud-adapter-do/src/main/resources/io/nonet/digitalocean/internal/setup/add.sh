# Installs one agent's program from a compressed tar archive on standard input.
#
# $1 the agent, $2 its version.
# shellcheck shell=sh
set -e
# Into another folder first, so that an interrupted copy is not taken for the program.
folder=$(mktemp -d /opt/arriving.XXXXXX)
trap 'rm -rf "$folder"' EXIT
program=opt/$1/$2/$1
tar --extract --gzip --directory="$folder" "$program"
sync "$folder/$program"
mkdir -p "/opt/$1/$2"
mv "$folder/$program" "/$program"
