package io.nonet.cluster;

import io.nonet.client.vault.VaultClient;
import io.nonet.client.vault.VaultClient.State;
import java.util.Optional;

/** The Vault server of a running cluster. Thread-safe. */
public interface Vault {
    /** The operator's root token. */
    String token();

    /** A client with that token. */
    VaultClient client();

    /** Empty if it does not answer. */
    Optional<State> state();

    boolean is(State state);

    /** Returns its state in a word, such as {@code sealed}; or {@code no answer}. */
    String status();

    /** Unseals it with the key on its node. Safe to repeat. */
    void unseal();
}
