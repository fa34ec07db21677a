package io.nonet.docker.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.StreamType;
import io.nonet.cluster.ExecResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ContainerOutputTest {
    @Test
    void canWaitAgainForALateCommand() throws Exception {
        try (ContainerOutput running = new ContainerOutput()) {
            assertThat(running.endsWithin(Duration.ofMillis(1))).isFalse();

            running.onNext(new Frame(StreamType.STDOUT, "text".getBytes(UTF_8)));
            running.onComplete();

            assertThat(running.endsWithin(Duration.ofMillis(1))).isTrue();
            assertThat(running.result(0L)).isEqualTo(new ExecResult(0, "text", ""));
        }
    }

    @Test
    void keepsEarlierFramesWhenTheirBytesAreReused() throws Exception {
        try (ContainerOutput running = new ContainerOutput()) {
            byte[] reused = "one,".getBytes(UTF_8);
            running.onNext(new Frame(StreamType.STDOUT, reused));
            System.arraycopy("two.".getBytes(UTF_8), 0, reused, 0, reused.length);
            running.onNext(new Frame(StreamType.STDOUT, reused));
            running.onComplete();

            assertThat(running.result(0L).stdout()).isEqualTo("one,two.");
        }
    }
}
