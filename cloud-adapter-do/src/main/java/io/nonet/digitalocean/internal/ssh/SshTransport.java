package io.nonet.digitalocean.internal.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nonet.digitalocean.internal.ssh.SshAccess.SshAddress;
import io.nonet.stream.internal.Transport;
import io.nonet.support.internal.ShellWord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientSession;

/** Carries Nonet's commands and tunnels to a droplet over SSH. They outlive a session, which a router on the way may end at any time. */
public record SshTransport(SshAccess access, SshAddress address) implements Transport {
    /** The shell command that sets the environment variables of the machine image, which a bare machine lacks. */
    public static final String ENVIRONMENT = "export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
            + " CONSUL_HTTP_ADDR=https://127.0.0.1:8501"
            + " CONSUL_CACERT=/etc/nonet/tls/ca.pem"
            + " CONSUL_CLIENT_CERT=/etc/nonet/tls/node.pem"
            + " CONSUL_CLIENT_KEY=/etc/nonet/tls/node-key.pem"
            + " NOMAD_ADDR=https://127.0.0.1:4646"
            + " NOMAD_CACERT=/etc/nonet/tls/ca.pem"
            + " NOMAD_CLIENT_CERT=/etc/nonet/tls/node.pem"
            + " NOMAD_CLIENT_KEY=/etc/nonet/tls/node-key.pem";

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
            ChannelExec channel = ssh.createExecChannel(shellLine(command));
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

    /** The line with which a shell runs a command in the machine's environment; all words are quoted. */
    static String shellLine(List<String> words) {
        return SshTransport.ENVIRONMENT + "; exec "
                + words.stream().map(ShellWord::quoted).collect(Collectors.joining(" "));
    }
}
