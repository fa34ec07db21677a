package io.nonet.cli.internal.launch;

import static java.util.Objects.requireNonNull;

import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.SecretMask;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cluster.Keep;
import io.nonet.cluster.internal.LaunchedTopology;
import io.nonet.cluster.internal.RepeatedWork;
import io.nonet.cluster.internal.RunRecord;
import io.nonet.cluster.internal.evidence.Evidence;
import io.nonet.cluster.internal.launch.LaunchListener;
import io.nonet.cluster.internal.launch.LaunchRequest.Purpose;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.observe.Judged;
import io.nonet.observe.RunFolder;
import io.nonet.observe.Timeline;
import io.nonet.observe.Verdict;
import io.nonet.observe.files.internal.RunFileException;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.Addresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records a command's launch as a run, and shows it on the terminal. */
final class LaunchView implements LaunchListener {
    private static final Duration MESSAGE_INTERVAL = Duration.ofSeconds(10);

    private final CliContext context;
    private final Terminal terminal;
    private final Map<String, String> images;
    private final Purpose purpose;
    private final Keep keep;
    private final String command;
    private final BooleanSupplier isInterrupted;

    /** Null until the cluster has a name. */
    private volatile @Nullable Begun begun;

    private volatile boolean wasReserved;
    private volatile boolean isLeft;

    private record Begun(Topology topology, RunRecord record, RepeatedWork ticks) {}

    LaunchView(
            CliContext context,
            Map<String, String> images,
            Purpose purpose,
            Keep keep,
            String command,
            BooleanSupplier isInterrupted) {
        this.context = context;
        this.terminal = context.terminal();
        this.images = images;
        this.purpose = purpose;
        this.keep = keep;
        this.command = command;
        this.isInterrupted = isInterrupted;
    }

    @Override
    public Run begin(Topology named) {
        Begun refused = begun;
        if (refused != null) {
            end(refused, Verdict.UNSUPPORTED, "another project has taken the name");
        }
        RunRecord record = RunRecord.start(
                context.workingDirectory().resolve("runs"),
                "up " + named.name(),
                Optional.empty(),
                Optional.empty(),
                named,
                images,
                command,
                context.clock());
        begun = new Begun(named, record, showProgress(named, record.timeline()));
        return new Run(record.folder().runId(), record.timeline());
    }

    private RepeatedWork showProgress(Topology topology, Timeline timeline) {
        LaunchProgress progress = new LaunchProgress(terminal, topology);
        timeline.addListener(seen -> {
            if (!isInterrupted.getAsBoolean()) {
                progress.seen(seen);
            }
        });
        return RepeatedWork.start(Duration.ofSeconds(1), List.of(() -> {
            Duration sinceStart = timeline.since(0);
            // A launch that is refused at once shows no table.
            if (sinceStart.toSeconds() >= 2 && !isInterrupted.getAsBoolean()) {
                progress.tick(sinceStart);
            }
        }));
    }

    @Override
    public void note(String line) {
        terminal.say("nonet: " + line);
    }

    @Override
    public void reserved(Addresses addresses) {
        wasReserved = true;
        if (purpose != Purpose.KEPT) {
            return;
        }
        try {
            LaunchedTopology.write(begun().record().folder(), begun().topology(), addresses, SecretMask::text);
        } catch (RunFileException | TopologyException e) {
            note("warning: the cluster's record lacks its topology: " + e.getMessage());
        }
    }

    void ready() {
        blockIfInterrupted();
        end(begun(), Verdict.PASSED, "the cluster is ready");
    }

    @Override
    public void failed(RunningCluster cluster, RuntimeException cause) {
        blockIfInterrupted();
        RunFolder folder = begun().record().folder();
        note("saving logs and other evidence in " + folder.path());
        try {
            Evidence.collect(cluster, cluster.directory(), cluster.machines(), cluster.systems(), folder);
        } catch (RunFileException e) {
            note("some evidence could not be saved: " + e.getMessage());
        }
    }

    @Override
    public boolean keep() {
        return keep != Keep.NEVER;
    }

    @Override
    public void removing() {
        begun().ticks().close();
    }

    @Override
    public void left() {
        isLeft = true;
    }

    /** Ends the run with the exception that has ended the launch. */
    void threw(Throwable failure) {
        blockIfInterrupted();
        Begun launch = begun;
        if (launch == null) {
            return;
        }
        end(
                launch,
                failure instanceof Judged judged ? judged.verdict() : Verdict.FAILED,
                String.valueOf(failure.getMessage()));
        if (isLeft) {
            String name = launch.topology().name();
            String price = context.droplets()
                    .price(name)
                    .map(dollars -> ", and costs " + dollars + " until it is removed")
                    .orElse("");
            note("cluster " + name + " is kept" + price
                    + ". Inspect it with nonet status, logs and exec; remove it with nonet down --name " + name);
        }
    }

    private void end(Begun launch, Verdict verdict, String reason) {
        launch.ticks().close();
        RunVerdict.finish(launch.record(), verdict, reason, terminal);
        if (!wasReserved) {
            // The launch was refused, so there is nothing to look at.
            launch.record().folder().withdraw();
        }
    }

    @Override
    public void interrupted(Supplier<String> cleanUp) {
        note("interrupted; removing what this launch created ...");
        Begun launch = begun;
        String what = launch == null ? "it" : "cluster " + launch.topology().name();
        Timer message = terminal.sayEvery(MESSAGE_INTERVAL, "nonet: still removing " + what + " ...");
        try {
            note(cleanUp.get());
        } finally {
            message.cancel();
        }
        if (launch != null) {
            RunVerdict.finish(launch.record(), Verdict.INCONCLUSIVE, "interrupted", terminal);
        }
    }

    /** After a signal this never returns, so that the command prints nothing more and the process ends with the signal's exit code. */
    void blockIfInterrupted() {
        while (isInterrupted.getAsBoolean()) {
            var _ = Thread.interrupted();
            LockSupport.park(this);
        }
    }

    private Begun begun() {
        return requireNonNull(begun);
    }
}
