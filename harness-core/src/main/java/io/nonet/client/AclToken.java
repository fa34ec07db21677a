package io.nonet.client;

/**
 * An ACL token of Consul or Nomad.
 *
 * @param accessorId names the token, and is no secret
 * @param secretId for {@code withToken} of a client
 */
public record AclToken(String accessorId, String secretId) {
    /** Leaves out the secret. */
    @Override
    public String toString() {
        return "AclToken[accessorId=" + accessorId + "]";
    }
}
