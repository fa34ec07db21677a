package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import io.nonet.cluster.ExecResult;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Runs any number of commands in a container over one connection, to its first process. The engine's own way starts several processes
 * for each command and each copy, which takes longer than Nomad needs for a job file. Thread-safe.
 */
public final class CommandChannel implements AutoCloseable {
    /**
     * The other end, in Perl. A request is a line with a number, the command's input and its words; an answer has that number, the exit code
     * and both outputs. Texts are hexadecimal. An empty line now and then keeps the connection open. It ends with its input, or 30
     * minutes after the last request.
     */
    static final String SERVER = """
            $| = 1;
            sub answer { open my $lock, '<', $^X or die $!; flock $lock, 2; print "@_\\n" }
            $SIG{CHLD} = 'IGNORE';
            $SIG{ALRM} = sub { exit if time - $^T > 1800; answer(); alarm 20 };
            alarm 20;
            while (my $line = <STDIN>) {
                $^T = time;
                next if fork // die $!;
                $SIG{CHLD} = 'DEFAULT';
                chomp $line;
                my ($number, @texts) = split / /, $line, -1;
                my ($input, @command) = map { pack 'H*', $_ } @texts;
                my ($in, $out, $err) = map { open my $file, '+>', undef or die $!; $file } 1 .. 3;
                print $in $input;
                seek $in, 0, 0;
                unless (fork // die $!) {
                    close STDIN; # with the requests that it has read ahead
                    open STDIN, '<&', $in;
                    open STDOUT, '>&', $out;
                    open STDERR, '>&', $err;
                    exec { $command[0] } @command or print STDERR "$command[0]: $!\\n";
                    exit 127;
                }
                wait;
                undef $/;
                answer($number, $? & 127 ? 128 + ($? & 127) : $? >> 8, map { seek $_, 0, 0; unpack 'H*', scalar <$_> } $out, $err);
                exit;
            }
            """;

    private static final HexFormat HEX = HexFormat.of();

    private final OutputStream requests;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<String, CompletableFuture<ExecResult>> open = new ConcurrentHashMap<>();
    private final StringBuilder line = new StringBuilder();
    private volatile boolean isClosed;

    /** @param requests leads to the server's input */
    CommandChannel(OutputStream requests) {
        this.requests = requests;
    }

    /**
     * Makes the server the first process of a container without a network. The container then also ends if this process is killed.
     *
     * @param host its other settings
     */
    public static void serve(CreateContainerCmd container, HostConfig host) {
        container
                .withEntrypoint("perl", "-e", SERVER)
                .withStdinOpen(true)
                .withStdInOnce(true)
                .withAttachStdin(true)
                .withHostConfig(host.withNetworkMode("none")
                        .withAutoRemove(true)
                        // Its output may have jobs, with their secrets.
                        .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE)));
    }

    /** Starts such a container, and connects to it. */
    public static CommandChannel open(DockerClient docker, String container) throws IOException {
        docker.startContainerCmd(container).exec();
        Pipe pipe = Pipe.open();
        CommandChannel channel = new CommandChannel(Channels.newOutputStream(pipe.sink()));
        docker.attachContainerCmd(container)
                .withStdIn(Channels.newInputStream(pipe.source()))
                .withStdOut(true)
                .withFollowStream(true)
                .exec(new ResultCallback.Adapter<Frame>() {
                    @Override
                    public void onNext(Frame frame) {
                        channel.receive(frame.getPayload());
                    }

                    @Override
                    public void close() throws IOException {
                        try (channel) {
                            super.close();
                        }
                    }
                });
        return channel;
    }

    /** Starts a command. Its result fails if the connection ends before. */
    public Future<ExecResult> start(List<String> command, byte[] input) throws IOException {
        String number = Long.toString(numbers.incrementAndGet());
        CompletableFuture<ExecResult> result = new CompletableFuture<>();
        open.put(number, result);
        if (isClosed) {
            throw ended();
        }
        String words = command.stream()
                .map(word -> " " + HEX.formatHex(word.getBytes(UTF_8)))
                .collect(Collectors.joining());
        byte[] request = (number + " " + HEX.formatHex(input) + words + "\n").getBytes(US_ASCII);
        synchronized (requests) {
            requests.write(request);
            requests.flush();
        }
        return result;
    }

    /** Takes the server's output in pieces of any size, from one thread. */
    void receive(byte[] piece) {
        for (byte one : piece) {
            if (one != '\n') {
                line.append((char) one);
            } else if (!line.isEmpty()) {
                String[] parts = line.toString().split(" ", -1);
                line.setLength(0);
                requireNonNull(open.remove(parts[0]), "a command")
                        .complete(new ExecResult(Integer.parseInt(parts[1]), text(parts[2]), text(parts[3])));
            }
        }
    }

    private static String text(String hexadecimal) {
        return new String(HEX.parseHex(hexadecimal), UTF_8);
    }

    private static IOException ended() {
        return new IOException("the connection to its container has ended");
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        open.values().forEach(result -> result.completeExceptionally(ended()));
        requests.close();
    }
}
