package io.nonet.junit.annotations.internal;

import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.cluster.internal.ResourcePath;
import io.nonet.junit.Needs;
import io.nonet.junit.NonetTest;
import io.nonet.junit.internal.ClusterRequest;
import io.nonet.junit.internal.Need;
import io.nonet.junit.internal.TestAnnotations;
import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Utf8;
import io.nonet.topology.Agent;
import io.nonet.topology.Layout;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.file.TopologyFile;
import io.nonet.topology.profiles.internal.FolderReader;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.AnnotatedElement;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;

/** Turns the annotations {@link NonetTest} and {@link Needs} into plain values. */
public final class AnnotationReader implements TestAnnotations {
    @Override
    public Optional<Asked> asked(Class<?> test, List<Class<?>> classes) {
        return classes.stream()
                .flatMap(type -> AnnotationSupport.findAnnotation(type, NonetTest.class).stream())
                .findFirst()
                .map(annotation -> new Asked(of(test, annotation), chosenVersions(annotation)));
    }

    private static Set<Agent> chosenVersions(NonetTest annotation) {
        return Stream.of(Agent.values())
                .filter(agent -> !(agent == Agent.CONSUL ? annotation.consul() : annotation.nomad()).isEmpty())
                .collect(Collectors.toSet());
    }

    @Override
    public List<Need> needs(AnnotatedElement test) {
        return needsOf(test);
    }

    static List<Need> needsOf(AnnotatedElement test) {
        return AnnotationSupport.findAnnotation(test, Needs.class).stream()
                .map(needs -> new Need(
                        needs.servers(), needs.clients(), needs.shippedJobs(), needs.consul(), needs.usualClients()))
                .toList();
    }

    /**
     * Reads a test's annotation.
     *
     * @throws EnvironmentUnusableException if its topology file cannot be read
     * @throws TopologyException if the file or a version is wrong
     */
    public static ClusterRequest of(Class<?> test, NonetTest annotation) {
        Topology inFile = topology(test, annotation.config(), annotation.like());
        Topology.Builder builder = inFile.toBuilder()
                .consul(inFile.hasConsul() && !annotation.noConsul())
                .nomad(inFile.hasNomad() && !annotation.noNomad())
                .acl(inFile.acl() || annotation.acl())
                .plainApi(inFile.plainApi() || annotation.plainApi())
                .connect(inFile.connect() || annotation.connect())
                .vault(inFile.vault() || annotation.vault())
                .offline(inFile.offline() || annotation.offline())
                .allow(annotation.allow());
        Topology topology =
                (annotation.layout().isEmpty() ? builder : builder.layout(Layout.of(annotation.layout()))).build();
        topology = annotation.consul().isEmpty() ? topology : topology.withVersion(Agent.CONSUL, annotation.consul());
        topology = annotation.nomad().isEmpty() ? topology : topology.withVersion(Agent.NOMAD, annotation.nomad());
        return new ClusterRequest(
                topology, annotation.fresh(), annotation.moreServers(), annotation.keep(), needsOf(test));
    }

    /** Reads {@code config}: a resource relative to the class, or else a file. Nine nodes if both are empty. */
    static Topology topology(Class<?> test, String config, String like) {
        if (config.isEmpty()) {
            return like.isEmpty() ? Topology.nineNodes() : like(test, like, List.of());
        }
        String folder = config.substring(0, config.lastIndexOf('/') + 1);
        UnaryOperator<String> beside = named -> named.startsWith("/") ? named : folder + named;
        UnaryOperator<String> files = named -> text(test, beside.apply(named));
        String text = text(test, config);
        List<String> values = TopologyFile.likeVars(config, text, files);
        return TopologyFile.parse(
                config,
                text,
                files,
                inFile -> (like.isEmpty() ? inFile.map(beside) : Optional.of(like))
                        .map(named -> like(test, named, values)));
    }

    private static Topology like(Class<?> test, String folder, List<String> values) {
        URL resource = test.getResource(folder);
        if (resource == null) {
            return FolderReader.installed().read(Path.of(folder), folder, values);
        }
        return ResourcePath.read(resource, path -> FolderReader.installed().read(path, folder, values));
    }

    private static String text(Class<?> test, String config) {
        Path file = Path.of(config).toAbsolutePath();
        try (InputStream resource = test.getResourceAsStream(config)) {
            return Utf8.decode(resource == null ? Files.readAllBytes(file) : resource.readAllBytes());
        } catch (CharConversionException e) {
            throw new TopologyException(config, "text in UTF-8", "other bytes").saying(FileErrors.reason(e));
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read the topology " + config + " of " + test.getName()
                            + ": there is no such resource next to"
                            + " the class or, with a leading slash, on the classpath, and no readable file " + file
                            + ": " + FileErrors.reason(e),
                    "Correct config in @NonetTest.",
                    e);
        }
    }
}
