package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.topology.internal.Resources;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientSession;

/**
 * One SSH session to a droplet, which carries the {@link Frame} messages of Nonet's commands and tunnels.
 *
 * @param confirmed how many frames the machine had received before it; negative if {@code streams.pl} is gone, as after a reboot
 */
record FrameSession(ClientSession ssh, DataInputStream in, DataOutputStream out, int confirmed) {
    private static final String SCRIPT = Resources.text(FrameSession.class, "streams.pl");

    /**
     * Connects, and runs {@code streams.pl} with these arguments.
     *
     * @param limit for each step
     */
    static FrameSession open(SshAccess access, SshAddress address, Duration limit, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>(List.of("perl", "-e", SCRIPT));
        command.addAll(List.of(arguments));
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
            DataInputStream in = new DataInputStream(new BufferedInputStream(channel.getInvertedOut()));
            return new FrameSession(ssh, in, new DataOutputStream(channel.getInvertedIn()), in.readInt());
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

    void close() {
        ssh.close(true);
    }
}
