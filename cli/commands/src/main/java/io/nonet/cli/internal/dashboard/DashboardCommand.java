package io.nonet.cli.internal.dashboard;

import io.nonet.chaos.Chaos;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.CliContext;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.Terminal;
import io.nonet.cli.internal.dashboard.DashboardPoller.DashboardState;
import io.nonet.cli.internal.fault.NoRepair;
import io.nonet.cli.internal.host.InterruptHandler;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cluster.Cluster;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.reports.internal.html.Page;
import io.nonet.support.internal.MessageText;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "dashboard",
        header = "Show a running cluster in a browser, with buttons to inject and heal faults.",
        description = {
            "Serves a live page on this host only: nodes, leaders, members, allocations and faults."
                    + " Prints the page's address, which contains a token: anyone who has it can break the cluster.",
            "Press Ctrl-C to end it; the cluster and its faults stay."
        },
        footer = {"  ./nonet dashboard --open", "  ./nonet dashboard --name other --port 8600"})
public final class DashboardCommand extends ClusterCommand {
    private static final int LARGEST_PORT = 65_535;

    @Option(names = "--port", paramLabel = "PORT", description = "The port to listen on. Default: any free port.")
    private int port;

    @Option(names = "--open", description = "Open the page in a browser.")
    private boolean open;

    @Mixin
    private NoRepair noRepair = new NoRepair();

    @Override
    public Integer call() {
        if (port < 0 || port > LARGEST_PORT) {
            throw wrong("--port: expected 0 to " + LARGEST_PORT + ", found " + port);
        }
        show(context, name(), noRepair::applyTo, port, open, terminal::print);
        return ExitCode.OK;
    }

    /**
     * Serves the dashboard of a running cluster until this process is told to end.
     *
     * @param prepare gets each connection to the cluster before it is used
     * @param port the port to listen on; 0 for any free port
     * @param printAddress prints the dashboard's address
     * @throws io.nonet.cluster.EnvironmentUnusableException if the port is taken
     */
    public static void show(
            CliContext context,
            String name,
            UnaryOperator<RunningCluster> prepare,
            int port,
            boolean open,
            Consumer<String> printAddress) {
        Terminal terminal = context.terminal();
        ShownCluster followed = new ShownCluster(context, name, prepare);
        RunningCluster shown = followed.cluster();
        shown.timeline().addListener(new StepPrinter(terminal::say, false));
        DashboardState state = new DashboardState();
        try (DashboardActions actions = new DashboardActions(context, followed);
                DashboardServer server =
                        new DashboardServer(port, Page.ofCluster(shown.name()), state, actions::submit);
                DashboardPoller poller = new DashboardPoller(
                        state,
                        new DashboardCluster(context.clock(), followed, actions).queries(),
                        problem -> terminal.say("nonet: " + problem));
                InterruptHandler handler = new InterruptHandler(signal -> sayClosed(terminal, followed))) {
            printAddress.accept(server.address());
            terminal.say("Press Ctrl-C to close the dashboard; the cluster keeps running.");
            if (open && !Terminal.browse(server.entrance(shown.directory()).toString())) {
                terminal.say("Cannot start a browser here. Open the address yourself.");
            }
            // The poller never stops by itself, so this waits until the process ends.
            poller.join();
            handler.blockIfEnding();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void sayClosed(Terminal terminal, ShownCluster followed) {
        Cluster cluster = followed.cluster();
        int faults = followed.isGone() ? 0 : Chaos.on(cluster).active().size();
        terminal.say("nonet: the dashboard is closed"
                + (faults == 0
                        ? ""
                        : "; " + MessageText.count(faults, "fault") + " still active. Heal with ./nonet heal --name "
                                + cluster.name()));
    }
}
