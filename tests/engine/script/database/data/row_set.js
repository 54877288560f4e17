// SPDX-License-Identifier: GPL-3.0-or-later
// Defines probe() for the lines of row_set.txt, with a SQLite connection in `db`.
db.executeUpdate('CREATE TABLE t (id INTEGER, name TEXT, amount DOUBLE, data BINARY, code TEXT)');
db.executeUpdate("INSERT INTO t VALUES (1, 'Ann', 1.5, x'4142', '12'), (2, NULL, 2, NULL, ' 300 '),"
                 + " (3, 'Cy', NULL, x'43', '4.50')");
function all(rows, column) {
    var values = [];
    for (rows.beforeFirst(); rows.next();)
        values.push(String(rows.getString(column)));
    return values.join('|');
}
// On Java 17, OIE's scripts can only pass a copy on, not call its methods.
function rest(copy, column) {
    var rows = new MirthCachedRowSet();
    rows.populate(copy);
    return all(rows, column);
}
function probe(statements) {
    var r = db.executeCachedQuery('SELECT * FROM t ORDER BY id');
    try {
        return String(eval(statements));
    } catch (e) {
        return e.javaException ? 'throws ' + e.javaException.getClass().getSimpleName() : 'throws';
    }
}
