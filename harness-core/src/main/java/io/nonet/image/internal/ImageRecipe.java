package io.nonet.image.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.nonet.support.internal.Sha256;
import io.nonet.topology.Agent;
import io.nonet.topology.Versions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarOutputStream;

/**
 * How one of Nonet's images is made: a Dockerfile, and the files and programs that it copies.
 *
 * @param checksum of its sources. With the name it tells whether an image is up to date
 * @param base the image that the Dockerfile gets as the argument {@code BASE}; empty for Debian
 * @param arguments the Dockerfile's other arguments
 * @param files the Dockerfile and what lies beside it, by path
 * @param programs by their paths beside the Dockerfile
 */
public record ImageRecipe(
        String name,
        String checksum,
        Optional<ImageRecipe> base,
        Map<String, String> arguments,
        Map<String, byte[]> files,
        Map<String, Program> programs) {

    public static final String MACHINES = "nonet/machine";
    public static final String VAULTS = "nonet/vault";
    /** The repository of Debian, and of the steps on the way from there to an image. */
    public static final String BASES = "nonet/base";

    private static final String MACHINE_PACKAGES =
            "runit,tini,nftables,iptables,iproute2,docker.io,docker-cli,containernetworking-plugins,ca-certificates,curl,"
                    + "procps,psmisc,strace,perl,haproxy,nginx-light,dnsmasq-base,e2fsprogs";
    private static final String BROWSER_PACKAGES =
            "tini,chromium,chromium-driver,libnss3-tools,nginx-light,fonts-dejavu-core";
    /** These come on top of the machine's packages, which a fake droplet cannot install: it has no way out of its network. */
    private static final String DROPLET_PACKAGES = "openssh-server,busybox";

    private static final String OF_DEBIAN =
            checksum(RecipeFiles.version("DEBIAN_SUITE") + " " + RecipeFiles.version("DEBIAN_IMAGE"), "packages/");
    private static final String OF_MACHINE =
            checksum(OF_DEBIAN + " " + MACHINE_PACKAGES, "Dockerfile", "versions.env", "rootfs/", "go/");

    /** The machine image with the default versions, on which those with other versions are built. */
    public static ImageRecipe machine() {
        Map<String, Program> programs = new TreeMap<>();
        for (Agent agent : Agent.values()) {
            Program program = new Program(agent.label(), Versions.DEFAULT.of(agent));
            programs.put("binaries/" + pathOfAgent(program), program);
        }
        addPrograms(programs, "usr/local/bin", "TOXIPROXY_VERSION", List.of("toxiproxy-server", "toxiproxy-cli"));
        addPrograms(programs, "usr/local/bin", "CONSUL_TEMPLATE_VERSION", List.of("consul-template"));
        addPrograms(programs, "usr/local/bin", "FABIO_VERSION", List.of("fabio"));
        // In place of Debian's. Nomad repairs a bridge network after a reboot only with version 1.3.0 or newer.
        addPrograms(programs, "usr/lib/cni", "CNI_VERSION", Publisher.CNI.programs);
        return new ImageRecipe(
                machineName(Versions.DEFAULT),
                OF_MACHINE,
                Optional.of(machinePackages()),
                Map.of(),
                RecipeFiles.startingWith("Dockerfile", "rootfs/"),
                programs);
    }

    private static void addPrograms(Map<String, Program> programs, String folder, String version, List<String> names) {
        names.forEach(name ->
                programs.put("binaries/" + folder + "/" + name, new Program(name, RecipeFiles.version(version))));
    }

    /** The machine image with these versions. It contains the default ones, too. */
    public static ImageRecipe machine(Versions versions) {
        return machine(new Program("consul", versions.consul()), new Program("nomad", versions.nomad()));
    }

    /** The machine image with these programs, which may be the user's own. */
    public static ImageRecipe machine(Program consul, Program nomad) {
        ImageRecipe usual = machine();
        Map<String, Program> added = Stream.of(consul, nomad)
                .filter(program -> !usual.programs.containsValue(program))
                .collect(Collectors.toMap(ImageRecipe::pathOfAgent, program -> program));
        String name = machineName(new Versions(consul.version(), nomad.version()));
        return added.isEmpty() ? usual : onMachine(name, "COPY opt /opt\nRUN check-image\n", added);
    }

    public static String machineName(Versions versions) {
        return MACHINES + ":consul-" + versions.consul() + "-nomad-" + versions.nomad();
    }

    private static String pathOfAgent(Program program) {
        return "opt/" + program.name() + "/" + program.version() + "/" + program.name();
    }

    /** The machine image with Traefik on top. */
    public static ImageRecipe traefik() {
        return onMachine(
                "nonet/traefik:latest",
                "COPY traefik /usr/bin/\nRUN traefik version\n",
                Map.of("traefik", new Program("traefik", RecipeFiles.version("TRAEFIK_VERSION"))));
    }

    private static ImageRecipe onMachine(String name, String steps, Map<String, Program> programs) {
        return new ImageRecipe(
                name,
                OF_MACHINE,
                Optional.of(machine()),
                Map.of(),
                dockerfile("ARG BASE\nFROM ${BASE}\n" + steps),
                programs);
    }

    /** An image with only Vault's program, which a launch copies to one node. So its version says all about it. */
    public static ImageRecipe vault(Program vault) {
        return new ImageRecipe(
                VAULTS + ":" + vault.version(),
                "vault",
                Optional.of(machine()),
                Map.of(),
                dockerfile("FROM scratch\nCOPY vault /opt/vault/\nCMD [\"/opt/vault/vault\"]\n"),
                Map.of("vault", vault));
    }

    private static Map<String, byte[]> dockerfile(String text) {
        return Map.of("Dockerfile", text.getBytes(UTF_8));
    }

    /** The runtime that clients get for tasks of the driver {@code java}. */
    public static ImageRecipe java() {
        return ofFolder("java", OF_DEBIAN, Optional.empty());
    }

    /** Chromium, for the web interfaces. */
    public static ImageRecipe browser() {
        ImageRecipe base = packages("browser", BROWSER_PACKAGES, Optional.empty());
        return ofFolder("browser", OF_DEBIAN + " " + BROWSER_PACKAGES, Optional.of(base));
    }

    /** Debian with an SSH server, which stands in for a cloud's machine. */
    public static ImageRecipe droplet() {
        ImageRecipe base =
                packages("droplet", MACHINE_PACKAGES + "," + DROPLET_PACKAGES, Optional.of(machinePackages()));
        return ofFolder("droplet", OF_DEBIAN + " " + MACHINE_PACKAGES + " " + DROPLET_PACKAGES, Optional.of(base));
    }

    private static ImageRecipe ofFolder(String folder, String otherSources, Optional<ImageRecipe> base) {
        return new ImageRecipe(
                "nonet/" + folder + ":latest",
                checksum(otherSources, folder + "/"),
                base,
                Map.of(),
                filesIn(folder),
                Map.of());
    }

    private static ImageRecipe machinePackages() {
        return packages("machine", MACHINE_PACKAGES, Optional.empty());
    }

    private static ImageRecipe packages(String tag, String packages, Optional<ImageRecipe> base) {
        return new ImageRecipe(
                BASES + ":" + tag,
                checksum(OF_DEBIAN + " " + packages),
                base,
                Map.of("PACKAGES", packages),
                filesIn("packages"),
                Map.of());
    }

    private static Map<String, byte[]> filesIn(String folder) {
        return RecipeFiles.startingWith(folder + "/").entrySet().stream()
                .collect(Collectors.toMap(file -> file.getKey().substring(folder.length() + 1), Map.Entry::getValue));
    }

    /** The checksum of what {@code sha256sum} prints for some files, and of one more line. */
    private static String checksum(String line, String... files) {
        String sums = RecipeFiles.startingWith(files).entrySet().stream()
                .map(file -> Sha256.of(file.getValue()) + "  " + file.getKey() + "\n")
                .collect(joining());
        return Sha256.of(sums + line + "\n").substring(0, 16);
    }

    /** Whether it only serves to build another image. */
    public boolean isStep() {
        return name.startsWith(BASES + ":");
    }

    /** False if it has a build of the user's own, whose file is not known. */
    public boolean canBeBuilt() {
        return programs.values().stream().allMatch(Program::isAvailable);
    }

    /** Its tag in a team's repository, which has the images of all recipes and architectures side by side. */
    public String sharedTag(String architecture) {
        String own =
                name.substring(name.indexOf('/') + 1).replace(":latest", "").replace(':', '-');
        return own + "-" + checksum + "-" + architecture;
    }

    /**
     * Writes all that the engine needs for a build, as a tar archive.
     *
     * @param fetched the file of each of its programs
     */
    public void pack(Function<Program, Path> fetched, OutputStream archive) throws IOException {
        try (TarOutputStream tar = new TarOutputStream(archive)) {
            tar.setLongFileMode(TarOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, byte[]> file : new TreeMap<>(files).entrySet()) {
                tar.putNextEntry(entry(file.getKey(), file.getValue().length, RecipeFiles.isScript(file.getValue())));
                tar.write(file.getValue());
                tar.closeEntry();
            }
            for (Map.Entry<String, Program> program : programs.entrySet()) {
                Path file = fetched.apply(program.getValue());
                tar.putNextEntry(entry(program.getKey(), Files.size(file), true));
                Files.copy(file, tar);
                tar.closeEntry();
            }
        }
    }

    private static TarEntry entry(String path, long size, boolean isExecutable) {
        TarEntry entry = new TarEntry(path);
        entry.setSize(size);
        entry.setMode(isExecutable ? 0755 : 0644);
        return entry;
    }
}
