package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import nonet.internal.com.github.dockerjava.api.DockerClient;
import nonet.internal.com.github.dockerjava.api.async.ResultCallback;
import nonet.internal.com.github.dockerjava.api.exception.DockerException;
import nonet.internal.com.github.dockerjava.api.model.Frame;

/** The output of a container's main command. */
class ContainerOutput extends ResultCallback.Adapter<Frame> {
    private static final int LOG_LINES = 200;

    private final Queue<Frame> frames = new ConcurrentLinkedQueue<>();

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

    /** The output to stdout and stderr so far, without white space at both ends. */
    String text() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        frames.forEach(frame -> bytes.writeBytes(frame.getPayload()));
        return bytes.toString(UTF_8).strip();
    }
}
