package io.nonet.trial.internal.store;

import io.nonet.client.consul.Session;
import io.nonet.trial.internal.round.Writes.Weakness;
import java.io.IOException;
import java.net.Socket;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisDataException;

/** The {@link Protocol} of Redis, Valkey and KeyDB. Test records are the members of a set. */
final class Redis implements Protocol {
    private static final Pattern PASSWORD_OPTION = Pattern.compile("--requirepass(?:[= ](.+))?");
    private static final Pattern FILE = Pattern.compile("[\\w./-]+\\.(conf|sh)");
    /** A command line names a script, which names a file of settings, which includes another. */
    private static final int MAX_DEPTH = 4;

    @Override
    public String name() {
        return "Redis";
    }

    @Override
    public boolean isServedBy(RunningTask task) {
        // Sentinel is the same program, which says so in its title.
        return task.programs().stream()
                .anyMatch(program -> program.isAnyOf("redis-server", "valkey-server", "keydb-server")
                        && program.arguments().stream()
                                .noneMatch(word -> word.equals("--sentinel") || word.contains("[sentinel]")));
    }

    @Override
    public List<Login> logins(RunningTask task) {
        Search search = new Search(task);
        search.inArguments(task.arguments(), 0);
        Stream.of("REDIS_ARGS", "REDIS_EXTRA_FLAGS", "VALKEY_EXTRA_FLAGS")
                .flatMap(name -> task.setting(name).stream())
                .forEach(line -> search.inArguments(Words.ofShell(line, task), 1));
        Stream.of("REDIS_PASSWORD", "VALKEY_PASSWORD", "KEYDB_PASSWORD", "REDISCLI_AUTH")
                .flatMap(name -> task.setting(name).stream())
                .forEach(password -> search.add("", password));
        return search.found.isEmpty() ? List.of(new Login("", "", "")) : List.copyOf(search.found);
    }

    /** Collects the passwords in a task's command line, and in the files that it names. */
    private static final class Search {
        private final RunningTask task;
        private final Set<Login> found = new LinkedHashSet<>();
        private final Set<String> seen = new HashSet<>();

        Search(RunningTask task) {
            this.task = task;
        }

        void add(String user, String password) {
            if (!password.isEmpty()) {
                found.add(new Login(user, password, ""));
            }
        }

        void inArguments(List<String> words, int depth) {
            Iterator<String> rest = words.iterator();
            while (depth <= MAX_DEPTH && rest.hasNext()) {
                String word = rest.next();
                Matcher option = PASSWORD_OPTION.matcher(word);
                if (word.equals("--requirepass")) {
                    add("", rest.hasNext() ? rest.next() : "");
                } else if (option.matches()) {
                    TaskVariables.ofSetting(option.group(1)).stream().limit(1).forEach(password -> add("", password));
                } else if (FILE.matcher(word).matches()) {
                    inFile(word, depth + 1);
                } else if (word.contains(" ") && (word.contains("-server") || word.contains("--requirepass"))) {
                    inArguments(Words.ofShell(word, task), depth + 1);
                }
            }
        }

        private void inFile(String path, int depth) {
            if (depth > MAX_DEPTH || !seen.add(path)) {
                return;
            }
            for (String text : task.files(path)) {
                if (path.endsWith(".sh")) {
                    inArguments(Words.ofShell(text, task), depth);
                } else {
                    text.lines()
                            .map(TaskVariables::ofSetting)
                            .filter(line -> line.size() > 1)
                            .forEach(line -> inSetting(line, depth));
                }
            }
        }

        private void inSetting(List<String> line, int depth) {
            switch (line.get(0).toLowerCase(Locale.ROOT)) {
                case "requirepass" -> add("", line.get(1));
                case "include", "aclfile" -> inFile(line.get(1), depth + 1);
                case "user" ->
                    line.stream()
                            .filter(rule -> rule.startsWith(">"))
                            .forEach(rule -> add(line.get(1), rule.substring(1)));
                default -> {}
            }
        }
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records) throws IOException {
        Socket socket = wire.connect();
        Connection connection = new Connection(() -> socket);
        try {
            connection.sendCommand(Command.PING);
            if (!"PONG".equals(connection.getStatusCodeReply())) {
                throw Failure.closed();
            }
        } catch (JedisDataException e) {
            if (!Set.of("NOAUTH", "NOPERM").contains(code(e))
                    || login.password().isEmpty()) {
                throw e;
            }
            authenticate(connection, login);
        }
        return new Members(connection, records.name());
    }

    private static void authenticate(Connection connection, Login login) throws Failure {
        try {
            connection.sendCommand(
                    Command.AUTH,
                    Stream.of(login.user(), login.password())
                            .filter(word -> !word.isEmpty())
                            .toArray(String[]::new));
            connection.getStatusCodeReply();
        } catch (JedisDataException e) {
            throw Failure.loginRefused();
        }
    }

    private record Members(Connection connection, String key) implements Session {
        @Override
        public void write(long number) {
            connection.sendCommand(Command.SADD, key, Long.toString(number));
            connection.getIntegerReply();
        }

        @Override
        public Set<Long> read() {
            connection.sendCommand(Command.SMEMBERS, key);
            return connection.getMultiBulkReply().stream().map(Long::valueOf).collect(Collectors.toSet());
        }

        @Override
        public Optional<Weakness> weakness() throws Failure {
            List<String> info = info();
            // Here, since the first write succeeds if its key happens to belong to this instance.
            if (info.contains("cluster_enabled:1")) {
                throw inCluster();
            }
            if (info.contains("aof_enabled:0")) {
                return Optional.of(
                        new Weakness("appendonly = no", List.of("--appendonly", "yes", "--appendfsync", "always")));
            }
            return setting("appendfsync")
                    .filter(value -> !value.equals("always"))
                    .map(value -> new Weakness("appendfsync = " + value, List.of("--appendfsync", "always")));
        }

        @Override
        public boolean looksLikeACache() {
            List<String> info = info();
            return info.stream().anyMatch(line -> line.startsWith("maxmemory_policy:allkeys-"))
                    || (info.contains("aof_enabled:0") && savesNothing());
        }

        /** No lines if the command is switched off. */
        private List<String> info() {
            try {
                connection.sendCommand(Command.INFO);
                return connection.getBulkReply().lines().toList();
            } catch (JedisDataException e) {
                return List.of();
            }
        }

        private boolean savesNothing() {
            return setting("save").equals(Optional.of(""));
        }

        /** Empty if the command is switched off. */
        private Optional<String> setting(String name) {
            try {
                connection.sendCommand(Command.CONFIG, "GET", name);
                return connection.getMultiBulkReply().stream().skip(1).findFirst();
            } catch (JedisDataException e) {
                return Optional.empty();
            }
        }

        @Override
        public void logOut() {
            // Closing the socket is enough.
        }
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        if (!(thrown instanceof JedisDataException error)) {
            return Optional.empty();
        }
        return Optional.of(
                switch (code(error)) {
                    case "NOAUTH", "WRONGPASS" -> Failure.loginRefused();
                    case "LOADING" -> Failure.startingOrStopping();
                    case "BUSY" -> Failure.unavailable("the server is busy");
                    case "MASTERDOWN", "NOREPLICAS" ->
                        Failure.unavailable("the server lacks its primary or its replicas");
                    case "READONLY" -> Failure.readOnly();
                    case "NOPERM" -> Failure.notAllowed();
                    case "OOM" -> Failure.full();
                    case "MISCONF" -> Failure.rejected("the server cannot save to its disk");
                    case "DENIED" -> Failure.rejected("the server is in protected mode");
                    case "MOVED", "ASK", "CLUSTERDOWN" -> inCluster();
                    default -> Failure.rejected("the server answered with an error");
                });
    }

    private static Failure inCluster() {
        return Failure.rejected("Nonet does not write to a Redis Cluster");
    }

    private static String code(JedisDataException error) {
        return String.valueOf(error.getMessage()).replaceFirst("(?s) .*", "");
    }
}
