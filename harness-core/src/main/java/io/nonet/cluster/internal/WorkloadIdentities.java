package io.nonet.cluster.internal;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.topology.internal.VaultAccess;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Vault's auth method for the identities that Nomad signs for its tasks. */
public record WorkloadIdentities(VaultClient vault) {
    private static final String METHOD = "auth/" + VaultAccess.AUTH_METHOD;

    /**
     * Makes Vault accept these keys. It cannot fetch them itself, since Nomad asks for a client certificate.
     *
     * @param keys JSON Web Keys; Nomad signs with those of type RSA
     */
    public void trust(JsonNode keys) {
        if (!vault.authMethods().containsKey(VaultAccess.AUTH_METHOD)) {
            vault.write("sys/" + METHOD, Map.of("type", "jwt"));
        }
        List<String> pems = keys.valueStream()
                .filter(key -> key.path("kty").asText().equals("RSA"))
                .map(WorkloadIdentities::pem)
                .toList();
        vault.write(
                METHOD + "/config",
                Map.of(
                        "jwt_validation_pubkeys",
                        pems,
                        "jwt_supported_algs",
                        List.of("RS256"),
                        "default_role",
                        VaultAccess.USUAL_ROLE));
        addToRole(VaultAccess.USUAL_ROLE, List.of(VaultAccess.USUAL_ROLE), List.of());
    }

    public boolean areTrusted() {
        return vault.read(METHOD + "/config").isPresent();
    }

    /** Gives a role more policies, and lets identities for more audiences take it. Creates it if it is missing. */
    public void addToRole(String role, List<String> policies, List<String> audiences) {
        String path = METHOD + "/role/" + role;
        JsonNode old = vault.read(path).orElseGet(Json::object);
        vault.write(
                path,
                Map.of(
                        "role_type",
                        "jwt",
                        "user_claim",
                        "nomad_job_id",
                        "claim_mappings",
                        Map.of(
                                "nomad_namespace",
                                "nomad_namespace",
                                "nomad_job_id",
                                "nomad_job_id",
                                "nomad_task",
                                "nomad_task"),
                        "bound_audiences",
                        union(
                                old.path("bound_audiences"),
                                Stream.concat(Stream.of(VaultAccess.AUDIENCE), audiences.stream())),
                        "token_policies",
                        union(old.path("token_policies"), policies.stream()),
                        "token_type",
                        "service",
                        "token_period",
                        "72h"));
    }

    private static List<String> union(JsonNode old, Stream<String> more) {
        return Stream.concat(old.valueStream().map(JsonNode::asText), more)
                .distinct()
                .toList();
    }

    private static String pem(JsonNode key) {
        try {
            byte[] encoded = KeyFactory.getInstance("RSA")
                    .generatePublic(new RSAPublicKeySpec(number(key, "n"), number(key, "e")))
                    .getEncoded();
            return "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(encoded)
                    + "\n-----END PUBLIC KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Expected an RSA key as Nomad's signing key " + key.path("kid"), e);
        }
    }

    private static BigInteger number(JsonNode key, String field) {
        return new BigInteger(1, Base64.getUrlDecoder().decode(key.path(field).asText()));
    }
}
