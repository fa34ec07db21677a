package io.nonet.cli.internal.use;

import io.nonet.cli.internal.command.CliCommand.ClusterCommand;
import io.nonet.cli.internal.command.ExitCode;
import io.nonet.cluster.internal.Access;
import io.nonet.cluster.internal.BrowserCertificate;
import io.nonet.cluster.internal.running.RunningCluster;
import io.nonet.support.internal.ShellWord;
import io.nonet.topology.Agent;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "ui",
        header = "Set up your browser for the web UIs of Consul and Nomad.",
        description = {
            "Writes the operator's certificate as a file that browsers can import (PKCS#12), and prints"
                    + " the addresses of both web UIs and how to import it.",
            "The file's password is shown only once; run the command again for a new one."
        },
        footer = {"  ./nonet ui", "  ./nonet ui --password    ask for the password"})
public final class UiCommand extends ClusterCommand {
    private static final String PATH = "/ui/";

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            arity = "0..1",
            interactive = true,
            prompt = "Password for the certificate file: ",
            description = "The file's password. Without a value, nonet asks for it. Default: a random one.")
    private char @Nullable [] password;

    @Override
    public Integer call() {
        RunningCluster cluster = context.open(name());
        TargetAgents.AgentAddresses agents = HoldTunnelsCommand.lastingAddresses(
                TargetAgents.of(cluster, null), context, cluster, cluster.directory());
        Map<Agent, URI> web = new EnumMap<>(Agent.class);
        agents.consul().ifPresent(api -> web.put(Agent.CONSUL, api.resolve(PATH)));
        agents.nomad().ifPresent(api -> web.put(Agent.NOMAD, api.resolve(PATH)));
        Access access = cluster.directory().read();
        BrowserCertificate certificate = password == null
                ? BrowserCertificate.of(cluster.name(), access)
                : BrowserCertificate.of(cluster.name(), access, String.valueOf(password));
        Path file = cluster.directory().writePkcs12(certificate.file());
        String shown = password == null ? certificate.password() : "(the one you gave)";
        web.forEach((agent, address) -> terminal.print("%-13s%s".formatted(agent.title(), address)));
        instructions(cluster.name(), file, cluster.directory().ca(), shown).forEach(terminal::print);
        if (cluster.topology().acl()) {
            terminal.print("");
            terminal.print("Then sign in with the operator's token, which is the content of this file:");
            web.keySet()
                    .forEach(agent -> terminal.print("  %-11s%s"
                            .formatted(agent.title(), cluster.directory().token(agent))));
        }
        return ExitCode.OK;
    }

    /** How to import the certificates into a browser. */
    static List<String> instructions(String cluster, Path file, Path authority, String password) {
        String certificate = ShellWord.quoted(file.toString());
        String trusted = ShellWord.quoted(authority.toString());
        return List.of(
                "Certificate  " + file,
                "Password     " + password,
                "CA           " + authority,
                "",
                "To open the web UIs, import the certificate and the CA into your browser:",
                "  Firefox    Settings, Privacy & Security, View Certificates: import the certificate under Your",
                "             Certificates, and the CA under Authorities (to identify websites).",
                "  Chromium   Settings, Privacy and security, Security, Manage certificates: import the same two.",
                "             On Linux you can use these commands instead (Debian: libnss3-tools):",
                "               mkdir -p ~/.pki/nssdb",
                "               pk12util -d sql:$HOME/.pki/nssdb -i " + certificate,
                "               certutil -d sql:$HOME/.pki/nssdb -A -t C,, -n " + ShellWord.quoted(cluster + " CA")
                        + " -i " + trusted,
                "Both are valid for this cluster only, until it expires.");
    }
}
