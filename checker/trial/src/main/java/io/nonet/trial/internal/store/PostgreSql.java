package io.nonet.trial.internal.store;

import io.nonet.client.consul.Session;
import io.nonet.trial.internal.round.Writes.Weakness;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.postgresql.ssl.NonValidatingFactory;

/** The {@link Protocol} of PostgreSQL. Test records are rows of a table in the job's database. */
final class PostgreSql implements Protocol {
    @Override
    public String name() {
        return "PostgreSQL";
    }

    @Override
    public boolean isServedBy(RunningTask task) {
        return task.runs("postgres", "postmaster");
    }

    @Override
    public List<Login> logins(RunningTask task) {
        String user = task.setting(
                        "POSTGRES_USER", "POSTGRES_USERNAME", "POSTGRESQL_USERNAME", "POSTGRESQL_USER", "PGUSER")
                .orElse("postgres");
        String password = task.setting("POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD", "PGPASSWORD")
                .orElse("");
        Optional<String> database =
                task.setting("POSTGRES_DB", "POSTGRES_DATABASE", "POSTGRESQL_DATABASE", "PGDATABASE");
        List<Login> logins = new ArrayList<>();
        // Patroni creates no database, whatever the variables of the image below it say.
        superuser(task).ifPresent(login -> logins.addAll(List.of(login.in(database.orElse("postgres")), login)));
        logins.add(new Login(user, password, database.orElse(user)));
        logins.add(new Login(user, password, database.orElse("postgres")));
        task.setting(
                        "POSTGRESQL_POSTGRES_PASSWORD",
                        "POSTGRES_POSTGRES_PASSWORD",
                        "POSTGRESQL_ADMIN_PASSWORD",
                        "PGPASSWORD")
                .ifPresent(admin -> logins.add(new Login("postgres", admin, database.orElse("postgres"))));
        // A server may offer TLS and allow only "hostnossl". The driver would connect again for that, which a wire
        // forbids.
        return Stream.concat(logins.stream(), logins.stream().map(login -> login.with(Login.Tls.NEVER)))
                .distinct()
                .toList();
    }

    /** Returns the superuser of Spilo or Patroni, whose variables win over its file. */
    private static Optional<Login> superuser(RunningTask task) {
        List<String> files = Stream.concat(
                        task.arguments().stream()
                                .filter(word -> word.matches("[^\\s=]+\\.ya?ml"))
                                .distinct()
                                .flatMap(path -> task.files(path).stream()),
                        task.variable("PATRONI_CONFIGURATION").stream())
                .toList();
        String user = task.setting("PATRONI_SUPERUSER_USERNAME", "PGUSER_SUPERUSER")
                .or(() -> ofSuperuser(files, "username"))
                .orElse("postgres");
        return task.setting("PATRONI_SUPERUSER_PASSWORD", "PGPASSWORD_SUPERUSER")
                .or(() -> ofSuperuser(files, "password"))
                .map(password -> new Login(user, password, "postgres"));
    }

    private static Optional<String> ofSuperuser(List<String> files, String key) {
        return files.stream()
                .flatMap(text -> Words.inYaml(text, "postgresql", "authentication", "superuser", key).stream())
                .findFirst();
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records) throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("user", login.user());
        // Even an empty one keeps the driver from reading the caller's own ~/.pgpass.
        settings.setProperty("password", login.password());
        settings.setProperty("socketFactory", SessionSocket.Sockets.class.getName());
        settings.setProperty("sslmode", login.tls() == Login.Tls.NEVER ? "disable" : "prefer");
        // The default factory would show the caller's own certificate from ~/.postgresql.
        settings.setProperty("sslfactory", NonValidatingFactory.class.getName());
        settings.setProperty("sslResponseTimeout", "0");
        settings.setProperty("gssEncMode", "disable");
        settings.setProperty("connectTimeout", "0");
        // Otherwise the driver logs in from another thread.
        settings.setProperty("loginTimeout", "0");
        settings.setProperty("preferQueryMode", "simple");
        settings.setProperty("ApplicationName", "nonet");
        String url = "jdbc:postgresql://" + wire.host() + ":" + wire.port() + "/"
                + URLEncoder.encode(login.database(), StandardCharsets.UTF_8);
        return new SqlSession(
                Objects.requireNonNull(new org.postgresql.Driver().connect(url, settings)), records.name()) {
            @Override
            boolean isMissing(SQLException error) {
                return state(error).equals("42P01");
            }

            @Override
            void create(String table) throws SQLException {
                try {
                    execute("CREATE TABLE IF NOT EXISTS " + table + " (number bigint PRIMARY KEY)");
                } catch (SQLException e) {
                    // The loser of a race gets a duplicate key, table or type.
                    if (!Set.of("23505", "42P07", "42710").contains(state(e))) {
                        throw e;
                    }
                }
            }

            @Override
            public Optional<Weakness> weakness() throws SQLException {
                List<String> off = column(
                        "SELECT name FROM pg_settings WHERE name IN ('fsync', 'synchronous_commit') AND setting = 'off' ORDER BY name");
                if (off.isEmpty()) {
                    return Optional.empty();
                }
                return Optional.of(new Weakness(
                        off.stream().map(name -> name + " = off").collect(Collectors.joining(", ")),
                        off.stream()
                                .flatMap(name -> Stream.of("-c", name + "=on"))
                                .toList()));
            }
        };
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        String state = thrown instanceof SQLException error ? SqlSession.state(error) : "";
        return switch (state) {
            // The driver's own 08004 means that the server wants a password, or a method that it lacks.
            case "28000", "28P01", "08004" -> Optional.of(Failure.loginRefused());
            case "3D000" -> Optional.of(Failure.noDatabase());
            case "57P01", "57P02", "57P03" -> Optional.of(Failure.startingOrStopping());
            case "53300" -> Optional.of(Failure.unavailable("too many connections"));
            case "53100", "53200" -> Optional.of(Failure.full());
            case "25006" -> Optional.of(Failure.readOnly());
            case "42501" -> Optional.of(Failure.notAllowed());
            // 99999 is the driver's own, for an answer that makes no sense.
            case "", "99999" -> Optional.empty();
            default ->
                state.startsWith("08")
                        ? Optional.empty()
                        : Optional.of(Failure.rejected("the server answered with SQLSTATE " + state));
        };
    }
}
