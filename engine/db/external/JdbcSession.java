// SPDX-License-Identifier: GPL-3.0-or-later
package millrace;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.sql.SQLXML;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;

/**
 * A JDBC connection and its current statement, for jdbc_driver.cpp. Only cancel() may be called
 * from another thread.
 */
final class JdbcSession {
    private static final int FETCH_SIZE = 100;
    private static final int CHECK_SECONDS = 5;
    // The form of java.sql.Timestamp.
    private static final DateTimeFormatter TIMESTAMP =
        new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
            .toFormatter(Locale.ROOT);

    // Mirrors SqlLiteral::Type.
    private enum Literal {
        DECIMAL, DATE, TIME, TIMESTAMP, LOCAL_DATE_TIME;

        Object[] of(String text) {
            return text == null ? null : new Object[] {ordinal(), text};
        }
    }

    private final Properties properties = new Properties();
    private final List<Object> parameters = new ArrayList<>();
    private volatile Connection connection;
    private volatile Statement statement;
    private volatile boolean isCanceled;
    private ResultSet rows;
    private int[] types;
    private boolean hasMoreResults;

    void setProperty(String name, String value) {
        properties.setProperty(name, value);
    }

    /** Returns false if there is no such driver. If `className` is empty, the URL selects one. */
    boolean connect(ClassLoader loader, String className, String url, int timeoutSeconds)
        throws SQLException, ReflectiveOperationException {
        Thread.currentThread().setContextClassLoader(loader);
        Driver driver = className.isEmpty() ? driverFor(loader, url) : driver(loader, className);
        if (driver == null)
            return false;
        // JDBC has no other way to pass a timeout to any driver.
        if (DriverManager.getLoginTimeout() == 0)
            DriverManager.setLoginTimeout(timeoutSeconds);
        connection = driver.connect(url, properties);
        if (connection == null)
            throw new IllegalArgumentException(className + " does not accept this kind of URL");
        if (!connection.getAutoCommit())
            connection.setAutoCommit(true);
        return true;
    }

    // DriverManager offers only the drivers of its caller's class loader.
    private static Driver driver(ClassLoader loader, String className)
        throws ReflectiveOperationException {
        Class<?> type;
        try {
            type = Class.forName(className, false, loader);
        } catch (ClassNotFoundException e) {
            return null;
        }
        if (!Driver.class.isAssignableFrom(type))
            throw new IllegalArgumentException(className + " is not a JDBC driver");
        return (Driver) type.getDeclaredConstructor().newInstance();
    }

    private static Driver driverFor(ClassLoader loader, String url) throws SQLException {
        Iterator<Driver> drivers = ServiceLoader.load(Driver.class, loader).iterator();
        // One broken driver must not hide the others, but the iterator may never get past it.
        for (int failuresLeft = 100; failuresLeft > 0;) {
            try {
                if (!drivers.hasNext())
                    break;
                Driver driver = drivers.next();
                if (driver.acceptsURL(url))
                    return driver;
            } catch (ServiceConfigurationError | LinkageError e) {
                --failuresLeft;
            }
        }
        return null;
    }

    // These add a parameter for the next execute().
    void bind(Object value) {
        parameters.add(value);
    }

    void bind(boolean value) {
        parameters.add(value);
    }

    void bind(double value) {
        parameters.add(value);
    }

    void bind(long value) {
        parameters.add(value == (int) value ? (Object) (int) value : (Object) value);
    }

    void bindTime(long milliseconds) {
        parameters.add(new Timestamp(milliseconds));
    }

    void bindLiteral(int type, String text, String offset) {
        parameters.add(valueOf(Literal.values()[type], text, offset));
    }

    private static Object valueOf(Literal type, String text, String offset) {
        if (type == Literal.DECIMAL)
            return new BigDecimal(text);
        if (type == Literal.DATE)
            return java.sql.Date.valueOf(text);
        if (type == Literal.TIME)
            return text.contains(".") ? LocalTime.parse(text) : Time.valueOf(text);
        LocalDateTime time = LocalDateTime.parse(text.replace(' ', 'T'));
        Timestamp timestamp = Timestamp.valueOf(time);
        // Not every driver takes a LocalDateTime, but only it can hold a skipped time.
        if (type == Literal.LOCAL_DATE_TIME || !timestamp.toLocalDateTime().equals(time))
            return time;
        boolean isRepeated = ZoneId.systemDefault().getRules().getValidOffsets(time).size() > 1;
        return isRepeated && !offset.isEmpty()
            ? Timestamp.from(time.toInstant(ZoneOffset.of(offset))) : timestamp;
    }

    /** Returns -1 if there are rows to read, otherwise the update count. Call finish() after it. */
    int execute(String sql, boolean returnsKeys) throws SQLException {
        boolean hasRows;
        if (parameters.isEmpty()) {
            start(connection.createStatement());
            hasRows = returnsKeys ? statement.execute(sql, Statement.RETURN_GENERATED_KEYS)
                                  : statement.execute(sql);
        } else {
            PreparedStatement prepared = returnsKeys
                ? connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)
                : connection.prepareStatement(sql);
            start(prepared);
            for (int i = 0; i < parameters.size(); ++i)
                prepared.setObject(i + 1, parameters.get(i));
            hasRows = prepared.execute();
        }
        hasMoreResults = !returnsKeys;
        int count = hasRows ? -1 : statement.getUpdateCount();
        if (hasRows || (count >= 0 && !returnsKeys && findRows()))
            rows = statement.getResultSet();
        else if (returnsKeys)
            rows = statement.getGeneratedKeys();
        return rows != null ? -1 : Math.max(0, count);
    }

    private void start(Statement created) throws SQLException {
        statement = created;
        checkCanceled();
        try {
            if (created.getFetchSize() < FETCH_SIZE)
                created.setFetchSize(FETCH_SIZE);
        } catch (SQLException e) {
            // It is only a hint, which not every driver takes.
        }
    }

    // Skips update counts. An error in a later statement appears only when its result is requested.
    private boolean findRows() throws SQLException {
        while (!statement.getMoreResults()) {
            checkCanceled();
            if (statement.getUpdateCount() == -1)
                return false;
        }
        return true;
    }

    /** Like execute() for a query whose result is that of DatabaseMetaData.getColumns(). */
    int listColumns() throws SQLException {
        rows = connection.getMetaData().getColumns(connection.getCatalog(), null, "%", "%");
        hasMoreResults = false;
        return -1;
    }

    /** Call once before nextRow(). */
    Object[] labels() throws SQLException {
        ResultSetMetaData columns = rows.getMetaData();
        Object[] labels = new Object[columns.getColumnCount()];
        types = new int[labels.length];
        for (int i = 0; i < labels.length; ++i) {
            labels[i] = columns.getColumnLabel(i + 1);
            types[i] = columns.getColumnType(i + 1);
        }
        return labels;
    }

    /**
     * Returns null after the last row. Values are null, Boolean, Integer, Long, Double, byte[], String
     * or a result of Literal.of().
     */
    Object[] nextRow() throws SQLException, IOException {
        checkCanceled();
        if (!rows.next()) {
            while (hasMoreResults)
                hasMoreResults = findRows();
            return null;
        }
        Object[] values = new Object[types.length];
        for (int i = 0; i < values.length; ++i)
            values[i] = read(i + 1);
        return values;
    }

    private Object read(int column) throws SQLException, IOException {
        if (types[column - 1] == Types.TIME) // java.sql.Time has no fraction.
            return Literal.TIME.of(rows.getString(column));
        if (types[column - 1] == Types.TIMESTAMP) {
            // java.sql.Timestamp would move a time that daylight saving skips in our zone.
            try {
                LocalDateTime time = rows.getObject(column, LocalDateTime.class);
                return time == null ? null : Literal.TIMESTAMP.of(TIMESTAMP.format(time));
            } catch (SQLException | RuntimeException | AbstractMethodError unsupported) {
                types[column - 1] = Types.OTHER;
            }
        }
        Object value = rows.getObject(column);
        if (value == null || value instanceof String || value instanceof byte[]
            || value instanceof Boolean || value instanceof Long || value instanceof Double)
            return value;
        if (value instanceof Integer || value instanceof Short || value instanceof Byte)
            return ((Number) value).intValue();
        if (value instanceof Float) // Widening would add digits.
            return Double.valueOf(value.toString());
        if (value instanceof BigDecimal || value instanceof BigInteger)
            return Literal.DECIMAL.of(value.toString());
        if (value instanceof java.sql.Date)
            return Literal.DATE.of(value.toString());
        if (value instanceof Timestamp) {
            ZoneOffset offset = ZoneId.systemDefault().getRules().getOffset(((Timestamp) value).toInstant());
            return Literal.TIMESTAMP.of(value.toString() + offset);
        }
        if (value instanceof java.util.Date || value instanceof Temporal)
            return value.toString();
        if (value instanceof SQLXML)
            return ((SQLXML) value).getString();
        if (value instanceof Clob) {
            try (Reader reader = ((Clob) value).getCharacterStream()) {
                StringWriter text = new StringWriter();
                reader.transferTo(text);
                return text.toString();
            }
        }
        if (value instanceof Blob) {
            try (InputStream stream = ((Blob) value).getBinaryStream()) {
                return stream.readAllBytes();
            }
        }
        String text = rows.getString(column);
        if (text == null)
            throw new SQLException("The driver has no text for the value in column " + column);
        return text;
    }

    /** Ends the statement, whether or not it succeeded. */
    void finish() throws SQLException {
        try {
            if (statement != null)
                statement.close();
            else if (rows != null)
                rows.close();
        } finally {
            parameters.clear();
            statement = null;
            rows = null;
        }
    }

    void begin() throws SQLException {
        connection.setAutoCommit(false);
    }

    void commit() throws SQLException {
        connection.commit();
        connection.setAutoCommit(true);
    }

    void rollback() throws SQLException {
        connection.rollback();
        connection.setAutoCommit(true);
    }

    boolean isInTransaction() throws SQLException {
        return !connection.getAutoCommit();
    }

    void close() throws SQLException {
        try (Connection closing = connection) {
            if (closing != null && isInTransaction()) // Some drivers would commit.
                closing.rollback();
        }
    }

    /**
     * Ends the running statement and fails all later ones. Blocks. Interrupting the thread instead
     * would close the files of an embedded database for all of its users.
     */
    void cancel() throws SQLException, InterruptedException {
        isCanceled = true;
        // A request has no effect if it arrives just before the statement starts.
        for (int attempt = 0; attempt < CHECK_SECONDS * 10; ++attempt) {
            Statement running = statement;
            if (running == null)
                return;
            try {
                running.cancel();
            } catch (SQLException e) {
                break;
            }
            Thread.sleep(100);
        }
        connection.abort(Runnable::run);
    }

    private void checkCanceled() throws SQLException {
        if (isCanceled)
            throw new SQLRecoverableException("The statement was canceled");
    }

    /** Returns whether the request was at fault, rather than the connection or the server. */
    boolean isRejection(Throwable failure) {
        if (connection == null)
            return failure instanceof IllegalArgumentException;
        if (!(failure instanceof SQLException) || failure instanceof SQLTransientException
            || failure instanceof SQLRecoverableException
            || failure instanceof SQLNonTransientConnectionException)
            return false;
        // A connection failure, a rollback, a lack of resources, an operator, the system, a timeout.
        String state = ((SQLException) failure).getSQLState();
        if (state != null && state.matches("(08|40|53|57|58|HYT).*"))
            return false;
        // Not every driver reports a lost connection by its SQLState.
        try {
            return !connection.isClosed() && connection.isValid(CHECK_SECONDS);
        } catch (SQLException | AbstractMethodError unsupported) {
            return true;
        }
    }

    /** Returns whether a value does not fit its type or a constraint. */
    boolean isAboutData(Throwable failure) {
        if (!(failure instanceof SQLException))
            return false;
        SQLException rejection = (SQLException) failure;
        String state = String.valueOf(rejection.getSQLState());
        boolean isTooLargeForOracle = state.equals("72000") && rejection.getErrorCode() == 12899;
        return state.startsWith("22") || state.startsWith("23") || isTooLargeForOracle;
    }

    /** The text may contain passwords. */
    String describe(Throwable failure) {
        boolean isExplained = failure instanceof SQLException
            || (connection == null && failure instanceof IllegalArgumentException);
        if (isExplained && failure.getMessage() != null)
            return failure.getMessage();
        return failure.getCause() == null ? failure.toString() : failure + ": " + failure.getCause();
    }
}
