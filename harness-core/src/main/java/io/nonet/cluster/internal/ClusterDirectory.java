package io.nonet.cluster.internal;

import static io.nonet.client.internal.JsonNodes.valuesOf;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.nonet.cluster.EnvironmentUnusableException;
import io.nonet.observe.files.internal.OwnerOnly;
import io.nonet.support.internal.FileErrors;
import io.nonet.topology.Agent;
import io.nonet.topology.Topology;
import io.nonet.topology.TopologyException;
import io.nonet.topology.internal.TokenNames;
import io.nonet.topology.pki.Identity;
import io.nonet.topology.pki.PkiException;
import io.nonet.topology.pki.internal.Authority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The local folder of a cluster, {@code .nonet/<cluster>/}, with its certificates, keys, tokens and state.
 *
 * <p>Only its owner can read the folder (mode 0700) and its files (0600). Methods that read, write or
 * delete throw {@link EnvironmentUnusableException} if that fails.
 *
 * @param path absolute
 */
public record ClusterDirectory(Path path) {
    /** The suffix of the temporary file that will replace a file of this folder. */
    public static final String NEXT = ".next";

    private static final ObjectMapper JSON = new ObjectMapper();

    public ClusterDirectory {
        requireNonNull(path, "path");
        if (!path.isAbsolute()) {
            throw new IllegalArgumentException("Expected an absolute path for the folder of a cluster, found " + path);
        }
    }

    /** The folder of the named cluster under a working directory. */
    public static ClusterDirectory of(Path workingDirectory, String cluster) {
        return new ClusterDirectory(
                workingDirectory.toAbsolutePath().normalize().resolve(".nonet").resolve(cluster));
    }

    public Path ca() {
        return path.resolve("ca.pem");
    }

    public Path certificate() {
        return path.resolve("operator.pem");
    }

    public Path key() {
        return path.resolve("operator-key.pem");
    }

    /** The file with the secret of the operator's token for Consul or Nomad; exists only with ACLs. */
    public Path token(Agent agent) {
        return token(TokenNames.operator(agent));
    }

    private Path token(String name) {
        return tokens().resolve(name);
    }

    private Path tokens() {
        return path.resolve("tokens");
    }

    /** Writes the secrets of a new cluster's tokens, by name. */
    public void writeTokens(Map<String, String> secrets) {
        secrets.forEach((name, secret) -> {
            try {
                OwnerOnly.createFolders(tokens());
                OwnerOnly.write(token(name), secret.getBytes(UTF_8));
            } catch (IOException e) {
                throw EnvironmentUnusableException.unwritable("write " + token(name), e);
            }
        });
    }

    public Map<String, String> readTokens(List<String> names) {
        Map<String, String> secrets = new HashMap<>();
        for (String name : names) {
            try {
                secrets.put(name, Files.readString(token(name)).strip());
            } catch (IOException e) {
                throw new EnvironmentUnusableException(
                        "Cannot read the token " + token(name) + " of this cluster: " + FileErrors.reason(e),
                        "Check who owns it. If it is lost, launch the cluster again.",
                        e);
            }
        }
        return secrets;
    }

    /** The secrets of all tokens, and the gossip keys, to keep them out of what is saved. */
    public List<String> secrets() {
        Stream<Path> tokens = Stream.of(requireNonNullElse(tokens().toFile().list(), new String[0]))
                .map(this::token);
        return Stream.concat(tokens, Stream.of(Agent.values()).map(this::gossipKey))
                .flatMap(file -> readIfPresent(file).stream())
                .map(String::strip)
                .toList();
    }

    private static void deleteWithFiles(Path folder) throws IOException {
        for (String name : requireNonNullElse(folder.toFile().list(), new String[0])) {
            Files.deleteIfExists(folder.resolve(name));
        }
        Files.deleteIfExists(folder);
    }

    /** The certificate and key of the authority that signs new certificates. */
    private Path authority() {
        return path.resolve("authority.pem");
    }

    public void writeAuthority(Authority authority) {
        write(authority(), authority.withKeyPem().getBytes(UTF_8));
    }

    /** Empty if the file is gone, or has another authority than the one that the cluster trusts. */
    public Optional<Authority> readAuthority() {
        try {
            String trusted = read().caCertificatePem();
            return readIfPresent(authority()).map(Authority::new).filter(own -> trusted.contains(own.certificatePem()));
        } catch (PkiException e) {
            throw new EnvironmentUnusableException(
                    authority() + " is damaged.", "Make a new CA with nonet rotate ca.", e);
        }
    }

    private Path gossipKey(Agent agent) {
        return path.resolve(agent.label() + "-gossip.key");
    }

    /** Records the key that new nodes get. */
    public void writeGossipKey(Agent agent, String key) {
        write(gossipKey(agent), key.getBytes(UTF_8));
    }

    /** Empty if the file is gone. */
    public Optional<String> readGossipKey(Agent agent) {
        return readIfPresent(gossipKey(agent)).map(String::strip);
    }

    /** The ids that Nomad's nodes had when snapshots were saved, by which these are known even after all nodes have new ones. */
    private Path savedIds() {
        return path.resolve("saved-ids");
    }

    public List<String> readSavedIds() {
        return readIfPresent(savedIds()).orElse("").lines().toList();
    }

    public void addSavedIds(Collection<String> ids) {
        Set<String> all = new TreeSet<>(ids);
        all.addAll(readSavedIds());
        write(savedIds(), String.join("\n", all).getBytes(UTF_8));
    }

    /** See {@link ClusterDifferences}. */
    private Path endedDifferences() {
        return path.resolve("ended-differences");
    }

    /** The values that the record of a kept cluster masks. */
    public Path storedValues() {
        return path.resolve("stored-values");
    }

    /** Checksums of what {@code nonet up} has given the cluster and its jobs. */
    public Path givenValues() {
        return path.resolve("given-values");
    }

    public Path storedValuesLock() {
        return path.resolve("stored-values.lock");
    }

    public List<String> readEndedDifferences() {
        return readIfPresent(endedDifferences()).orElse("").lines().toList();
    }

    public void writeEndedDifferences(List<String> lines) {
        if (!lines.equals(readEndedDifferences())) {
            write(endedDifferences(), String.join("\n", lines).getBytes(UTF_8));
        }
    }

    private static Optional<String> readIfPresent(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + file + ": " + FileErrors.reason(e), "Check who owns it.", e);
        }
    }

    private static void deleteIfPresent(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(file, e);
        }
    }

    /** Has the {@linkplain Owner#mark mark} of the process that launched the cluster, unless the cluster is to outlast it. */
    private Path temporary() {
        return path.resolve("temporary");
    }

    public void markTemporary() {
        write(temporary(), Owner.mark().getBytes(UTF_8));
    }

    public void keep() {
        deleteIfPresent(temporary());
    }

    /** Whether it is temporary, and belongs to the process with this {@link Owner#mark}. */
    public boolean isMarkedBy(String mark) {
        return readIfPresent(temporary()).equals(Optional.of(mark));
    }

    /** The files that describe tunnels which a process in the background keeps open. Earlier releases chose the name. */
    public Path tunnels() {
        return path.resolve("ways");
    }

    /** Whether a process that has ended should have removed it. */
    public boolean isAbandoned() {
        try {
            return Owner.hasEnded(Files.readString(temporary())) && !hasDroplets();
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether it belongs to a cluster on DigitalOcean. */
    public boolean hasDroplets() {
        return Files.exists(path.resolve("droplets.json"));
    }

    /** The file with the active faults. */
    public Path faults() {
        return path.resolve("faults.json");
    }

    /** The ids of the active faults, which the module {@code chaos} records. */
    public List<String> activeFaults() {
        return readFaults().stream().map(RecordedFault::id).toList();
    }

    public List<RecordedFault> readFaults() {
        try {
            return valuesOf(JSON.readTree(Files.readAllBytes(faults())))
                    .map(RecordedFault::of)
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + faults() + ": " + FileErrors.reason(e),
                    "Delete the file, then run nonet heal, which removes all faults.",
                    e);
        }
    }

    /** The file with the unfinished operations; exists only while there are some. */
    public Path unfinished() {
        return path.resolve("unfinished.json");
    }

    public List<UnfinishedOperation> readUnfinished() {
        try {
            return valuesOf(JSON.readTree(readIfPresent(unfinished()).orElse("[]")))
                    .map(one -> new UnfinishedOperation(
                            texts(one.path("arguments")),
                            texts(one.path("subjects")),
                            one.path("harmless").asBoolean(),
                            one.path("owner").asText()))
                    .toList();
        } catch (IOException | IllegalArgumentException e) {
            throw new EnvironmentUnusableException(
                    unfinished() + " is not a valid list of unfinished operations.",
                    "Delete the file, and run the operation again that was interrupted.",
                    e);
        }
    }

    private static List<String> texts(JsonNode list) {
        return valuesOf(list).map(JsonNode::asText).toList();
    }

    public void writeUnfinished(List<UnfinishedOperation> operations) {
        if (operations.isEmpty()) {
            deleteIfPresent(unfinished());
            return;
        }
        JsonNode list = JSON.valueToTree(operations.stream()
                .map(one -> Map.of(
                        "arguments",
                        one.arguments(),
                        "subjects",
                        one.subjects(),
                        "harmless",
                        one.isHarmless(),
                        "owner",
                        one.owner()))
                .toList());
        write(unfinished(), list.toPrettyString().getBytes(UTF_8));
    }

    /** Names the clients that Nonet has drained, one on each line; exists only while there are some. */
    private Path drained() {
        return path.resolve("drained");
    }

    /** The clients that Nonet has drained, and not yet made eligible. */
    public List<String> readDrained() {
        return readIfPresent(drained()).orElse("").lines().toList();
    }

    public synchronized void addDrained(String client) {
        write(
                drained(),
                (String.join("\n", readDrained()) + "\n" + client).strip().getBytes(UTF_8));
    }

    public void forgetDrained() {
        deleteIfPresent(drained());
    }

    /** The file with the number of the last fault. */
    public Path lastFault() {
        return path.resolve("faults.last");
    }

    /** The lock file for changes to faults. */
    public Path faultsLock() {
        return path.resolve("faults.lock");
    }

    /** Locked while a process rewrites the list of {@link #faults}. */
    public Path faultListLock() {
        return path.resolve("fault-list.lock");
    }

    /** The lock file for tests of the cluster. */
    Path useLock() {
        return path.resolve("use.lock");
    }

    /** The browser's copy of certificate and key, which {@code nonet ui} writes. */
    private Path pkcs12() {
        return path.resolve("operator.p12");
    }

    /** Exists once an {@code Endpoint} was asked for it, like the trust store. */
    public Path keyStore() {
        return path.resolve("keystore.p12");
    }

    public Path trustStore() {
        return path.resolve("truststore.p12");
    }

    /** The file with the versions of the nodes; exists only after an upgrade. */
    private Path versions() {
        return path.resolve("versions.json");
    }

    /** Records the versions that the nodes run after an upgrade, for other processes. */
    public void writeVersions(Topology topology) {
        String byAgent = JSON.valueToTree(topology.versionsByAgent()).toString();
        write(versions(), byAgent.getBytes(UTF_8));
    }

    /**
     * The topology with the versions that the nodes run now, after upgrades.
     *
     * @param launched the topology as it was launched
     */
    public Topology current(Topology launched) {
        try {
            Map<String, String> byAgent = JSON.readValue(Files.readAllBytes(versions()), new TypeReference<>() {});
            Topology current = launched;
            for (Map.Entry<String, String> versions : byAgent.entrySet()) {
                Agent agent = Agent.valueOf(versions.getKey().toUpperCase(Locale.ROOT));
                if (versions.getValue().equals(launched.versionsOf(agent))) {
                    continue;
                }
                for (String version : versions.getValue().split(", ", -1)) {
                    current = current.withVersion(agent, version);
                }
            }
            return current;
        } catch (NoSuchFileException e) {
            return launched;
        } catch (IOException | IllegalArgumentException | TopologyException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + versions() + ", which has the cluster's versions after an upgrade: "
                            + FileErrors.reason(e),
                    "Check who owns the file. nonet down still removes the cluster.",
                    e);
        }
    }

    /** Writes the certificates of a new cluster; deletes the records of faults and upgrades of an earlier one. */
    public void write(Access access) {
        try {
            Files.deleteIfExists(faults());
            Files.deleteIfExists(lastFault());
            Files.deleteIfExists(versions());
            Files.deleteIfExists(savedIds());
            Files.deleteIfExists(unfinished());
            Files.deleteIfExists(drained());
            deleteWithFiles(tokens());
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot remove the files of an earlier cluster in " + path + ": " + FileErrors.reason(e),
                    "Remove it by hand.",
                    e);
        }
        writeCertificates(access);
    }

    /** Replaces the certificates; keeps the records of faults and upgrades. */
    public void writeCertificates(Access access) {
        write(ca(), access.caCertificatePem().getBytes(UTF_8));
        write(key(), access.operator().privateKeyPem().getBytes(UTF_8));
        // Last: as long as the expired one is there, the next start renews all again.
        write(certificate(), access.operator().certificatePem().getBytes(UTF_8));
    }

    /** Writes the certificate file for browsers and returns its path. */
    public Path writePkcs12(byte[] store) {
        write(pkcs12(), store);
        return pkcs12();
    }

    public Access read() {
        try {
            return new Access(
                    Files.readString(ca()), new Identity(Files.readString(certificate()), Files.readString(key())));
        } catch (NoSuchFileException e) {
            throw new EnvironmentUnusableException(
                    "The operator's certificate of this cluster is missing: there is no file " + e.getFile() + ".",
                    "Without these files nobody can connect to the cluster's agents; if they are lost, launch the cluster again.",
                    e);
        } catch (IOException e) {
            throw new EnvironmentUnusableException(
                    "Cannot read " + path + ": " + FileErrors.reason(e), "Check who owns it.", e);
        }
    }

    /** When the operator's certificate expires; empty if it is missing. */
    public Optional<Instant> expires() {
        try (InputStream file = Files.newInputStream(certificate())) {
            X509Certificate found =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
            return Optional.of(found.getNotAfter().toInstant());
        } catch (IOException | CertificateException e) {
            return Optional.empty();
        }
    }

    /** Removes Nonet's files, and then the folders if they are empty. Other files stay. */
    public void delete() {
        List<Path> files = List.of(
                ca(),
                certificate(),
                key(),
                pkcs12(),
                keyStore(),
                trustStore(),
                faults(),
                lastFault(),
                faultsLock(),
                faultListLock(),
                useLock(),
                versions(),
                authority(),
                savedIds(),
                endedDifferences(),
                unfinished(),
                drained(),
                temporary(),
                storedValues(),
                givenValues(),
                storedValuesLock(),
                gossipKey(Agent.CONSUL),
                gossipKey(Agent.NOMAD));
        try {
            for (Path file : files) {
                Files.deleteIfExists(file);
                Files.deleteIfExists(Path.of(file + NEXT));
            }
            deleteWithFiles(tokens());
            deleteWithFiles(tunnels());
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(path, e);
        }
        deleteIfEmpty();
    }

    public void deleteIfEmpty() {
        try {
            IgnoredFolder.deleteIfEmpty(path);
            Path parent = path.getParent();
            if (parent != null && parent.endsWith(".nonet")) {
                deleteIfEmpty(parent);
            }
        } catch (IOException e) {
            throw EnvironmentUnusableException.unremovable(path, e);
        }
    }

    private static void deleteIfEmpty(Path folder) throws IOException {
        String[] entries = folder.toFile().list();
        if (entries != null && entries.length == 0) {
            Files.deleteIfExists(folder);
        }
    }

    /** Replaces a file of this folder atomically. The temporary file has a fixed name, so that {@link #delete} finds it if this process is killed. */
    public void write(Path file, byte[] content) {
        try {
            IgnoredFolder.create(path);
            OwnerOnly.replace(file, NEXT, content);
        } catch (IOException e) {
            throw EnvironmentUnusableException.unwritable("write " + file, e);
        }
    }
}
