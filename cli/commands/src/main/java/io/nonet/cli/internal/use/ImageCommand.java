package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliCommand;
import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cli.internal.command.NameOption;
import io.nonet.cli.internal.host.StepPrinter;
import io.nonet.cluster.internal.Machine;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.docker.internal.ImageName;
import io.nonet.jobs.internal.image.ClusterImages;
import io.nonet.jobs.internal.image.MissingImageException;
import io.nonet.support.internal.MessageText;
import io.nonet.topology.Driver;
import io.nonet.topology.NodeSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "image",
        header = "Load images of your Docker into the cluster.",
        description = "For jobs that you start with nomad job run. nonet try loads a job's images by itself.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = ImageCommand.Load.class,
        footer = "  ./nonet image load shop:1")
public final class ImageCommand extends CliCommand {
    @Override
    public Integer call() {
        throw wrong("expected load after image");
    }

    @Command(
            name = "load",
            header = "Copy images from your Docker engine to all clients.",
            description =
                    "Your engine first pulls an image that it lacks, with your registry credentials. Clients that have the same image get nothing."
                            + " Run it again after you have rebuilt an image, or added a node.",
            footer = {"  ./nonet image load shop:1", "  ./nonet image load postgres:17 registry.example.com/shop/api:4"
            })
    static final class Load extends ClusterCommand {
        @Parameters(arity = "1..*", paramLabel = "IMAGE", description = "Its name, as a job has it.")
        private List<String> images = new ArrayList<>();

        @Override
        public Integer call() {
            List<ImageName> names = images.stream().map(this::parse).distinct().toList();
            RunningCluster cluster = context.openUnexpired(name());
            List<NodeSpec> all = cluster.topology().nomadClients(Driver.DOCKER);
            if (all.isEmpty()) {
                throw wrong("no client of cluster " + name() + " has the driver docker");
            }
            List<Machine> up = all.stream()
                    .flatMap(client -> cluster.machines().find(client).stream())
                    .filter(Machine::isUp)
                    .toList();
            cluster.timeline().addListener(new StepPrinter(terminal::say, true));
            int code = ExitCode.OK;
            for (ImageName image : up.isEmpty() ? List.<ImageName>of() : names) {
                code = Math.max(code, load(ClusterImages.of(cluster, up), image, up.size()));
            }
            String off = all.stream()
                    .filter(client ->
                            up.stream().noneMatch(machine -> machine.node().equals(client)))
                    .map(NodeSpec::name)
                    .collect(Collectors.joining(", "));
            if (!off.isEmpty()) {
                terminal.say("nonet: These clients are off, and got nothing: " + off);
                terminal.say(
                        "  What to do: start them with nonet heal" + NameOption.of(name()) + ", and run this again.");
                code = Math.max(code, ExitCode.FAILED);
            }
            return code;
        }

        private ImageName parse(String text) {
            try {
                return ClusterImages.name(text);
            } catch (MissingImageException e) {
                throw wrong("IMAGE: found " + text + ", " + e.getMessage() + "; " + e.remedy());
            }
        }

        private int load(ClusterImages clients, ImageName image, int count) {
            try {
                boolean wasLacking = clients.provide(image);
                terminal.print(
                        image + " is on " + MessageText.count(count, "client") + (wasLacking ? "." : " already."));
            } catch (MissingImageException e) {
                terminal.say("nonet: Cannot load the image " + image + ", " + e.getMessage());
                terminal.say("  What to do: " + e.remedy() + ".");
                return e.blamesEnvironment() ? ExitCode.UNUSABLE : ExitCode.USAGE;
            }
            String copy = ClusterImages.copyName(image);
            if (!copy.equals(image.toString())) {
                warn(List.of("Nomad asks a registry each time for an image with "
                        + (image.digest().isPresent() ? "a digest that it has not pulled" : "the tag latest")
                        + ". To use the copy, name " + copy + " in the job."));
            }
            return ExitCode.OK;
        }
    }
}
