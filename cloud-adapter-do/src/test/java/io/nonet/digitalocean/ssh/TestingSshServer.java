package io.nonet.digitalocean.ssh;

import io.nonet.digitalocean.ssh.SshAccess.SshAddress;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.List;
import java.util.Set;
import org.apache.sshd.client.future.DefaultOpenFuture;
import org.apache.sshd.client.future.OpenFuture;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.PublickeyAuthenticator;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.channel.ChannelSessionFactory;
import org.apache.sshd.server.forward.AcceptAllForwardingFilter;
import org.apache.sshd.server.forward.DirectTcpipFactory;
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
        server.setForwardingFilter(AcceptAllForwardingFilter.INSTANCE);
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

    /** Refuses new commands in all existing sessions, but not in later ones. */
    void refuseCommandsInExistingSessions() {
        Set<Session> full = Set.copyOf(server.getActiveSessions());
        server.setChannelFactories(List.of(
                new ChannelSessionFactory() {
                    @Override
                    public Channel createChannel(Session session) throws IOException {
                        return full.contains(session) ? new RefusedChannel() : super.createChannel(session);
                    }
                },
                DirectTcpipFactory.INSTANCE));
    }

    /** Refuses a command as sshd does if a session already has MaxSessions of them. */
    private static final class RefusedChannel extends ChannelSession {
        @Override
        protected OpenFuture doInit(Buffer buffer) {
            OpenFuture refused = new DefaultOpenFuture(this, this);
            refused.setException(
                    new SshChannelOpenException(getChannelId(), SshConstants.SSH_OPEN_CONNECT_FAILED, "open failed"));
            return refused;
        }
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
