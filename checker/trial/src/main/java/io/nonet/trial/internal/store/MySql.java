package io.nonet.trial.internal.store;

import io.nonet.client.consul.Session;
import io.nonet.trial.internal.round.Writes.Weakness;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;

/**
 * The {@link Protocol} of MySQL and MariaDB. Test records are rows of a table in the job's database, or in one of Nonet's own if the job
 * names none.
 */
final class MySql implements Protocol {
    private static final int NO_DATABASE = 1049;
    private static final int NO_TABLE = 1146;
    private static final int READ_ONLY = 1290;

    @Override
    public String name() {
        return "MySQL";
    }

    @Override
    public boolean isServedBy(RunningTask task) {
        return task.runs("mysqld", "mariadbd");
    }

    @Override
    public List<Login> logins(RunningTask task) {
        String database = setting(task, "DATABASE").orElse("");
        List<Login> logins = new ArrayList<>();
        setting(task, "USER")
                .ifPresent(user ->
                        logins.add(new Login(user, setting(task, "PASSWORD").orElse(""), database)));
        logins.add(new Login(
                setting(task, "ROOT_USER").orElse("root"),
                setting(task, "ROOT_PASSWORD")
                        .or(() -> task.setting("MYSQL_PWD"))
                        .orElse(""),
                database));
        return logins;
    }

    private static Optional<String> setting(RunningTask task, String name) {
        return task.setting("MARIADB_" + name, "MYSQL_" + name);
    }

    @Override
    public Session logIn(SessionSocket wire, Login login, Records records) throws SQLException {
        Properties settings = new Properties();
        settings.setProperty("user", login.user());
        settings.setProperty("password", login.password());
        settings.setProperty("socketFactory", SessionSocket.Sockets.class.getName());
        settings.setProperty("connectTimeout", "0");
        // The driver's default is to verify a certificate, which a job's server need not have.
        settings.setProperty("sslMode", "disable");
        // MySQL's caching_sha2_password needs the server's key where there is no TLS.
        settings.setProperty("allowPublicKeyRetrieval", "true");
        settings.setProperty("allowLocalInfile", "false");
        settings.setProperty("permitRedirect", "false");
        settings.setProperty("autocommit", "true");
        String url = "jdbc:mariadb://" + wire.host() + ":" + wire.port() + "/";
        boolean isOwn = login.database().isEmpty();
        String database = "`" + (isOwn ? records.name() : login.database().replace("`", "``")) + "`";
        return new SqlSession(new org.mariadb.jdbc.Driver().connect(url, settings), database + "." + records.name()) {
            @Override
            boolean isMissing(SQLException error) {
                return error.getErrorCode() == NO_TABLE || error.getErrorCode() == NO_DATABASE;
            }

            // Root may write to a server that is read-only, and would so make a replica differ from its primary.
            @Override
            public void write(long number) throws SQLException {
                if (!Set.of("0", "OFF").containsAll(column("SELECT @@read_only"))) {
                    throw new SQLException("read_only", "HY000", READ_ONLY);
                }
                super.write(number);
            }

            @Override
            void create(String table) throws SQLException {
                if (isOwn) {
                    execute("CREATE DATABASE IF NOT EXISTS " + database);
                }
                execute("CREATE TABLE IF NOT EXISTS " + table + " (number bigint PRIMARY KEY) ENGINE = InnoDB");
            }

            @Override
            public Optional<Weakness> weakness() throws SQLException {
                return column("SELECT @@innodb_flush_log_at_trx_commit").contains("0")
                        ? Optional.of(new Weakness(
                                "innodb_flush_log_at_trx_commit = 0", List.of("--innodb-flush-log-at-trx-commit=1")))
                        : Optional.empty();
            }
        };
    }

    @Override
    public Optional<Failure> explain(Exception thrown) {
        // The driver wraps what the server says before its greeting, or while the session is set up.
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException error && error.getErrorCode() >= 1000) {
                return Optional.of(explain(error.getErrorCode()));
            }
        }
        return Optional.empty();
    }

    private static Failure explain(int code) {
        return switch (code) {
            case 1045, 1130, 1698 -> Failure.loginRefused();
            case NO_DATABASE -> Failure.noDatabase();
            case 1047, 1053, 1927 -> Failure.startingOrStopping();
            case 1040, 1203 -> Failure.unavailable("too many connections");
            case 1129 -> Failure.rejected("the server blocks Nonet's address after connections without a login");
            case 1021, 1114 -> Failure.full();
            case READ_ONLY, 1792, 1836 -> Failure.readOnly();
            case 1044, 1142 -> Failure.notAllowed();
            case 3159 -> Failure.rejected("the server requires TLS");
            default -> Failure.rejected("the server answered with error " + code);
        };
    }
}
