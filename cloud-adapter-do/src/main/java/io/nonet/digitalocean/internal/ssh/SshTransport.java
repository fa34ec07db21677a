package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.stream.internal.Transport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientSession;

/** Carries Nonet's commands and tunnels to a droplet over SSH. They outlive a session, which a router on the way may end at any time. */
record SshTransport(SshAccess access, SshAddress address) implements Transport {
    @Override
    public Session open(List<String> arguments, Duration limit) throws IOException {
        List<String> command = new ArrayList<>(COMMAND);
        command.addAll(arguments);
        ClientSession ssh = access.connect(address, limit);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        // The channel's stream has no time limit of its own.
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        var _ = answered.orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(late -> ssh.close(true).isClosed());
        try {
            ChannelExec channel = ssh.createExecChannel(SshLink.shellLine(command));
            channel.setErr(errors);
            channel.open().verify(limit);
            return Session.begin(channel.getInvertedOut(), channel.getInvertedIn(), () -> ssh.close(true));
        } catch (IOException | IllegalStateException e) {
            ssh.close(true);
            throw answered.isCompletedExceptionally()
                    ? new SocketTimeoutException("no answer within " + limit.toMillis() + " ms")
                    : new IOException(
                            ("the SSH session with " + address + " ended at once. " + errors.toString(UTF_8)).strip(),
                            e);
        } finally {
            answered.complete(true);
        }
    }

    @Override
    public boolean resumes() {
        return true;
    }

    @Override
    public String toString() {
        return address.toString();
    }
}
