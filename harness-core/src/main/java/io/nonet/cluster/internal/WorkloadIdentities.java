package io.nonet.cluster.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.nonet.client.internal.Json;
import io.nonet.client.vault.VaultClient;
import io.nonet.topology.internal.VaultAccess;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.RSAPublicKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Vault's auth method for the identities that Nomad signs for its tasks. */
public record WorkloadIdentities(VaultClient vault) {
    private static final String METHOD = "auth/" + VaultAccess.AUTH_METHOD;
    /** What precedes the 32 bytes of such a public key in DER: RFC 8410, section 10.1. */
    private static final String ED25519 = "302a300506032b6570032100";

    /**
     * Makes Vault accept these keys. It cannot fetch them itself, since Nomad asks for a client certificate.
     *
     * @param keys JSON Web Keys; those that Nomad made before 1.7 are of type OKP, the others of type RSA
     */
    public void trust(JsonNode keys) {
        if (!vault.authMethods().containsKey(VaultAccess.AUTH_METHOD)) {
            vault.write("sys/" + METHOD, Map.of("type", "jwt"));
        }
        vault.write(
                METHOD + "/config",
                Map.of(
                        "jwt_validation_pubkeys",
                        pems(keys),
                        "jwt_supported_algs",
                        List.of("RS256", "EdDSA"),
                        "default_role",
                        VaultAccess.USUAL_ROLE));
        addToRole(VaultAccess.USUAL_ROLE, List.of(VaultAccess.USUAL_ROLE), List.of());
    }

    /** Whether Vault accepts all of these keys. */
    public boolean trusts(JsonNode keys) {
        return vault.read(METHOD + "/config")
                .filter(config -> valuesOf(config.path("jwt_validation_pubkeys"))
                        .map(pem -> pem.asText().strip())
                        .collect(Collectors.toSet())
                        .containsAll(pems(keys)))
                .isPresent();
    }

    /** The name by which a policy's templates refer to the auth method. Each Vault draws its own. */
    public Optional<String> accessor() {
        return Optional.ofNullable(vault.authMethods().get(VaultAccess.AUTH_METHOD))
                .map(method -> method.path("accessor").asText());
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
        return Stream.concat(valuesOf(old).map(JsonNode::asText), more)
                .distinct()
                .toList();
    }

    private static List<String> pems(JsonNode keys) {
        return valuesOf(keys)
                .filter(key -> key.path("kty").asText().matches("RSA|OKP"))
                .map(key -> "-----BEGIN PUBLIC KEY-----\n"
                        + Base64.getMimeEncoder().encodeToString(encoded(key)) + "\n-----END PUBLIC KEY-----")
                .toList();
    }

    private static byte[] encoded(JsonNode key) {
        if (key.path("kty").asText().equals("OKP")) {
            return HexFormat.of().parseHex(ED25519 + HexFormat.of().formatHex(bytes(key, "x")));
        }
        try {
            return KeyFactory.getInstance("RSA")
                    .generatePublic(new RSAPublicKeySpec(
                            new BigInteger(1, bytes(key, "n")), new BigInteger(1, bytes(key, "e"))))
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("Expected an RSA key as Nomad's signing key " + key.path("kid"), e);
        }
    }

    private static byte[] bytes(JsonNode key, String field) {
        return Base64.getUrlDecoder().decode(key.path(field).asText());
    }
}
