package io.nonet.cli.internal.use;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The environment variables that tell {@code consul}, {@code nomad}, {@code vault} and {@code bao} where to connect, and as whom.
 *
 * <p>The script {@code nonet} has the same names and the same address, for a {@code nonet env} that fails.
 */
final class ClientVariables {
    /**
     * Nothing can listen on port 0, and the programs use no proxy for a loopback address. Without any address they would use their default
     * port on this computer, which may be a tunnel to production.
     */
    static final String NOWHERE = "https://127.0.0.1:0";

    /** All of them. Others stay as the user has set them, such as {@code NOMAD_VAR_…} and {@code VAULT_FORMAT}. */
    static final List<String> NAMES = Stream.of(
                    names(
                            "CONSUL_",
                            "HTTP_ADDR ADDRESS NAMESPACE PARTITION TOKEN HTTP_TOKEN HTTP_TOKEN_FILE HTTP_AUTH"),
                    names("CONSUL_", "HTTP_SSL HTTP_SSL_VERIFY CACERT CAPATH CLIENT_CERT CLIENT_KEY TLS_SERVER_NAME"),
                    names("CONSUL_GRPC_", "ADDR TOKEN TOKEN_FILE TLS TLS_VERIFY CACERT CAPATH CLIENT_CERT CLIENT_KEY"),
                    names("NOMAD_", "ADDR NAMESPACE REGION TOKEN HTTP_AUTH"),
                    names("NOMAD_", "SKIP_VERIFY CACERT CAPATH CLIENT_CERT CLIENT_KEY TLS_SERVER_NAME"),
                    ofVault("VAULT_"),
                    ofVault("BAO_"))
            .flatMap(List::stream)
            .toList();

    private ClientVariables() {}

    /** The addresses with which the programs reach nothing. {@code bao} reads that of Vault, too. */
    static Map<String, String> nowhere() {
        Map<String, String> addresses = new LinkedHashMap<>();
        Stream.of("CONSUL_GRPC_ADDR", "CONSUL_HTTP_ADDR", "NOMAD_ADDR", "VAULT_ADDR")
                .forEach(name -> addresses.put(name, NOWHERE));
        return addresses;
    }

    private static List<String> ofVault(String prefix) {
        return names(
                prefix,
                "ADDR AGENT_ADDR PROXY_ADDR HTTP_PROXY SRV_LOOKUP NAMESPACE TOKEN HEADERS MFA"
                        + " SKIP_VERIFY CACERT CACERT_BYTES CAPATH CLIENT_CERT CLIENT_KEY TLS_SERVER_NAME");
    }

    private static List<String> names(String prefix, String endings) {
        return Stream.of(endings.split(" ")).map(prefix::concat).toList();
    }
}
