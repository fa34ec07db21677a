package io.nonet.cluster.internal.snapshot;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.nonet.support.internal.FileErrors;
import io.nonet.support.internal.Sha256;
import io.nonet.topology.Agent;
import io.nonet.topology.TopologyException;
import io.nonet.topology.names.internal.VersionNumber;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.tools.tar.TarEntry;
import org.apache.tools.tar.TarInputStream;

/**
 * What Nonet needs to know of a snapshot of Consul or Nomad: a tar archive in gzip with {@code meta.json}, {@code state.bin} and {@code
 * SHA256SUMS}. The state is MessagePack, in which texts stand as they are, so it is searched and not decoded.
 *
 * @param version the newest of the agents that the state knows: Consul's servers, or Nomad's clients. The format itself names none
 * @param mentioned those of the ids that were looked for and occur in it
 * @param needsKeystore whether it names keys of Nomad without having them, as from Nomad 1.4 to 1.8
 */
public record SnapshotFile(
        Path path, Agent agent, Optional<VersionNumber> version, Set<String> mentioned, boolean needsKeystore) {
    /** The name of the folder with Nomad's keys, on a server and beside a snapshot. */
    public static final String KEYSTORE = "keystore";

    /** Calls at a time: a snapshot of production may have thousands of nodes and jobs. */
    static final int PARALLEL = 16;

    private static final int CHUNK = 1 << 20;
    /** Longer than anything that is looked for. */
    private static final int OVERLAP = 1024;

    /** Consul's state begins with a map that has this one key. */
    private static final String OF_CONSUL = "\u0081\u00a9LastIndex";

    /** The field of a root key, with its only value. */
    private static final String NAMES_KEY = "\u00a9Algorithm\u00aaaes256-gcm";
    /** A field of {@code WrappedKey} in {@code nomad/structs/keyring.go} of Nomad 1.9.0. */
    private static final String HAS_KEY = "\u00b8WrappedDataEncryptionKey";

    private static final String VERSION = "[\u00a0-\u00bf]v?(\\d{1,3}\\.\\d{1,3}\\.\\d{1,3})";
    private static final Pattern OF_NOMAD_CLIENT = Pattern.compile("\u00adnomad\\.version" + VERSION);
    /** Any service may have a version. That of a server stands among a few other keys. */
    private static final Pattern OF_CONSUL_SERVER = Pattern.compile("\u00a7version" + VERSION);

    /** @throws TopologyException if the file cannot be read, is no snapshot, or is not whole */
    static SnapshotFile read(Path path, Set<String> ids) {
        Map<String, String> sums = new HashMap<>();
        Search search = new Search(ids);
        String listed = "";
        try (InputStream file = new BufferedInputStream(Files.newInputStream(path));
                InputStream plain = unzipped(path, file)) {
            try {
                TarInputStream tar = new TarInputStream(plain);
                for (TarEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                    if (entry.getName().equals("SHA256SUMS")) {
                        listed = new String(tar.readNBytes(CHUNK), ISO_8859_1);
                    } else {
                        sums.put(
                                entry.getName(),
                                search.through(tar, entry.getName().equals("state.bin")));
                    }
                }
                // The checksum of gzip is at the very end.
                plain.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                throw wrong(path, "it is cut off or damaged. Copy it again, or take an earlier one.");
            }
        } catch (IOException e) {
            throw wrong(path, "it cannot be read: " + FileErrors.reason(e));
        }
        if (!sums.keySet().equals(Set.of("meta.json", "state.bin"))) {
            throw noSnapshot(path);
        }
        for (Map.Entry<String, String> sum : sums.entrySet()) {
            if (!listed.contains(sum.getValue() + "  " + sum.getKey())) {
                throw wrong(path, "it is damaged: its " + sum.getKey() + " has another checksum. Take an earlier one.");
            }
        }
        return new SnapshotFile(
                path,
                search.agent,
                search.versions.stream().max(Comparator.naturalOrder()),
                search.mentioned,
                search.namesKey && !search.hasKey);
    }

    private static InputStream unzipped(Path path, InputStream file) throws IOException {
        try {
            return new GZIPInputStream(file);
        } catch (ZipException | EOFException e) {
            throw noSnapshot(path);
        }
    }

    private static TopologyException noSnapshot(Path path) {
        return wrong(
                path,
                "it is no snapshot. Expected a file from nonet snapshot save, consul snapshot save or nomad operator snapshot save.");
    }

    static TopologyException wrong(Path path, String reasonAndRemedy) {
        return new TopologyException(path.toString(), "a snapshot", "another file").saying(reasonAndRemedy);
    }

    private static final class Search {
        private final Set<String> ids;
        private final Set<String> mentioned = new HashSet<>();
        private final Set<VersionNumber> versions = new HashSet<>();
        private Agent agent = Agent.NOMAD;
        private boolean namesKey;
        private boolean hasKey;

        Search(Set<String> ids) {
            this.ids = ids;
        }

        /** Reads a file of the archive, and returns its checksum. */
        String through(InputStream file, boolean isState) throws IOException {
            MessageDigest digest = Sha256.digest();
            String rest = "";
            for (byte[] chunk = file.readNBytes(CHUNK); chunk.length > 0; chunk = file.readNBytes(CHUNK)) {
                digest.update(chunk);
                String text = rest + new String(chunk, ISO_8859_1);
                if (isState && rest.isEmpty() && text.startsWith(OF_CONSUL)) {
                    agent = Agent.CONSUL;
                }
                ids.stream().filter(text::contains).forEach(mentioned::add);
                namesKey |= text.contains(NAMES_KEY);
                hasKey |= text.contains(HAS_KEY);
                Matcher version = (agent == Agent.CONSUL ? OF_CONSUL_SERVER : OF_NOMAD_CLIENT).matcher(text);
                while (isState && version.find()) {
                    String around = text.substring(
                            Math.max(0, version.start() - 200), Math.min(text.length(), version.end() + 200));
                    if (agent == Agent.NOMAD || around.contains("serf_protocol_current")) {
                        versions.add(VersionNumber.of(version.group(1)));
                    }
                }
                rest = text.substring(Math.max(0, text.length() - OVERLAP));
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }
}
