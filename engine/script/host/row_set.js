// SPDX-License-Identifier: GPL-3.0-or-later
// Query results as a javax.sql.rowset.CachedRowSet. Loaded on the first query.
(function(kit) {
'use strict';

const {native, api, javaException, JavaDate, JavaMap} = kit;
const {Array, Date, Math, Number, Object, String, TypeError} = kit.builtIns;
const {javaString, kindOfJava, javaNumberText} = native;

const fail = (message) => { throw javaException('java.sql.SQLException', message); };
const numberOf = (value) => (value === null                             ? 0
                                 : typeof value.valueOf() === 'boolean' ? Number(value.valueOf())
                                                                        : Number(value.valueOf()));
const wholeOf = (value) => Math.trunc(numberOf(value));
const dateOf = (value) => {
    if (value === null || JavaDate.is(value))
        return value;
    const time = Date.parse(String(value).replace(' ', 'T'));
    return Number.isNaN(time) ? fail('No date: ' + value) : new JavaDate(time);
};

const javaObject = (className, value) => (value === null ? null : kit.java().use(className)(value));
const sqlDate = (className, value) => javaObject(className, dateOf(value)?.getTime() ?? null);

class RowSet {
    #columns;
    #rows;
    #at = -1; // The current row: -1 before the first, the row count after the last.
    #wasNull = false;
    constructor([columns, rows]) {
        this.#columns = columns;
        this.#rows = rows;
    }
    #moveTo(index) {
        this.#at = Math.max(-1, Math.min(index, this.#rows.length));
        return this.#at >= 0 && this.#at < this.#rows.length;
    }
    next() { return this.#moveTo(this.#at + 1); }
    previous() { return this.#moveTo(this.#at - 1); }
    first() { return this.#moveTo(0); }
    last() { return this.#moveTo(this.#rows.length - 1); }
    absolute(row) { return this.#moveTo(row > 0 ? row - 1 : this.#rows.length + Number(row)); }
    relative(rows) { return this.#moveTo(this.#at + Number(rows)); }
    beforeFirst() { this.#at = -1; }
    afterLast() { this.#at = this.#rows.length; }
    isBeforeFirst() { return this.#rows.length > 0 && this.#at < 0; }
    isAfterLast() { return this.#rows.length > 0 && this.#at >= this.#rows.length; }
    isFirst() { return this.#rows.length > 0 && this.#at === 0; }
    isLast() { return this.#rows.length > 0 && this.#at === this.#rows.length - 1; }
    getRow() { return this.#at >= 0 && this.#at < this.#rows.length ? this.#at + 1 : 0; }
    size() { return this.#rows.length; }
    close() {}
    wasNull() { return this.#wasNull; }
    findColumn(column) {
        if (typeof column === 'number' ||
            ['Integer', 'Long', 'Double'].includes(kindOfJava(column))) {
            const number = Number(column.valueOf());
            return number >= 1 && number <= this.#columns.length ? number
                                                                 : fail('Invalid column index');
        }
        const name = String(column).toLowerCase();
        const index = this.#columns.findIndex((candidate) => candidate.toLowerCase() === name);
        return index < 0 ? fail('Invalid column name') : index + 1;
    }
    getObject(column) {
        const index = this.findColumn(column) - 1;
        if (this.getRow() === 0)
            fail('Invalid cursor position');
        const value = this.#rows[this.#at][index];
        this.#wasNull = value === null;
        return value;
    }
    getString(column) {
        const value = this.getObject(column);
        return value === null
            ? null
            : javaString(kindOfJava(value) === 'Double' ? javaNumberText(value.valueOf())
                                                        : String(value));
    }
    getNString(column) { return this.getString(column); }
    getByte(column) { return wholeOf(this.getObject(column)); }
    getInt(column) { return wholeOf(this.getObject(column)); }
    getLong(column) { return wholeOf(this.getObject(column)); }
    getShort(column) { return wholeOf(this.getObject(column)); }
    getDouble(column) { return numberOf(this.getObject(column)); }
    getFloat(column) { return numberOf(this.getObject(column)); }
    getBigDecimal(column) { return javaObject('java.math.BigDecimal', this.getString(column)); }
    getBoolean(column) {
        const value = this.getObject(column);
        return value !== null &&
            ['true', 't', '1', 'y', 'yes'].includes(String(value).toLowerCase());
    }
    getDate(column) { return sqlDate('java.sql.Date', this.getObject(column)); }
    getTime(column) { return dateOf(this.getObject(column)); }
    getTimestamp(column) { return sqlDate('java.sql.Timestamp', this.getObject(column)); }
    getBytes(column) {
        const value = this.getObject(column);
        return value === null || native.isBytes(value) ? value : native.bytes(String(value));
    }
    getBinaryStream(column) {
        return javaObject('java.io.ByteArrayInputStream', this.getBytes(column));
    }
    getCharacterStream(column) {
        return javaObject('java.io.StringReader', this.getString(column));
    }
    toCollection(column) {
        const index = this.findColumn(column) - 1;
        return kit.listOf(this.#rows.map((row) => row[index]));
    }
    getMetaData() {
        const columns = this.#columns;
        const nameOf = (index) =>
            (index >= 1 && index <= columns.length ? javaString(columns[index - 1])
                                                   : fail('Invalid column index'));
        return Object.freeze(
            {getColumnCount: () => columns.length, getColumnName: nameOf, getColumnLabel: nameOf});
    }
}
// A result is a read-only copy, so the methods that change or reload it are not supported.
const valueTypes =
    `Array AsciiStream BigDecimal BinaryStream Blob Boolean Byte Bytes CharacterStream
    Clob Date Double Float Int Long NCharacterStream NClob NString Object Ref RowId SQLXML Short
    String Time Timestamp`;
const settings = `Command Concurrency DataSourceName EscapeProcessing FetchDirection FetchSize
    KeyColumns MaxFieldSize MaxRows OriginalRow PageSize Password QueryTimeout ShowDeleted
    SyncProvider TableName TransactionIsolation Type TypeMap URL Url Username`;
const otherMethods = `${valueTypes.replace(/\w+/g, 'get$& set$& update$&')}
    ${settings.replace(/\w+/g, 'get$& set$&')} acceptChanges addRowSetListener cancelRowUpdates
    clearParameters clearWarnings columnUpdated commit createCopy createCopyNoConstraints
    createCopySchema createShared deleteRow execute getCursorName getHoldability
    getMatchColumnIndexes getMatchColumnNames getOriginal getRowSetWarnings getStatement
    getUnicodeStream getWarnings insertRow isClosed isReadOnly isWrapperFor moveToCurrentRow
    moveToInsertRow nextPage populate previousPage refreshRow release removeRowSetListener
    restoreOriginal rollback rowDeleted rowInserted rowSetPopulated rowUpdated setMatchColumn
    setMetaData setNull setReadOnly undoDelete undoInsert undoUpdate unsetMatchColumn unwrap
    updateNull updateRow`;
for (const name of otherMethods.split(/\s+/).filter((each) => !(each in RowSet.prototype))) {
    const target = 'com.mirth.connect.server.userutil.MirthCachedRowSet.' + name;
    kit.define(RowSet.prototype, {[name]: (...args) => api.unsupported(target, args)});
}
kit.define(RowSet.prototype, {get metaData() { return this.getMetaData(); }});
Object.freeze(api.checkMethods('MirthCachedRowSet', RowSet.prototype));

// Returns the rows of a Database Reader's script, each as alternating names and values.
const flatRows = (result) => {
    const refuse =
        () => { throw new TypeError('The script must return a ResultSet or a List of Maps'); };
    const rows = [];
    const add = (pairs) =>
        rows.push(pairs.flatMap(([name, value]) => [String(name).toLowerCase(), value ?? null]));
    if (result instanceof RowSet) {
        const columns = result.getMetaData();
        const labels =
            Array.from({length: columns.getColumnCount()}, (_, i) => columns.getColumnLabel(i + 1));
        while (result.next())
            add(labels.map((label, i) => [label, result.getObject(i + 1)]));
    } else if (Array.isArray(result)) {
        for (const map of result) {
            if (map?.isJavaMap === true)
                add(Array.from(map.entrySet(), (entry) => [entry.getKey(), entry.getValue()]));
            else if (map && Object.getPrototypeOf(map) === Object.prototype)
                add(Object.entries(map));
            else
                refuse();
        }
    } else if (result !== null && result !== undefined) {
        refuse();
    }
    return rows;
};

// A row for the post-process script. Its keys are in lower case and match in any case.
class ResultMap extends JavaMap {
    get(key) { return super.get(String(key).toLowerCase()); }
    containsKey(key) { return super.containsKey(String(key).toLowerCase()); }
}
Object.freeze(ResultMap.prototype);

return {RowSet, MirthCachedRowSet: RowSet, ResultMap, flatRows};
})
