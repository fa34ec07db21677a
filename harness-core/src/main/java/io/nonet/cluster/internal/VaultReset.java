package io.nonet.cluster.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.vault.VaultClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Takes Vault back to the engines, auth methods and policies that it had at its start. These differ between versions, and Vault refuses to
 * delete them.
 *
 * @param vault with the operator's token, in whose cubbyhole their names are kept
 */
public record VaultReset(VaultClient vault) {
    private static final String AT_START = "cubbyhole/nonet/at-start";
    private static final String POLICIES = "sys/policies/acl";
    private static final String MOUNTS = "sys/mounts/";

    /** Notes what Vault has now as that which stays. */
    public void noteStart() {
        vault.write(
                AT_START,
                Map.of(
                        "engines", vault.mounts().keySet(),
                        "methods", vault.authMethods().keySet(),
                        "policies", vault.list(POLICIES)));
    }

    /** Removes all that came since, but for one policy. Without a note it keeps what any version up to Vault 2.0 starts with. */
    public void run(String keptPolicy) {
        for (String path : added(keptPolicy)) {
            if (path.startsWith(MOUNTS)) {
                // The database that issued a lease may be gone with its job.
                vault.write("sys/leases/revoke-force/" + path.substring(MOUNTS.length()), Map.of());
            }
            vault.delete(path);
        }
    }

    /** The paths that {@link #run} would delete. */
    public List<String> added(String keptPolicy) {
        Optional<JsonNode> start = vault.read(AT_START);
        List<String> paths = new ArrayList<>();
        added(vault.mounts().keySet(), start, "engines", "sys", "identity", "cubbyhole", "agent-registry")
                .forEach(path -> paths.add(MOUNTS + path));
        added(vault.authMethods().keySet(), start, "methods", "token").forEach(path -> paths.add("sys/auth/" + path));
        added(vault.list(POLICIES), start, "policies", "root", "default", "default-ceiling").stream()
                .filter(name -> !name.equals(keptPolicy))
                .forEach(name -> paths.add(POLICIES + "/" + name));
        return paths;
    }

    private static List<String> added(Collection<String> now, Optional<JsonNode> start, String kind, String... usual) {
        List<String> kept = start.map(
                        all -> valuesOf(all.path(kind)).map(JsonNode::asText).toList())
                .orElse(List.of(usual));
        return now.stream().filter(name -> !kept.contains(name)).toList();
    }
}
