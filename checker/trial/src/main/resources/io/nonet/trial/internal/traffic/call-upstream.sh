# ALLOCATION TASK ADDRESS PORT tcp|http|https HOST: calls a port of Envoy from the network of a task. Fails if the connection is
# refused or closed. For HTTP it prints the beginning of the answer.
# shellcheck shell=bash
environment=$(grep -lszxF "NOMAD_ALLOC_ID=$1" /proc/[0-9]*/environ | xargs -r grep -lszxF "NOMAD_TASK_NAME=$2" | head -n 1)
inside=(nsenter "--net=${environment%environ}ns/net")
if [ "$5" = tcp ]; then
    # A service may wait for its client's first word. Then read ends by its time-out, with a code above 128.
    "${inside[@]}" bash -c 'exec <"/dev/tcp/$0/$1" && { read -r -d "" -n 1 -t 1 || [ $? -gt 128 ]; }' "$3" "$4"
else
    "${inside[@]}" curl -sik --max-time 5 --header "Host: $6" "$5://$3:$4/" | head -c 16384 | grep -a .
fi
