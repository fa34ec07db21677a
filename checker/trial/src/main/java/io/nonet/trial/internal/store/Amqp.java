package io.nonet.trial.internal.store;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AuthenticationFailureException;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.ShutdownSignalException;
import com.rabbitmq.client.impl.ForgivingExceptionHandler;
import io.nonet.client.consul.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The {@link Protocol} of RabbitMQ and LavinMQ. Test records are persistent messages in a durable queue, and each is confirmed. */
final class Amqp implements Protocol {
    private static final String GUEST = "guest";
    private static final int PERSISTENT = 2;
    /** The messages that one consumer holds. Without a limit, a quorum queue would give it only 2,000. */
    private static final int PREFETCH = 10_000;
    /** So that the broker soon takes its messages back from a reader that was cut off. */
    private static final int HEARTBEAT_SECONDS = 10;
    /** Counts the starts and ends of queues' declarations, which take turns. So it is odd during one. */
    private static final AtomicLong DECLARATIONS = new AtomicLong();

    @Override
    public String name() {
        return "AMQP";
    }

    @Override
    public boolean isServedBy(RunningTask task) {
        return task.runs("lavinmq")
                || task.programs().stream()
                        .anyMatch(program -> program.isAnyOf("beam.smp", "beam")
                                && program.arguments().contains("rabbit"));
    }

    @Override
    public List<Login> logins(RunningTask task) {
        String main = task.variable("RABBITMQ_CONFIG_FILE").orElse("/etc/rabbitmq/rabbitmq");
        String more = task.variable("RABBITMQ_CONFIG_FILES").orElse("/etc/rabbitmq/conf.d");
        Map<String, String> file = new HashMap<>();
        Stream.of(main.endsWith(".conf") ? main : main + ".conf", more.replaceFirst("/\\*[^/]*$", "") + "/")
                .flatMap(path -> task.files(path).stream())
                .forEach(text -> file.putAll(TaskVariables.variables(text)));
        Login inFile = new Login(
                file.getOrDefault("default_user", GUEST),
                file.getOrDefault("default_pass", ""),
                file.getOrDefault("default_vhost", "/"));
        String host = task.setting("RABBITMQ_DEFAULT_VHOST", "RABBITMQ_VHOST").orElse(inFile.database());
        List<Login> logins = new ArrayList<>();
        logins.add(new Login(
                task.setting("RABBITMQ_DEFAULT_USER").orElse(inFile.user()),
                task.setting("RABBITMQ_DEFAULT_PASS").orElse(inFile.password()),
                host));
        task.setting("RABBITMQ_PASSWORD")
                .ifPresent(password ->
                        logins.add(new Login(task.setting("RABBITMQ_USERNAME").orElse("user"), password, host)));
        logins.add(inFile);
        logins.add(new Login(GUEST, "", "/"));
        return logins;
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records) throws IOException, TimeoutException {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setHost(wire.host());
        factory.setPort(wire.port());
        factory.setUsername(login.user());
        factory.setPassword(login.password().isEmpty() ? GUEST : login.password());
        factory.setVirtualHost(login.database());
        factory.setSocketFactory(new SessionSocket.Sockets());
        factory.setThreadFactory(SessionSocket::daemon);
        factory.setAutomaticRecoveryEnabled(false);
        factory.setRequestedHeartbeat(HEARTBEAT_SECONDS);
        // The client allows each step half of this. The wire's limit comes first.
        factory.setHandshakeTimeout(Math.toIntExact(wire.timeout().toMillis() * 4));
        factory.setExceptionHandler(new ForgivingExceptionHandler() {
            @Override
            protected void log(String message, Throwable error) {
                // The call that fails says so.
            }
        });
        Connection connection = factory.newConnection("nonet");
        return new Messages(wire, connection, connection.createChannel(), records);
    }

    /** What became of a message. */
    private enum Answer {
        TAKEN,
        NO_QUEUE,
        REJECTED;

        void requireTaken() throws Failure {
            if (this != TAKEN) {
                throw this == NO_QUEUE ? queueIsDown() : Failure.unavailable("the server did not take the message");
            }
        }
    }

    private static final class Messages implements Session {
        private final SessionSocket wire;
        private final Connection connection;
        private final Channel channel;
        private final Records records;
        private final AtomicBoolean wasReturned = new AtomicBoolean();

        Messages(SessionSocket wire, Connection connection, Channel channel, Records records) throws IOException {
            this.wire = wire;
            this.connection = connection;
            this.channel = channel;
            this.records = records;
            AtomicBoolean returned = wasReturned;
            channel.addReturnListener(message -> returned.set(true));
            channel.confirmSelect();
        }

        @Override
        public void write(long number) throws IOException, InterruptedException {
            long before = DECLARATIONS.get();
            Answer answer = publish(Long.toString(number));
            // A quorum queue rejects messages while another writer creates it. That is Nonet's doing, not the job's.
            boolean metDeclaration = before % 2 == 1 || DECLARATIONS.get() != before;
            if (answer == Answer.NO_QUEUE || (answer == Answer.REJECTED && metDeclaration)) {
                declare();
                answer = publish(Long.toString(number));
            }
            answer.requireTaken();
        }

        private void declare() throws IOException {
            // Each read counts as a delivery, and RabbitMQ 4 drops a message of a quorum queue after 20.
            Map<String, Object> arguments = records.instances() > 1
                    ? Map.of("x-queue-type", "quorum", "x-delivery-limit", Integer.MAX_VALUE)
                    : Map.of("x-queue-type", "classic");
            synchronized (DECLARATIONS) {
                DECLARATIONS.incrementAndGet();
                try {
                    channel.queueDeclare(records.name(), true, false, false, arguments);
                } finally {
                    DECLARATIONS.incrementAndGet();
                }
            }
        }

        /** A broker also confirms a message that reaches no queue, but returns it first. */
        private Answer publish(String text) throws IOException, InterruptedException {
            wasReturned.set(false);
            AMQP.BasicProperties persistent =
                    new AMQP.BasicProperties.Builder().deliveryMode(PERSISTENT).build();
            channel.basicPublish("", records.name(), true, persistent, text.getBytes(StandardCharsets.UTF_8));
            if (!channel.waitForConfirms()) {
                return Answer.REJECTED;
            }
            return wasReturned.get() ? Answer.NO_QUEUE : Answer.TAKEN;
        }

        /**
         * Takes all messages without acknowledging them, so they go back when the session ends. It reads up to a mark of its own,
         * since writers go on, and a quorum queue reports no messages if its leader is slow.
         */
        @Override
        public Set<Long> read() throws IOException, InterruptedException {
            if (!hasStore()) {
                return new HashSet<>();
            }
            awaitEarlierReaders();
            String mark = "end " + UUID.randomUUID();
            publish(mark).requireTaken();
            BlockingQueue<Optional<Delivery>> deliveries = new LinkedBlockingQueue<>();
            Set<Long> numbers = new HashSet<>();
            channel.basicQos(PREFETCH);
            for (int taken = 0; ; taken++) {
                if (taken % PREFETCH == 0) {
                    channel.basicConsume(
                            records.name(),
                            false,
                            (consumer, delivery) -> deliveries.add(Optional.of(delivery)),
                            consumer -> deliveries.add(Optional.empty()),
                            (consumer, signal) -> deliveries.add(Optional.empty()));
                }
                Delivery delivery = next(deliveries);
                String text = new String(delivery.getBody(), StandardCharsets.UTF_8);
                wire.renew();
                if (text.equals(mark)) {
                    channel.basicAck(delivery.getEnvelope().getDeliveryTag(), false);
                    return numbers;
                }
                if (!text.startsWith("end ")) {
                    numbers.add(Long.valueOf(text));
                }
            }
        }

        @Override
        public boolean hasStore() throws IOException {
            try {
                channel.queueDeclarePassive(records.name());
                return true;
            } catch (IOException e) {
                if (reply(e).filter(reply -> reply.code() == AMQP.NOT_FOUND && reply.isAboutAbsence())
                        .isPresent()) {
                    return false;
                }
                throw e;
            }
        }

        private Delivery next(BlockingQueue<Optional<Delivery>> deliveries) throws IOException, InterruptedException {
            return Optional.ofNullable(deliveries.poll(wire.timeout().toNanos(), TimeUnit.NANOSECONDS))
                    .orElseThrow(() -> Failure.unavailable("timeout"))
                    .orElseThrow(Failure::closed);
        }

        /** They hold messages until the broker has seen them go. Each turn waits for its answer, and the wire's limit ends them. */
        private void awaitEarlierReaders() throws IOException {
            int readers;
            do {
                readers = channel.queueDeclarePassive(records.name()).getConsumerCount();
            } while (readers > 0);
        }

        @Override
        public void logOut() {
            connection.abort(Math.toIntExact(wire.timeout().toMillis()));
        }
    }

    /** Why the broker closed a channel or a connection. */
    private record Reply(int code, String text) {
        /** The same codes stand for a queue or virtual host that exists, but is down or forbidden. */
        boolean isAboutAbsence() {
            return text.contains("no queue") || text.endsWith("not found") || text.contains("doesn't exist");
        }
    }

    private static Optional<Reply> reply(Exception thrown) {
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof ShutdownSignalException signal) {
                if (signal.getReason() instanceof AMQP.Channel.Close close) {
                    return Optional.of(new Reply(close.getReplyCode(), close.getReplyText()));
                }
                if (signal.getReason() instanceof AMQP.Connection.Close close) {
                    return Optional.of(new Reply(close.getReplyCode(), close.getReplyText()));
                }
            }
        }
        return Optional.empty();
    }

    private static Failure queueIsDown() {
        return Failure.unavailable("the queue is down");
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        if (thrown instanceof AuthenticationFailureException) {
            return Optional.of(Failure.loginRefused());
        }
        return reply(thrown).map(reply -> switch (reply.code()) {
            case AMQP.CONNECTION_FORCED -> Failure.startingOrStopping();
            case AMQP.ACCESS_REFUSED -> Failure.notAllowed();
            case AMQP.NOT_FOUND -> queueIsDown();
            case AMQP.NOT_ALLOWED -> reply.isAboutAbsence() ? Failure.noDatabase() : Failure.notAllowed();
            case AMQP.INTERNAL_ERROR -> Failure.unavailable("the server answered with an internal error");
            default -> Failure.rejected("the server answered with code " + reply.code());
        });
    }
}
