// SPDX-License-Identifier: GPL-3.0-or-later
// Query results: a read-only java.sql.ResultSet, and OIE's MirthCachedRowSet, whose rows can be
// changed in memory. Loaded on the first query.
(function(kit) {
'use strict';

const {native, api, define, javaException, JavaDate, JavaMap} = kit;
const {Array, BigInt, Date, Map, Math, Number, Object, String, Symbol, TypeError} = kit.builtIns;
const {javaString, javaInteger, javaLong, javaDouble, kindOfJava, javaNumberText} = native;
const {int, long, isNumber, cannotConvert} = kit.calls;

const fail = (message) => { throw javaException('java.sql.SQLException', message); };
const mismatch = () => fail('Data Type Mismatch');
const javaClass = (name) => kit.java().use(name);

// Returns the object for the literal of a SqlDateValue.
const dateOf = (literal) => {
    const [name, text, time] = native.sqlDate(literal);
    if (name === 'LocalDateTime')
        return javaClass('java.time.LocalDateTime').parse(text);
    if (name === 'Time')
        return new Time(time, literal);
    const made = javaClass('java.sql.' + name)(time);
    return name === 'Timestamp' ? made.keep_(literal) : made;
};
const dateForScript = (literal) => {
    const date = dateOf(literal);
    if (!native.usesJvm() || !JavaDate.is(date))
        return date;
    const real = kit.jvm().findClass(date[kit.javaTag])(date.getTime());
    if (date[kit.javaTag] === 'java.sql.Timestamp')
        real.setNanos(date.getNanos());
    return real;
};
// A decimal or date in a result. Few scripts ask for its object, which is slow to make.
class Literal {
    constructor(isDate, text) { Object.assign(this, {isDate, text}); }
    object() {
        return this.isDate ? dateOf(this.text) : javaClass('java.math.BigDecimal')(this.text);
    }
    toString() {
        const [name, text] = this.isDate ? native.sqlDate(this.text) : ['', this.text];
        return name === 'Time' ? text.slice(0, 8) : text;
    }
}
const objectOf = (value) => (value instanceof Literal ? value.object() : value);

// Conversions of values that are not null. Those that return undefined have failed.

const textOf = (value) =>
    (kindOfJava(value) === 'Double' ? javaNumberText(value.valueOf()) : String(value));
const bytesOf = (value) => (native.isBytes(value) ? value : native.bytes(textOf(value)));
const isBoolean = (value) => typeof value.valueOf() === 'boolean';
const decimalPattern = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;
const realOf = (value) => {
    const text = textOf(value).trim();
    return decimalPattern.test(text) || /^[+-]?(Infinity|NaN)$/.test(text) ? Number(text)
                                                                           : undefined;
};
// Drivers drop a fraction, but a cached row set refuses it.
const wholeOf = (bits) => (value, isCached) => {
    let text = textOf(value).trim();
    if (!isCached)
        text = isBoolean(value)       ? String(Number(value.valueOf()))
            : /^[+-]?\d+$/.test(text) ? text
                                      : Math.trunc(realOf(value)).toFixed();
    if (!/^[+-]?\d+$/.test(text))
        return undefined;
    const number = BigInt(text.replace('+', '')), limit = 1n << BigInt(bits - 1);
    return number >= -limit && number < limit ? Number(text) + 0 : undefined;
};
const booleanOf = (value, isCached) => {
    if (isBoolean(value))
        return value.valueOf();
    if (realOf(value) !== undefined)
        return realOf(value) !== 0;
    const word = isCached ? null : /^(?:(t|true|y|yes|on)|f|false|n|no|off)$/i.exec(textOf(value));
    return word ? word[1] !== undefined : undefined;
};
const decimalOf = (value) => (decimalPattern.test(textOf(value).trim())
                                  ? javaClass('java.math.BigDecimal')(textOf(value).trim())
                                  : undefined);
// SQLite prints 15 digits, and always a decimal point.
const sqliteRealText = (value) => {
    const number = Number(value.toPrecision(15)), size = Math.abs(number);
    const text = size === 0 || (size >= 1e-4 && size < 1e15)
        ? String(number)
        : value.toExponential(14).replace(/\.?0*(e.)(\d+)$/,
                                          (all, e, digits) => e + digits.padStart(2, '0'));
    return text.replace(/^-?\d+(?=e|$)/, '$&.0');
};
// The getString() of a driver, unlike that of a cached row set, is mostly the server's text.
const driverTextOf = (value, database) => {
    const isPostgres = database === 'postgresql';
    if (database === 'sqlite' && kindOfJava(value) === 'Double')
        return sqliteRealText(value.valueOf());
    if (!isPostgres && database !== 'mysql' && database !== 'mariadb')
        return value instanceof Literal ? value.text : textOf(value);
    if (kindOfJava(value) === 'Boolean')
        return (isPostgres ? 'ft' : '01')[Number(value.valueOf())];
    if (kindOfJava(value) === 'Double' && database !== 'mysql') {
        const number = value.valueOf(), size = Math.abs(number);
        const isPlain = size === 0 || (size >= (isPostgres ? 1e-4 : 1e-15) && size < 1e15);
        const text = isPlain ? String(number) : number.toExponential();
        return isPostgres ? text.replace(/(e.)(\d)$/, '$10$2') : text.replace('e+', 'e');
    }
    if (!(value instanceof Literal))
        return textOf(value);
    if (!value.isDate)
        return isPostgres && value.text.includes('E') ? String(value.object().toPlainString())
                                                      : value.text;
    if (database === 'mysql')
        return value.text.replace('T', ' ').replace(/(:\d\d)(?:\.0+|(\.\d+))?(?:Z|[+-][\d:]+)?$/,
                                                    '$1$2');
    return isPostgres || !value.text.includes(' ') ? value.text : String(value);
};
// Dates and times in text are local unless they have an offset.
const timePattern =
    /^(\d{4}-\d\d-\d\d)?(?:[ T]?(\d\d:\d\d(?::\d\d)?)(\.\d{1,3})?\d* ?(?:(Z)|([+-]\d\d):?(\d\d)?)?)?$/;
const millisecondsOf = (value) => {
    if (JavaDate.is(value))
        return value.getTime();
    if (value instanceof Literal)
        return value.isDate ? native.sqlDate(value.text)[2] : NaN;
    const [all, day = '1970-01-01', clock = '00:00', fraction = '', utc = '', hours, minutes] =
        timePattern.exec(textOf(value)) ?? [];
    const zone = hours ? `${hours}:${minutes ?? '00'}` : utc;
    const time =
        all ? Date.parse(`${day}T${clock}${fraction && fraction.padEnd(4, '0')}${zone}`) : NaN;
    if (zone || Number.isNaN(time))
        return time;
    // Of two equal local times, JavaScript takes the first and Java the second.
    return native.sqlDate(`${day} ${clock.padEnd(8, ':00')}${fraction}`)?.[2] ?? time;
};
class Time extends JavaDate {
    #literal; // It can have more digits than the time.
    constructor(time, literal) {
        super(time);
        this.#literal = literal;
    }
    setTime(time) {
        super.setTime(time);
        this.#literal = undefined;
    }
    literal_() {
        return this.#literal
            ?? native.formatDate('HH:mm:ss.SSS', this.getTime()).replace('.000', '');
    }
    toString() { return javaString(native.formatDate('HH:mm:ss', this.getTime())); }
    getClass() { return kit.javaClassOf('java.sql.Time'); }
    [Symbol.toPrimitive](hint) {
        return hint === 'number' ? this.getTime() : String(this.toString());
    }
}
kit.define(Time.prototype, {[kit.javaTag]: 'java.sql.Time'});
// `fields` are those of java.util.Calendar that are copied if the script passes a calendar.
const temporal = (create, fields) => (value, isCached, calendar, database) => {
    // SQLite's driver stores a date as its milliseconds, and returns all of them.
    if (database === 'sqlite' && ['Integer', 'Long'].includes(kindOfJava(value)))
        return create(Number(value), null, true);
    const time = millisecondsOf(value);
    if (Number.isNaN(time))
        return undefined;
    // A calendar supplies only the zone that the value lacks.
    if (calendar === undefined
        || (!isCached && value instanceof Literal && /:.*[Z+-]/.test(value.text)))
        return create(time, value, isCached);
    const local = javaClass('java.util.Calendar').at_(time);
    // OIE would keep the calendar's other fields, which usually hold the current time.
    const target = calendar.clone();
    target.clear();
    for (const field of fields)
        target.set(field, local.get(field));
    return create(target.getTimeInMillis(), null, isCached);
};
const dayOf = (time, value, isCached) => javaClass('java.sql.Date')(
    isCached ? time : native.sqlDate(native.formatDate('yyyy-MM-dd', time))?.[2] ?? time);
const timestampOf = (time, value) => {
    const literal = value instanceof Literal ? value.text
        : JavaDate.is(value)                 ? value.literal_?.()
                                             : '';
    const made = javaClass('java.sql.Timestamp')(time);
    return /^\S+[ T]/.test(literal ?? '') ? made.keep_(literal.replace('T', ' ')) : made;
};
const dayFields = [1, 2, 5], clockFields = [11, 12, 13, 14];
const byteStream = (bytes) => javaClass('java.io.ByteArrayInputStream')(bytes);
const asciiStream = (value) => byteStream(native.bytes(textOf(value), 'US-ASCII'));
const reader = (value) =>
    (native.isBytes(value) ? javaClass('java.io.InputStreamReader')(byteStream(value))
                           : javaClass('java.io.StringReader')(textOf(value)));
// A Blob or a Clob, in which positions start at 1.
const largeObject = (type, content, slice, streams) => {
    const part = (position, length) => {
        const from = long(position) - 1;
        if (from < 0 || from > content.length || int(length) < 0)
            fail('Invalid position or length');
        return content.slice(from, from + int(length));
    };
    return Object.freeze(api.checkedMethods(
        'java.sql.' + type, `length free ${slice}:2 ${Object.keys(streams).join(' ')}`, {
            ...streams,
            length: () => content.length,
            free() {},
            getBytes: (position, length) => new kit.JavaBytes(part(position, length)),
            getSubString: (position, length) => javaString(part(position, length)),
        }));
};

// The getters by type, each with its conversion and its result for NULL.
const getters = {
    Object: [objectOf],
    String: [(value) => javaString(textOf(value))],
    NString: [(value) => javaString(textOf(value))],
    Boolean: [booleanOf, false],
    Byte: [wholeOf(8), 0],
    Short: [wholeOf(16), 0],
    Int: [wholeOf(32), 0],
    Long: [wholeOf(64), 0],
    Float: [(value) => realOf(value) && Math.fround(realOf(value)), 0],
    Double: [realOf, 0],
    BigDecimal: [(value, isCached, scale, database) => {
        const readsText = !isCached && database !== 'sqlite' && kindOfJava(value) === 'Double';
        const decimal = decimalOf(readsText ? driverTextOf(value, database) : value);
        return scale === undefined ? decimal : decimal?.setScale(scale);
    }],
    Date: [temporal(dayOf, dayFields)],
    Time: [temporal((time) => new Time(time), clockFields)],
    Timestamp: [temporal(timestampOf, [...dayFields, ...clockFields])],
    Bytes:
        [(value, isCached) => (isCached && !native.isBytes(value) ? mismatch() : bytesOf(value))],
    BinaryStream: [(value, isCached) => byteStream(getters.Bytes[0](value, isCached))],
    AsciiStream: [(value) => (native.isBytes(value) ? mismatch() : asciiStream(value))],
    CharacterStream: [reader],
    Blob:
        [(value) => (native.isBytes(value) ? largeObject('Blob', value, 'getBytes',
                                                         {getBinaryStream: () => byteStream(value)})
                                           : mismatch())],
    Clob: [(value) => (kindOfJava(value) === 'String'
                           ? largeObject('Clob', String(value), 'getSubString', {
                                 getCharacterStream: () => reader(value),
                                 getAsciiStream: () => asciiStream(value)
                             })
                           : mismatch())],
};

// The update methods by type, each with the conversion of its argument. `kind` is that of the
// values which the column already has; the drivers do not report the declared type.
const number = (convert) => (value, kind) => {
    const given = convert(value);
    if (given === null || kind === undefined)
        return given;
    if (kind === 'String')
        return javaString(textOf(given));
    if (kind === 'Decimal')
        return decimalOf(given) ?? mismatch();
    if (kind === 'Double')
        return javaDouble(realOf(given));
    const whole = ['Integer', 'Long'].includes(kind) ? wholeOf(64)(given, true) : undefined;
    return whole === undefined  ? mismatch()
        : whole === (whole | 0) ? javaInteger(whole)
                                : javaLong(whole);
};
const ranged = (name, limit) =>
    number((value) => (int(value) >= -limit && int(value) < limit ? javaInteger(int(value))
                                                                  : cannotConvert(value, name)));
const date = (value, kind) =>
    (value !== null && !JavaDate.is(value)             ? cannotConvert(value, 'a date')
         : ['String', 'Date'].includes(kind ?? 'Date') ? value
                                                       : mismatch());
const bytes = (value, kind) =>
    ((kind ?? 'bytes') !== 'bytes'                 ? mismatch()
         : value === null || native.isBytes(value) ? value
                                                   : new kit.JavaBytes(value));
const readUnits = (source, length) => Array.from({length: int(length)}, () => {
    const unit = Number(source.read());
    return unit < 0 ? fail('The stream is shorter than the given length') : unit;
});
const streamText = (source, kind, length) =>
    javaString(readUnits(source, length).map((unit) => String.fromCharCode(unit)).join(''));
const updaters = {
    Null: () => null,
    Object: (value) => kit.boxed(value),
    String: (value) => kit.text(value),
    Boolean: (value, kind) => (!isBoolean(value) ? cannotConvert(value, 'boolean')
                                   : (kind ?? 'Boolean') === 'Boolean' ? kit.boxed(value)
                                                                       : mismatch()),
    Byte: ranged('byte', 2 ** 7),
    Short: ranged('short', 2 ** 15),
    Int: ranged('int', 2 ** 31),
    Long: number((value) => javaLong(long(value))),
    Float: number((value) => javaDouble(Number(value))),
    Double: number((value) => javaDouble(Number(value))),
    BigDecimal: number((value) => (value === null ? null : decimalOf(value) ?? mismatch())),
    Date: date,
    Time: date,
    Timestamp: date,
    Bytes: bytes,
    BinaryStream: (source, kind, length) => bytes(readUnits(source, length), kind),
    AsciiStream: streamText,
    CharacterStream: streamText,
};

// `changes` has the values that replace the original ones, by column index.
const newRow = (original) =>
    ({original, changes: null, isUpdated: false, isInserted: false, isDeleted: false});
const cellOf = (row, index) =>
    (row.changes?.has(index) ? row.changes.get(index) : row.original[index]);
const cellsOf = (row) => row.original.map((value, index) => cellOf(row, index));
const discardChanges = (row) => Object.assign(row, {changes: null, isUpdated: false});

// The rows of a result and a position in them. Scripts do not see it.
class Cursor {
    at = -1; // The current row: -1 before the first, the row count after the last.
    insertion = null; // The insert row, while that is the current one.
    hasDeleted = false; // If false, no row needs to be skipped.
    hasWarned = false;
    wasNull = false;
    isClosed = false;
    settings = {};
    constructor(columns, rows, isCached, database, hasOwnZone) {
        Object.assign(this, {columns, rows, isCached, database, hasOwnZone});
    }
    // kit.warnOnce() alone would take a stack trace for each row.
    warnOnce(text) {
        if (!this.hasWarned)
            kit.warnOnce(text);
        this.hasWarned = true;
    }
    isVisible(row) { return !row.isDeleted || this.settings.ShowDeleted === true; }
    isOnRow() { return !this.insertion && this.at >= 0 && this.at < this.rows.length; }
    row() { return this.isOnRow() ? this.rows[this.at] : fail('Invalid cursor position'); }
    // Returns the position that is `count` visible rows away from `from`.
    after(from, count) {
        let at = from;
        for (let left = Math.abs(count); left > 0;) {
            at += Math.sign(count);
            if (at < 0 || at >= this.rows.length)
                return at < 0 ? -1 : this.rows.length;
            left -= this.isVisible(this.rows[at]) ? 1 : 0;
        }
        return at;
    }
    move(from, count) {
        if (this.insertion)
            fail('Invalid cursor position');
        this.at = this.after(from, count);
        return this.isOnRow();
    }
    indexOf(column) {
        if (isNumber(column)) {
            return int(column) >= 1 && int(column) <= this.columns.length
                ? int(column) - 1
                : fail('Invalid column index');
        }
        const name = String(column).toLowerCase();
        const index = this.columns.findIndex((candidate) => candidate.toLowerCase() === name);
        return index < 0 ? fail('Column Not Found') : index;
    }
    read(column) {
        const value = cellOf(this.insertion ?? this.row(), this.indexOf(column));
        this.wasNull = value === null;
        return value === undefined ? fail('No value has been inserted') : value;
    }
    write(column, convert) {
        const index = this.indexOf(column), row = this.insertion ?? this.row();
        const sample = this.rows.find((each) => each.original[index] !== null)?.original[index];
        const kind = sample instanceof Literal
            ? (sample.isDate ? 'Date' : 'Decimal')
            : sample && (native.isBytes(sample) ? 'bytes' : kindOfJava(sample) || undefined);
        (row.changes ??= new Map()).set(index, convert(kind));
    }
}

// Like api.checkedMethods(). What is not supported here works with a JDBC driver.
const checkedMethods = (className, list, methods) => {
    const checked = api.checkedMethods(className, list, methods);
    // The last entry of a name decides.
    const marks = new Map(Array.from(list.matchAll(/(!?)(\w+)\S*/g), (at) => [at[2], at[1]]));
    for (const [name] of [...marks].filter(([, mark]) => mark)) {
        checked[name] = (...args) => api.unsupported(
            className + '.' + name, args,
            "it needs the database's JDBC driver in one of the channel's resources");
        checked[name].takes_ = () => false; // For inventory() in java/classes.js.
    }
    return checked;
};
const metaDataOf = (columns) => {
    const nameOf = (index) => javaString(columns[int(index) - 1] ?? fail('Invalid column index'));
    return Object.freeze(define(
        checkedMethods(
            'java.sql.ResultSetMetaData',
            `getColumnCount getColumnName:1 getColumnLabel:1 !getColumnType
            !getColumnTypeName !getColumnClassName !getColumnDisplaySize !getPrecision !getScale
            !getTableName !getSchemaName !getCatalogName !isNullable !isAutoIncrement
            !isCaseSensitive !isCurrency !isSearchable !isSigned !isReadOnly !isWritable
            !isDefinitelyWritable`,
            {getColumnCount: () => columns.length, getColumnName: nameOf, getColumnLabel: nameOf}),
        {columnCount: columns.length}));
};
// Reads the remaining rows of any result set, including one of the JVM.
const readAll = (result) => {
    const metaData = result.getMetaData();
    const columns = Array.from({length: metaData.getColumnCount()},
                               (_, i) => String(metaData.getColumnLabel(i + 1)));
    const rows = [];
    while (result.next())
        rows.push(columns.map((_, i) => result.getObject(i + 1)));
    return [columns, rows];
};

// The methods take the cursor as their first argument.
const reading = {
    next: (c) =>
        (c.isCached && c.at >= c.rows.length ? fail('Invalid cursor position') : c.move(c.at, 1)),
    previous: (c) => c.move(c.at, -1),
    first: (c) => c.rows.length > 0 && c.move(-1, 1),
    last: (c) => c.rows.length > 0 && c.move(c.rows.length, -1),
    absolute: (c, row) =>
        (c.isCached && int(row) === 0 ? fail('absolute : Invalid cursor position')
                                      : c.move(int(row) < 0 ? c.rows.length : -1, int(row))),
    relative: (c, count) =>
        (c.isCached && !c.isOnRow() ? fail('relative : Invalid cursor operation')
                                    : c.move(c.at, int(count))),
    beforeFirst(c) { c.move(-1, 0); },
    afterLast(c) { c.move(c.rows.length || c.at, 0); },
    isBeforeFirst: (c) => !c.insertion && c.rows.length > 0 && c.at < 0,
    isAfterLast: (c) => !c.insertion && c.rows.length > 0 && c.at >= c.rows.length,
    isFirst: (c) => c.isOnRow() && c.at === c.after(-1, 1),
    isLast: (c) => c.isOnRow() && c.at === c.after(c.rows.length, -1),
    getRow: (c) => (!c.isOnRow() || !c.isVisible(c.row()) ? 0
                        : c.hasDeleted ? c.rows.slice(0, c.at + 1).filter(c.isVisible, c).length
                                       : c.at + 1),
    size: (c) => c.rows.length,
    close(c) { c.isClosed = true; },
    isClosed: (c) => c.isClosed,
    wasNull: (c) => c.wasNull,
    findColumn: (c, label) => c.indexOf(String(label)) + 1,
    getMetaData: (c) => metaDataOf(c.columns),
    getWarnings: () => null,
    clearWarnings() {},
    getFetchDirection: () => 1000,
    getFetchSize: (c) => c.settings.FetchSize ?? 0,
    // JDBC defines this as a hint, and all rows have been fetched.
    setFetchSize(
        c, rows) { c.settings.FetchSize = int(rows) < 0 ? fail('Invalid fetch size') : int(rows); },
    getType: () => 1004,
    getConcurrency: (c) => (c.isCached ? 1008 : 1007),
};
for (const [type, [convert, ifNull = null]] of Object.entries(getters)) {
    reading['get' + type] = (c, column, option) => {
        const value = c.read(column);
        return value === null ? ifNull
                              : convert(value, c.isCached, option, c.database)
                ?? fail(`get${type} failed on the value in column ${c.indexOf(column) + 1}`);
    };
}

// A result does not have the types of its columns, so these look like a double and a BOOLEAN.
const mayBeMoneyOrBit = (value) => kindOfJava(value) === 'Boolean'
    || (kindOfJava(value) === 'Double' && Number(value.valueOf().toFixed(2)) === value.valueOf());
const {getString, getTimestamp} = reading;
reading.getString = reading.getNString = (c, column) => {
    if (c.isCached || c.read(column) === null)
        return getString(c, column);

    const value = c.read(column);
    if (c.database === 'postgresql' && mayBeMoneyOrBit(value)) {
        c.warnOnce('If getString() reads a MONEY or BIT(1) column here, cast that to text. ' +
                   'It gives 1.5 and t, where OIE gives $1.50 and 1.');
    }
    return javaString(driverTextOf(value, c.database));
};
reading.getTimestamp = (c, column, calendar) => {
    const value = c.read(column);
    const isDateTime = value instanceof Literal && value.text.includes('T');
    if (c.hasOwnZone && isDateTime && calendar === undefined) {
        c.warnOnce("getTimestamp() did not convert a DATETIME from the server's time zone. " +
                   'Use getObject(), or set treatMysqlDatetimeAsTimestamp=true.');
    }
    return getTimestamp(c, column, calendar);
};

const rowSetOf = (c, rows, at = -1) => {
    const made = new RowSet();
    Object.assign(cursorOf(made), {
        columns: c.columns,
        hasOwnZone: c.hasOwnZone,
        rows,
        at,
        hasDeleted: true,
        settings: {...c.settings}
    });
    return made;
};
const copyOf = (c) => rowSetOf(
    c, c.rows.map((row) => ({...row, changes: row.changes && new Map(row.changes)})), c.at);
const clear = (c) => { Object.assign(c, {rows: [], at: -1, insertion: null}); };
const changing = {
    close: clear,
    release: clear,
    populate(c, result) {
        const [columns, rows] = readAll(result ?? fail('Invalid ResultSet object supplied'));
        Object.assign(c, {columns, rows: rows.map(newRow), at: -1, insertion: null});
        c.hasOwnZone = result instanceof ResultSet && cursorOf(result).hasOwnZone;
    },
    toCollection: (c, column) => kit.listOf(
        c.rows.filter(c.isVisible, c)
            .map((row) => (column === undefined ? kit.listOf(cellsOf(row).map(objectOf))
                                                : objectOf(cellOf(row, c.indexOf(column)))))),
    createCopy: copyOf,
    createCopyNoConstraints: copyOf,
    createCopySchema: (c) => rowSetOf(c, []),
    createShared: (c) => rowSetOf(c, c.rows, c.at),
    getOriginal: (c) => rowSetOf(c, c.rows.map((row) => newRow(row.original))),
    getOriginalRow: (c) => rowSetOf(c, [newRow(c.row().original)]),
    setOriginalRow(c) {
        const row = c.row();
        if (row.isUpdated)
            Object.assign(row, {original: cellsOf(row), changes: null, isUpdated: false});
        row.isInserted = false;
        if (row.isDeleted)
            c.rows.splice(c.at, 1);
    },
    restoreOriginal(c) {
        Object.assign(c, {rows: c.rows.filter((row) => !row.isInserted), at: -1, insertion: null});
        for (const row of c.rows)
            (row.isUpdated ? discardChanges(row) : row).isDeleted = false;
    },
    rowUpdated: (c) => c.row().isUpdated,
    rowInserted: (c) => c.row().isInserted,
    rowDeleted: (c) => c.row().isDeleted,
    columnUpdated: (c, column) => c.row().changes?.has(c.indexOf(column)) ?? false,
    updateRow(c) { c.row().isUpdated = c.row().changes !== null; },
    refreshRow(c) { discardChanges(c.row()); },
    cancelRowUpdates(c) {
        if (c.row().isUpdated)
            discardChanges(c.row());
    },
    deleteRow(c) { c.row().isDeleted = c.hasDeleted = true; },
    undoDelete(c) {
        if (c.settings.ShowDeleted)
            c.row().isDeleted = false;
    },
    moveToInsertRow(c) { c.insertion = newRow(c.columns.map(() => undefined)); },
    moveToCurrentRow(c) { c.insertion = null; },
    // The new row follows the current one.
    insertRow(c) {
        const values = cellsOf(c.insertion ?? fail('Failed on insert row'));
        c.rows.splice(c.at + 1, 0,
                      {...newRow(values.map((value) => value ?? null)), isInserted: true});
    },
    undoInsert(c) {
        if (!c.row().isInserted)
            fail('Illegal operation on non-inserted row');
        c.rows.splice(c.at, 1);
    },
    // As in OIE, this accepts only an inserted row.
    undoUpdate(c) {
        c.insertion = null;
        changing.undoInsert(c);
    },
    getShowDeleted: (c) => c.settings.ShowDeleted ?? false,
    setShowDeleted(c, isOn) { c.settings.ShowDeleted = updaters.Boolean(isOn).valueOf(); },
    isReadOnly: (c) => c.settings.ReadOnly ?? true,
    setReadOnly(c, isOn) { c.settings.ReadOnly = updaters.Boolean(isOn).valueOf(); },
    getTableName: (c) => c.settings.TableName ?? null,
    setTableName(
        c, name) { c.settings.TableName = kit.text(name) ?? fail('Table name cannot be null'); },
};
for (const [type, convert] of Object.entries(updaters)) {
    changing['update' + type] = (c, column, value, length) =>
        c.write(column, (kind) => convert(value, kind, length));
}
// The settings for a connection of its own, which a row set never has.
const fixedSettings = [
    ['Command DataSourceName KeyColumns Password Statement TypeMap Url Username', null],
    ['MaxFieldSize MaxRows PageSize QueryTimeout', 0],
    ['TransactionIsolation', 2],
    ['EscapeProcessing', true],
];
for (const [names, value] of fixedSettings) {
    for (const name of names.split(' '))
        changing['get' + name] = () => value;
}

class ResultSet {
    #cursor;
    // Takes a result of database_natives.cpp, and the properties of its connection.
    constructor([columns, rows] = [[], []], {database = '', hasOwnZone = false} = {}) {
        for (const row of rows) {
            for (let i = 0; i < row.length; ++i) {
                if (Array.isArray(row[i]))
                    row[i] = new Literal(...row[i]);
            }
        }
        this.#cursor =
            new Cursor(columns, rows.map(newRow), new.target === RowSet, database, hasOwnZone);
    }
    static cursorOf(result) { return result.#cursor; }
}
const {cursorOf} = ResultSet;
delete ResultSet.cursorOf;
class RowSet extends ResultSet {}
const addMethods = (type, className, list, methods) => {
    const bound = Object.entries(methods).map(
        ([name, method]) => [name, function(...args) { return method(cursorOf(this), ...args); }]);
    const checked = checkedMethods(className, list, Object.fromEntries(bound));
    define(checked, {getClass: () => kit.javaClassOf(className)});
    // As in Rhino, rows.row is rows.getRow(). A getter with a column is no property.
    for (const [getter, method] of Object.entries(methods)) {
        const [, initial, rest] = /^(?:get|is)([A-Z])(.*)$/.exec(getter) ?? [];
        const name = initial && initial.toLowerCase() + rest;
        if (name && method.length <= 1 && !kit.hasMember(checked, name))
            Object.defineProperty(type.prototype, name,
                                  {get: checked[getter], set: checked['set' + initial + rest]});
    }
    Object.freeze(define(kit.calls.watchMethods(type.prototype), checked));
};
const suffixed = (names, suffix) => names.replace(/\w+/g, '$&' + suffix);
const unsupported = (names) => names.replace(/\w+/g, '!$&');
const readingList = `next previous first last absolute:1 relative:1 beforeFirst afterLast
    isBeforeFirst isAfterLast isFirst isLast getRow size close isClosed wasNull findColumn:1
    getMetaData getWarnings clearWarnings getFetchDirection getFetchSize setFetchSize:1 getType
    getConcurrency ${Object.keys(getters).map((type) => `get${type}:1`).join(' ')}
    getObject:1,!2 ${suffixed('getBigDecimal getDate getTime getTimestamp', ':1,2')}`;
const changingList = `${Object.keys(changing).join(' ')} populate:1,!2 toCollection:0,1
    ${Object.keys(updaters).map((type) => `update${type}:2`).join(' ')} updateObject:2,!3
    ${suffixed('updateNull columnUpdated setShowDeleted setReadOnly setTableName', ':1')}
    ${suffixed('updateAsciiStream updateBinaryStream updateCharacterStream', ':!2,3')}`;
// These types cannot occur in a result.
const otherTypes = 'Array NCharacterStream NClob Ref RowId SQLXML';
const unsupportedList = unsupported(`${otherTypes.replace(/\w+/g, 'get$& update$&')} getURL
    getUnicodeStream updateBlob updateClob updateNString getCursorName getHoldability isWrapperFor
    unwrap setFetchDirection`);
// These prepare or run a command, write rows back or notify listeners.
const connectedList =
    unsupported(`${
                `${otherTypes} ${Object.keys(getters).join(' ')} Null URL Command
    Concurrency DataSourceName EscapeProcessing KeyColumns MatchColumn MaxFieldSize MaxRows MetaData
    PageSize Password QueryTimeout SyncProvider TransactionIsolation Type TypeMap Url
    Username`.replace(/\w+/g,
                      'set$&')} acceptChanges addRowSetListener clearParameters commit execute
    getMatchColumnIndexes getMatchColumnNames getRowSetWarnings getSyncProvider nextPage previousPage
    removeRowSetListener rollback rowSetPopulated unsetMatchColumn`);
addMethods(RowSet, 'com.mirth.connect.server.userutil.MirthCachedRowSet',
           `${readingList} ${changingList} ${unsupportedList} ${connectedList} !isClosed`,
           {...reading, ...changing});
addMethods(ResultSet, 'java.sql.ResultSet',
           `${unsupported(Object.keys(changing).join(' '))} ${readingList} ${unsupportedList}`,
           reading);

// Returns the rows of a Database Reader's script, each as alternating names and values.
const flatRows = (result) => {
    const refuse =
        () => { throw new TypeError('The script must return a ResultSet or a List of Maps'); };
    const rows = [],
          contentOf = (value) => (native.usesJvm() ? kit.jdbc().contentOf(value) : value);
    const add = (pairs) => rows.push(
        pairs.flatMap(([name, value]) => [String(name).toLowerCase(), contentOf(value ?? null)]));
    if (typeof result?.getMetaData === 'function') {
        const [labels, values] = readAll(result);
        for (const row of values)
            add(labels.map((label, i) => [label, row[i]]));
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

// For inventory() in java/classes.js.
const samples = () => ({
    'java.sql.ResultSetMetaData': metaDataOf([]),
    'javax.sql.rowset.CachedRowSet': RowSet.prototype,
});

return {samples, ResultSet, RowSet, MirthCachedRowSet: RowSet, ResultMap, flatRows, dateForScript};
})
