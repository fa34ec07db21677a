package io.nonet.trial.internal.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes and reads numbered test records as the rows of a table with one column, each in a transaction of its own. */
abstract class SqlSession implements Protocol.Session {
    private final Connection connection;
    private final String table;

    /** @param table as it stands in a statement */
    SqlSession(Connection connection, String table) {
        this.connection = connection;
        this.table = table;
    }

    /** Whether the table or its database does not exist. */
    abstract boolean isMissing(SQLException error);

    /** Creates the table, unless another session does or did. */
    abstract void create(String table) throws SQLException;

    /** The error's SQLSTATE; empty unless it has the form of one. */
    static String state(SQLException error) {
        String state = error.getSQLState();
        return state != null && state.matches("[0-9A-Z]{5}") ? state : "";
    }

    @Override
    public void write(long number) throws SQLException {
        String insert = "INSERT INTO " + table + " VALUES (" + number + ")";
        try {
            execute(insert);
        } catch (SQLException e) {
            if (!isMissing(e)) {
                throw e;
            }
            create(table);
            execute(insert);
        }
    }

    @Override
    public Set<Long> read() throws SQLException {
        try {
            return column("SELECT number FROM " + table).stream()
                    .map(Long::valueOf)
                    .collect(Collectors.toSet());
        } catch (SQLException e) {
            if (!isMissing(e)) {
                throw e;
            }
            return Set.of();
        }
    }

    @Override
    public void logOut() throws SQLException {
        connection.close();
    }

    final void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    final List<String> column(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
