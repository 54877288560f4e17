// SPDX-License-Identifier: GPL-3.0-or-later
// The part of Joda-Time that channels use, on java.time. See classes.js and time.js.
(function(kit) {
'use strict';

const {native, java, define, JavaDate} = kit;
const {Date, Math, Number, Object, RegExp, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared} = kit.calls;
const [Instant, JavaLocalDate, LocalDateTime, ZoneId, ZoneOffset, ChronoUnit, JavaFormatter] = [
    'Instant', 'LocalDate', 'LocalDateTime', 'ZoneId', 'ZoneOffset', 'temporal.ChronoUnit',
    'format.DateTimeFormatter'
].map((name) => java.type('java.time.' + name));
const invalid = (message) => fail('java.lang.IllegalArgumentException', message);
const noHash = {
    hashCode() { return refuse('it depends on the internals of Joda-Time'); }
};

java.throwables({
    'org.joda.time.IllegalFieldValueException': 'java.lang.IllegalArgumentException',
    'org.joda.time.IllegalInstantException': 'java.lang.IllegalArgumentException',
});
// Returns what `make` does, with Joda's exception for a field that is out of range.
const checkedFields = (make) => {
    try {
        return make();
    } catch (error) {
        if (!java.isThrowable(error.javaException, 'java.time.DateTimeException'))
            throw error;
        return fail('org.joda.time.IllegalFieldValueException', error.javaException.getMessage());
    }
};

class DateTimeZone {
    static construct = null;
    constructor(zone) { define(this, {zone_: zone}); }
    static forID(id) {
        if (/^(UTC|[+-]00(:?00)?)$/.test(id))
            return DateTimeZone.UTC;
        if (/^[+-]([01]\d|2[0-3])[\d:.,]*$/.test(id))
            return /^[+-](0\d|1[0-7])(:?[0-5]\d)?$/.test(id)
                ? new DateTimeZone(ZoneOffset.of(id))
                : refuse('the offset has an unusual form');
        if (/^[+-]/.test(id) || !native.zoneExists(id))
            invalid("The datetime zone id '" + id + "' is not recognised");
        // Joda replaces an alias with the ID that it stands for.
        return /^(Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific|Etc)\//.test(id)
            ? new DateTimeZone(ZoneId.of(id))
            : refuse('the ID is an alias');
    }
    static getDefault() { return new DateTimeZone(ZoneId.systemDefault()); }
    getID() { return this.zone_.id_; }
    equals(other) { return other instanceof DateTimeZone && other.zone_.id_ === this.zone_.id_; }
    toString() { return this.zone_.id_; }
    static UTC = new DateTimeZone(ZoneId.of('UTC'));
}
const zoneOf = (zone) => (zone ? zone.zone_ : ZoneId.systemDefault());
// Unlike java.time, Joda rejects a local time that the zone skips.
const existing = (local, zone) => {
    const time = local.atZone(zone);
    return time.toLocalDateTime().equals(local)
        ? time
        : fail('org.joda.time.IllegalInstantException',
               'Illegal instant due to time zone offset transition (' + zone + '): ' + local);
};
const localOf = (year, month, day, hour = 0, minute = 0, second = 0, milli = 0) =>
    checkedFields(() => LocalDateTime.of(year, month, day, hour, minute, second,
                                         Math.max(-1, Math.min(milli, 1000)) * 1e6));

// Parsed text is a local time and, if the text has one, an offset.
const isoText =
    /^(\d{4})(?:-(\d\d?)(?:-(\d\d?))?)?(?:T(\d\d?)(?::(\d\d?)(?::(\d\d?)(?:[.,](\d+))?)?)?(Z|[+-]\d\d(?::?\d\d)?)?)?$/;
// Joda also reads week dates, ordinal dates, long years and times alone, but nothing beyond this.
const anyIsoText = /^(?=.)([+-]?\d{1,9}(-W?\d{1,3}(-\d\d?)?)?)?(T[\d:.,]*(Z|[+-][\d:.,]+)?)?$/i;
const readIso = (text) => {
    if (!anyIsoText.test(text))
        invalid('Invalid format: "' + text + '"');
    const [, year, month = 1, day = 1, hour = 0, minute = 0, second = 0, fraction = '', offset] =
        isoText.exec(text) || refuse('the text is not an ISO 8601 calendar date');
    return {
        local: localOf(
            ...[year, month, day, hour, minute, second, fraction.padEnd(3, '0').slice(0, 3)].map(
                Number)),
        offset: offset && ZoneOffset.of(offset)
    };
};
const inZone = ({local, offset}, zone) =>
    (offset ? local.atOffset(offset).atZoneSameInstant(zone) : existing(local, zone));
const timeOf = (value, zone) => {
    if (value instanceof DateTime)
        return zone ? value.time_.withZoneSameInstant(zone.zone_) : value.time_;
    if (typeof value === 'string')
        return inZone(readIso(value), zoneOf(zone));
    const time = Instant.ofEpochMilli(typeof value === 'number' ? value : value.getTime())
                     .atZone(zoneOf(zone));
    return time.offset_ % 60 === 0 ? time
                                   : refuse("Joda-Time's own data for local mean time differs");
};

class DateTime {
    static implements = ['org.joda.time.ReadableInstant', 'java.lang.Comparable'];
    static construct = (...args) => {
        const zone = args.at(-1) instanceof DateTimeZone ? args.pop() : undefined;
        return new DateTime(args.length > 1 ? existing(localOf(...args), zoneOf(zone))
                                            : timeOf(args[0] ?? native.uniqueTime(), zone));
    };
    constructor(time) { define(this, {time_: time}); }
    static now(...zone) { return DateTime.construct(...zone); }
    static parse(text, formatter) {
        if (formatter)
            return formatter.parseDateTime(text);
        const parsed = readIso(text);
        return new DateTime(inZone(parsed,
                                   parsed.offset?.seconds_ === 0 ? DateTimeZone.UTC.zone_
                                                                 : parsed.offset || zoneOf()));
    }
    // Units of dates keep the local time, and prefer the earlier of two offsets.
    moved_(count, unit) {
        return new DateTime(
            unit.isDateBased() && count !== 0
                ? this.time_.toLocalDateTime().plus(count, unit).atZone(this.time_.zone_)
                : this.time_.plus(count, unit));
    }
    getMillis() { return this.time_.toInstant().toEpochMilli(); }
    getHourOfDay() { return this.time_.getHour(); }
    getMinuteOfHour() { return this.time_.getMinute(); }
    getSecondOfMinute() { return this.time_.getSecond(); }
    getMillisOfSecond() { return this.time_.getNano() / 1e6; }
    withZone(zone) { return new DateTime(timeOf(this, zone)); }
    withTimeAtStartOfDay() {
        return new DateTime(this.time_.toLocalDate().atStartOfDay(this.time_.zone_));
    }
    isBefore(other) { return this.time_.isBefore(timeOf(other)); }
    isAfter(other) { return this.time_.isAfter(timeOf(other)); }
    isBeforeNow() { return this.getMillis() < Date.now(); }
    isAfterNow() { return this.getMillis() > Date.now(); }
    compareTo(other) { return this.time_.order_(other.time_); }
    equals(other) { return other instanceof DateTime && other.time_.equals(this.time_); }
    toDate() { return new JavaDate(this.getMillis()); }
    toLocalDate() { return new LocalDate(this.time_.toLocalDate()); }
    toString(format = isoFormat("yyyy-MM-dd'T'HH:mm:ss.SSSZZ")) { return printed(this, format); }
}
class LocalDate {
    static construct = (first = Date.now(), ...rest) => {
        if (typeof first === 'string' && first.includes('T') && anyIsoText.test(first))
            refuse('the text has a time');
        const time = rest.length > 0    ? localOf(first, ...rest)
            : typeof first === 'string' ? readIso(first).local
                                        : timeOf(first);
        return new LocalDate(JavaLocalDate.from(time));
    };
    constructor(date) { define(this, {time_: date}); }
    static now() { return LocalDate.construct(); }
    moved_(count, unit) { return new LocalDate(this.time_.plus(count, unit)); }
    isBefore(other) { return this.time_.isBefore(other.time_); }
    isAfter(other) { return this.time_.isAfter(other.time_); }
    equals(other) { return other instanceof LocalDate && other.time_.equals(this.time_); }
    toString(format = isoFormat('yyyy-MM-dd')) { return printed(this, format); }
}
const printed = (value, format) =>
    String((typeof format === 'string' ? DateTimeFormat.forPattern(format) : format).print(value));
const dateWords = ['Years', 'Months', 'Weeks', 'Days'];
const sharedSignatures = {
    toString: '| String | JodaDateTimeFormatter'
};
for (const [type, words] of [[LocalDate, dateWords],
                             [DateTime, [...dateWords, 'Hours', 'Minutes', 'Seconds', 'Millis']]]) {
    define(type.prototype, {
        ...noHash,
        getYear() { return this.time_.getYear(); },
        getMonthOfYear() { return this.time_.getMonthValue(); },
        getDayOfMonth() { return this.time_.getDayOfMonth(); },
        getDayOfWeek() { return this.time_.getDayOfWeek().getValue(); },
        getDayOfYear() { return this.time_.getDayOfYear(); },
    });
    for (const word of words) {
        const unit = ChronoUnit[word.toUpperCase()];
        define(type.prototype, {
            ['plus' + word](count) { return this.moved_(count, unit); },
            ['minus' + word](count) { return this.moved_(-count, unit); },
        });
        Object.assign(sharedSignatures, {[`plus${word} minus${word}`]: 'int'});
    }
}
define(DateTimeZone.prototype, noHash);

// Joda's pattern letters for numbers, with their fields in java.time.
const numericFields = {
    y: 'YEAR',
    Y: 'YEAR_OF_ERA',
    M: 'MONTH_OF_YEAR',
    d: 'DAY_OF_MONTH',
    D: 'DAY_OF_YEAR',
    e: 'DAY_OF_WEEK',
    H: 'HOUR_OF_DAY',
    k: 'CLOCK_HOUR_OF_DAY',
    K: 'HOUR_OF_AMPM',
    h: 'CLOCK_HOUR_OF_AMPM',
    m: 'MINUTE_OF_HOUR',
    s: 'SECOND_OF_MINUTE'
};
const isNumeric = ([kind, text] = []) =>
    kind === 'field' && /^([yYdDeHkKhmsSxwC]+|MM?)$/.test(text);
const printField = (time, run, locale, zeroOffset) => {
    const [letter] = run, count = run.length;
    const as = (pattern, used = locale) =>
        String(JavaFormatter.ofPattern(pattern, used).format(time));
    if (time.nano_ === null && /[HkKhmsSazZ]/.test(letter))
        refuse('the value has no time');
    if (numericFields[letter] && isNumeric(['field', run])) {
        const isShortYear = /^(yy|YY)$/.test(run),
              value = time.field_(isShortYear ? 'YEAR' : numericFields[letter]);
        return isShortYear ? as ('uu')
                           : (value < 0 ? '-' : '') + String(Math.abs(value)).padStart(count, '0');
    }
    switch (letter) {
    case 'S':
        return String(time.getNano() / 1e6).padStart(3, '0').padEnd(count, '0').slice(0, count);
    case 'M':
    case 'E': return as (letter.repeat(count >= 4 ? 4 : 3));
    case 'a':
    case 'G': return as (letter);
    case 'z': return as (letter.repeat(count >= 4 ? 4 : 1)).replace(/^Z$/, 'UTC');
    case 'Z':
        if (count > 2)
            return time.zone_.id_;
        return time.offset_ === 0 && zeroOffset ? zeroOffset
                                                : as (count === 1      ? 'xx'
                                                          : zeroOffset ? 'xxxxx'
                                                                       : 'xxx');
    case 'w':
    case 'x': // Weeks follow ISO 8601, as in Germany.
        return as (letter === 'w'    ? 'w'
                       : count === 2 ? 'YY'
                                     : 'Y',
                   java.use('java.util.Locale').GERMANY)
                      .replace(/\d+/, (digits) => digits.padStart(count, '0'));
    default: return refuse('the pattern letter ' + letter + ' is not built in');
    }
};
const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|\/]/g, '\\$&');
// Joda parses only UTC and the abbreviations of the contiguous United States, each as a whole zone.
const zoneNamed = (name) => {
    const city = {E: 'New_York', C: 'Chicago', M: 'Denver', P: 'Los_Angeles'}[name[0]];
    return name !== name.toUpperCase() ? invalid('Invalid format: "' + name + '"')
                                       : DateTimeZone.forID(city ? 'America/' + city : 'UTC');
};
// Returns the expression for a field and a function that converts what it matches.
const fieldReader = (run, isAdjacent, locale) => {
    const [letter] = run, count = run.length, data = locale.data_();
    const names = (list, period) => [
        [...list].sort((a, b) => b.length - a.length).map(escaped).join('|'),
        (text) => list.findIndex((name) => name.toLowerCase() === text.toLowerCase()) % period];
    if (/^(yy|YY)$/.test(run)) {
        const first = new Date().getFullYear() - 80;
        return [
            isAdjacent ? '\\d\\d' : '[+-]?\\d+',
            (text) => (/^\d\d$/.test(text) ? first + (Number(text) + 100 - first % 100) % 100
                                           : Number(text))
        ];
    }
    switch (letter) {
    case 'y': return [`[+-]?\\d{1,${isAdjacent ? count : 9}}`, Number];
    case 'Y': return [`\\d{1,${isAdjacent ? count : 9}}`, Number];
    case 'S': return [`\\d{1,${count}}`, (text) => Number(text.padEnd(3, '0').slice(0, 3))];
    case 'a': return names(data.amPm, 2);
    case 'E': return names([...data.weekdays, ...data.shortWeekdays], 7);
    case 'Z':
        if (count <= 2)
            return ['Z|[+-]\\d\\d(?::?\\d\\d)?', (text) => ZoneOffset.of(text.toUpperCase())];
        break;
    case 'z':
        if (count <= 3)
            return ['UTC?|GMT|[ECMP][SD]T', zoneNamed];
        break;
    case 'M':
        if (count >= 3) {
            const [expression, index] = names([...data.months, ...data.shortMonths], 12);
            return [expression, (text) => index(text) + 1];
        }
    }
    return /[MdHhms]/.test(letter) ? [`\\d{1,${Math.max(2, count)}}`, Number]
                                   : refuse('the pattern letter ' + letter + ' cannot be parsed');
};
const readPattern = (tokens, text, locale) => {
    const found = {};
    let rest = text;
    tokens.forEach(([kind, run], i) => {
        const [expression, convert] =
            kind === 'field' ? fieldReader(run, isNumeric(tokens[i + 1]), locale) : [escaped(run)];
        const [match] = new RegExp('^(?:' + expression + ')', 'i').exec(rest)
            || invalid('Invalid format: "' + text + '"'
                       + (rest === text     ? ''
                              : rest === '' ? ' is too short'
                                            : ' is malformed at "' + rest + '"'));
        if (convert)
            found[run[0]] = checkedFields(() => convert(match));
        rest = rest.slice(match.length);
    });
    if (rest !== '')
        invalid('Invalid format: "' + text + '" is malformed at "' + rest + '"');
    const {M = 1, d = 1, h = 12, a = 0, m, s, S, E} = found;
    if (h < 1 || h > 12 || found.Y === 0)
        fail('org.joda.time.IllegalFieldValueException',
             'Cannot parse "' + text + '": a value is out of range');
    const local = localOf(found.y ?? found.Y ?? ('M' in found || 'd' in found ? 2000 : 1970), M, d,
                          found.H ?? h % 12 + 12 * a, m, s, S);
    if ((E !== undefined && E !== local.getDayOfWeek().getValue() % 7)
        || ('H' in found && ('a' in found || 'h' in found)))
        refuse('the text has fields that compete');
    return {local, offset: found.Z, zone: found.z};
};

class JodaFormatter {
    static construct = null;
    #options;
    // The options are `tokens`, `zone`, `locale` and `zeroOffset`.
    constructor(options) { this.#options = {locale: java.use('java.util.Locale').US, ...options}; }
    #read(text) {
        const {tokens, locale} = this.#options;
        return readPattern(tokens, text, locale);
    }
    parseDateTime(text) {
        const parsed = this.#read(text), {zone} = this.#options;
        const time = new DateTime(inZone(parsed, zoneOf(parsed.zone ?? zone)));
        return parsed.zone && zone ? time.withZone(zone) : time;
    }
    parseLocalDate(text) { return new LocalDate(this.#read(text).local.toLocalDate()); }
    parseMillis(text) { return this.parseDateTime(text).getMillis(); }
    print(value) {
        const {tokens, zone, locale, zeroOffset} = this.#options;
        const time = value instanceof LocalDate ? value.time_ : timeOf(value, zone);
        return tokens
            .map(([kind, text]) =>
                     (kind === 'field' ? printField(time, text, locale, zeroOffset) : text))
            .join('');
    }
    withZone(zone) { return new JodaFormatter({...this.#options, zone}); }
    withZoneUTC() { return this.withZone(DateTimeZone.UTC); }
    withLocale(locale) { return new JodaFormatter({...this.#options, locale}); }
}
class DateTimeFormat {
    static construct = null;
    static forPattern(pattern) {
        const tokens = native.datePatternTokens(pattern);
        const unknown = tokens.find(([kind, text]) =>
                                        kind === 'field' && !/[GCYxweEyDMdaKhHkmsSzZ]/.test(text));
        if (unknown || pattern === '')
            invalid(unknown ? 'Illegal pattern component: ' + unknown[1]
                            : 'Invalid pattern specification');
        return new JodaFormatter({tokens});
    }
}
const isoFormat = (pattern) =>
    new JodaFormatter({tokens: native.datePatternTokens(pattern), zeroOffset: 'Z'});

const instants = ['long53', 'String', 'Date', 'JodaDateTime'];
const dateTimeParts = [...instants, ...[5, 6, 7].map((count) => 'int '.repeat(count)), ''];
java.interfaces({'org.joda.time.ReadableInstant': {}});
java.define({
    'org.joda.time.DateTime': declared(DateTime, {
        ...sharedSignatures,
        new: dateTimeParts.flatMap((list) => [list, list + ' JodaDateTimeZone']).join('|'),
        now: '| JodaDateTimeZone',
        parse: 'String | String JodaDateTimeFormatter',
        withZone: 'JodaDateTimeZone',
        'isBefore isAfter': 'JodaDateTime | long53',
        compareTo: 'JodaDateTime',
    }),
    'org.joda.time.DateTimeZone': declared(DateTimeZone, {forID: 'String'}),
    'org.joda.time.LocalDate': declared(LocalDate, {
        ...sharedSignatures,
        new: ['', 'int int int', ...instants].join('|'),
        'isBefore isAfter': 'JodaLocalDate',
    }),
    'org.joda.time.format.DateTimeFormatter': declared(JodaFormatter, {
        'parseDateTime parseLocalDate parseMillis': 'String',
        print: 'JodaDateTime | JodaLocalDate | long53',
        withZone: 'JodaDateTimeZone',
        withLocale: 'Locale',
    }),
    'org.joda.time.format.DateTimeFormat': declared(DateTimeFormat, {forPattern: 'String'}),
});
})
