package io.nonet.digitalocean.internal.ssh;

import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.PublickeyAuthenticator;
import org.apache.sshd.server.shell.ProcessShellFactory;

/** An SSH server on the loopback address, which accepts one SSH key and runs all commands. */
final class TestingSshServer implements AutoCloseable {
    private SshServer server;
    private final OperatorKey key;
    private final int port;

    private TestingSshServer(SshServer server, OperatorKey key) {
        this.server = server;
        this.key = key;
        this.port = server.getPort();
    }

    static TestingSshServer start(OperatorKey key) throws IOException {
        return new TestingSshServer(listen(key, 0, hostKey()), key);
    }

    private static SshServer listen(OperatorKey key, int port, KeyPair hostKey) throws IOException {
        SshServer server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setPort(port);
        server.setKeyPairProvider(KeyPairProvider.wrap(hostKey));
        server.setPublickeyAuthenticator(
                (user, shown, session) -> KeyUtils.compareKeys(shown, key.pair().getPublic()));
        server.setCommandFactory(
                (channel, command) -> new ProcessShellFactory(command, "sh", "-c", command).createShell(channel));
        server.start();
        return server;
    }

    private static KeyPair hostKey() {
        try {
            return KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    SshAddress address() {
        return new SshAddress("127.0.0.1", port);
    }

    /** Never answers the next login. */
    void ignoreNextLogin() {
        PublickeyAuthenticator usual = server.getPublickeyAuthenticator();
        server.setPublickeyAuthenticator((user, shown, session) -> {
            server.setPublickeyAuthenticator(usual);
            session.getIoSession().suspendRead();
            return true;
        });
    }

    /** Closes all sessions, as if the network failed. */
    void closeSessions() {
        List.copyOf(server.getActiveSessions()).forEach(session -> session.close(true));
    }

    /** Restarts with another host key, as if another machine had the address now. */
    void changeHostKey() throws IOException {
        server.stop(true);
        server = listen(key, port, hostKey());
    }

    @Override
    public void close() throws IOException {
        server.stop(true);
    }
}
