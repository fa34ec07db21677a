package io.nonet.cli.internal.use;

import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import io.nonet.topology.Port;

/**
 * A script that stands in for a {@code consul} or {@code nomad} program that does not start on this computer. It runs the nodes' program
 * in a container that shares the network of the node to which the shell is connected, and sees the user's files.
 * It reaches the agent from inside the node, so faults of {@code host} do not hit it.
 */
final class NodeProgram {
    private static final String SCRIPT = """
            #!/bin/bash
            # Written by "nonet env": runs the program of the cluster's nodes, since the one for this computer does not start.
            image=%s program=%s variable=%s port=%d authority=%s
            address=${!variable:-}
            node=$(docker ps --quiet --filter label=nonet.node --filter "publish=${address##*:}" 2>/dev/null)
            options=(--network host)
            if [ -n "$node" ] && [[ $address = *//127.0.0.1:[1-9]* ]]; then
                options=(--network "container:$node")
                export "$variable=https://127.0.0.1:$port"
            fi
            while read -r folder; do
                [ ! -d "$folder" ] || [ "$folder" = / ] || options+=(--volume "$folder:$folder")
            done < <(printf '%%s\\n' "$HOME" "$PWD" "$(dirname "${!authority:-/}")" | sort -u)
            for name in "${!CONSUL_@}" "${!NOMAD_@}" HOME; do options+=(--env "$name"); done
            if [ -t 0 ] && [ -t 1 ]; then options+=(--tty); fi
            exec docker run --rm --interactive --init --userns host --security-opt label=disable --stop-signal TERM \\
                --user "$(id -u):$(id -g)" --workdir "$PWD" --entrypoint "$program" "${options[@]}" "$image" "$@"
            """;

    private NodeProgram() {}

    /**
     * The text of the script.
     *
     * @param image the id of a machine image
     * @param program the path of the agent's program in that image
     */
    static String script(Agent agent, String image, String program) {
        boolean consul = agent == Agent.CONSUL;
        return SCRIPT.formatted(
                ShellWord.quoted(image),
                ShellWord.quoted(program),
                consul ? "CONSUL_HTTP_ADDR" : "NOMAD_ADDR",
                (consul ? Port.CONSUL_HTTPS : Port.NOMAD_HTTPS).number(),
                consul ? "CONSUL_CACERT" : "NOMAD_CACERT");
    }
}
