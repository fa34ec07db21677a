package io.nonet.jobs.internal.running;

import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.observe.Timeline;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** Clients that each wait for their answer, pause, and ask again. Each has its own thread. */
public final class LoopingSender extends Sender {
    private final RepeatedWork sending;

    /** Starts the clients, which pause between an answer and their next request. */
    public LoopingSender(String service, List<Client> clients, Duration pause, Timeline timeline) {
        super(service, timeline);
        this.sending = RepeatedWork.start(
                pause,
                IntStream.range(0, clients.size())
                        .<Runnable>mapToObj(i -> () -> ask("client " + i, clients.get(i)))
                        .toList());
    }

    private void ask(String name, Client client) {
        if (client.takesTurn()) {
            send(begin(name), client);
        }
    }

    /** Returns once no request is under way. */
    @Override
    public void close() {
        sending.close();
    }
}
