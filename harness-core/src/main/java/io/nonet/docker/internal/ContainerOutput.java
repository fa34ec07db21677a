package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import io.nonet.cluster.ExecResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The output of a command in a container. Unlike docker-java's own callback, it allows waiting again after a time-out. */
class ContainerOutput extends ResultCallback.Adapter<Frame> {
    private static final int LOG_LINES = 200;

    private final Queue<Frame> frames = new ConcurrentLinkedQueue<>();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** The last lines that a container's main command wrote to stdout and stderr, or why they are not available. */
    static String log(DockerClient docker, String container) {
        ContainerOutput log = new ContainerOutput();
        try {
            docker.logContainerCmd(container)
                    .withStdOut(true)
                    .withStdErr(true)
                    .withTail(LOG_LINES)
                    .exec(log)
                    .awaitCompletion(5, TimeUnit.SECONDS);
        } catch (DockerException e) {
            return "(no log: " + e.getMessage() + ")";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return log.text();
    }

    @Override
    public void onNext(Frame frame) {
        // docker-java reuses the byte array for the next frame.
        frames.add(new Frame(frame.getStreamType(), frame.getPayload().clone()));
    }

    /** Called when the output has ended, or the connection to the engine broke. */
    @Override
    public void close() throws IOException {
        super.close();
        ended.countDown();
    }

    boolean endsWithin(Duration limit) throws InterruptedException {
        return ended.await(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The output to stdout and stderr so far, without white space at both ends. */
    String text() {
        return text(frame -> true).strip();
    }

    /** The result of the command once it has ended. Throws the exception that broke the connection to the engine, if there was one. */
    ExecResult result(@Nullable Long exitCode) throws InterruptedException {
        awaitCompletion();
        return new ExecResult(
                exitCode == null ? -1 : exitCode.intValue(),
                text(frame -> frame.getStreamType() != StreamType.STDERR),
                text(frame -> frame.getStreamType() == StreamType.STDERR));
    }

    private String text(Predicate<Frame> filter) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        frames.stream().filter(filter).forEach(frame -> bytes.writeBytes(frame.getPayload()));
        return bytes.toString(UTF_8);
    }
}
