// SPDX-License-Identifier: GPL-3.0-or-later
// java.time. Dates are stored as days since 1970 and times as nanoseconds of the day. Their
// arithmetic comes from time_natives.cpp, zone offsets from zone_natives.cpp, amounts from
// time_amounts.js and formats from time_format.js. See classes.js.
(function(kit) {
'use strict';

const {native, java, define, hashOf} = kit;
const {Array, BigInt, Date, Math, Number, Object, String} = kit.builtIns;
const {
    newTemporal,
    dateParts,
    monthLength,
    plusMonths,
    checkedDate,
    checkedYearDay,
    checkedTime,
    isoText
} = native;
const {fail} = java;
const {refuse, declared} = kit.calls;

java.throwables({
    'java.time.DateTimeException': 'java.lang.RuntimeException',
    'java.time.format.DateTimeParseException': 'java.time.DateTimeException',
    'java.time.zone.ZoneRulesException': 'java.time.DateTimeException',
    'java.time.temporal.UnsupportedTemporalTypeException': 'java.time.DateTimeException',
});
const {
    Duration,
    Period,
    ChronoUnit,
    camelCaseEnum,
    dayNanos,
    floorDiv,
    floorMod,
    longHash,
    exactLong,
    unsupportedType
} = java.part('javaTimeAmounts');
const wrong = (message) => fail('java.time.DateTimeException', message);

// The calendar
const days = ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY', 'SUNDAY'];
const months = [
    'JANUARY', 'FEBRUARY', 'MARCH', 'APRIL', 'MAY', 'JUNE', 'JULY', 'AUGUST', 'SEPTEMBER',
    'OCTOBER', 'NOVEMBER', 'DECEMBER'
];
const isLeap = (year) => monthLength(year, 2) === 29;

// `part` is the property of a value that has the field.
const fields = Object.fromEntries(
    native.chronoFields().map(([name, part, isInt], index) => [name, {index, part, isInt}]));
const ChronoField = camelCaseEnum('java.time.temporal.ChronoField', Object.keys(fields));
const valid = (name, value) => native.checkedTimeField(fields[name].index, value);
const exactSeconds = (seconds) =>
    (Number.isSafeInteger(seconds) ? seconds : refuse('the time has more than 53 bits'));
const wallSeconds = (t) => exactSeconds(t.day_ * 86400 + Math.floor(t.nano_ / 1e9));
const secondsOf = (t) => wallSeconds(t) - t.offset_;

// Enumerations
java.enumeration(
    'java.time.format.TextStyle',
    ['FULL', 'FULL_STANDALONE', 'SHORT', 'SHORT_STANDALONE', 'NARROW', 'NARROW_STANDALONE']);
java.enumeration('java.time.format.FormatStyle', ['FULL', 'LONG', 'MEDIUM', 'SHORT']);
const cyclicEnum = (name, constants, field, letter, extra = {}, signatures = {}) => {
    const at = (number) => type[constants[floorMod(number - 1, constants.length)]];
    class Members {
        constructor(value) { define(this, {value_: value}); }
        static of(number) {
            return number >= 1 && number <= constants.length
                ? at(number)
                : wrong('Invalid value for ' + ChronoField[field] + ': ' + number);
        }
        static from(temporal) {
            return at(temporal.has_(field) ? temporal.field_(field) : unobtainable(name, temporal));
        }
        getValue() { return this.value_; }
        plus(count) { return at(this.value_ + count % constants.length); }
        minus(count) { return this.plus(-count); }
        getDisplayName(style, locale) {
            const [width, standalone] = String(style).split('_');
            return java.text(native.timeFieldName(letter[standalone ? 1 : 0],
                                                  {SHORT: 3, FULL: 4, NARROW: 5}[width],
                                                  locale.id_(), this.value_ - 1));
        }
    }
    define(Members.prototype, extra);
    declared(Members, {
        of: 'int',
        from: 'TemporalAccessor',
        getDisplayName: 'TextStyle Locale',
        'plus minus': 'long53',
        ...signatures
    });
    const type = java.enumeration(
        'java.time.' + name, Object.fromEntries(constants.map((key, i) => [key, i + 1])), Members);
    return at;
};
const dayOf = cyclicEnum('DayOfWeek', days, 'DAY_OF_WEEK', 'Ec');
const monthOf = cyclicEnum('Month', months, 'MONTH_OF_YEAR', 'ML', {
    length(isLeapYear) { return monthLength(isLeapYear ? 4 : 1, this.value_); },
    maxLength() { return this.length(true); },
},
                           {length: 'boolean'});

const unobtainable = (name, t) => wrong('Unable to obtain ' + name + ' from TemporalAccessor: '
                                        + (t instanceof Parsed ? 'the parsed fields' : t));
// A value has a day, a nanosecond of the day, an offset in seconds and a zone, each of which is
// null if it does not apply. The constructors return an object of newTemporal() in place of `this`.
class Accessor {
    has_(name) { return this[fields[name].part] !== null; }
    field_(name) {
        if (!this.has_(name))
            unsupportedType('Unsupported field: ' + ChronoField[name]);
        const {index, part} = fields[name];
        if (part !== 'offset_')
            return native.timeField(index, this[part]);
        return name === 'OFFSET_SECONDS' ? this.offset_ : secondsOf(this);
    }
    get(field) {
        const name = String(field.name()), value = this.field_(name);
        return fields[name].isInt ? value
                                  : unsupportedType("Invalid field '" + field
                                                    + "' for get() method, use getLong() instead");
    }
    getLong(field) { return this.field_(String(field.name())); }
    isSupported(field) { return this.has_(String(field.name())); }
}
// Only an Instant does not offer its day and time as fields.
define(Accessor.prototype,
       {day_: null, nano_: null, offset_: null, zone_: null, rest_: null, hasFields_: true});
// What DateTimeFormatter.parse() returns. `rest` has the fields that make up no date or time.
class Parsed extends Accessor {
    static construct = null;
    constructor(day, nano, offset, zone, rest) {
        return define(newTemporal(Parsed.prototype, day, nano, offset, zone), {rest_: rest});
    }
    has_(name) {
        if (name !== 'INSTANT_SECONDS')
            return this.rest_?.[name] !== undefined || this[fields[name].part] !== null;
        return this.day_ !== null && this.nano_ !== null && (this.offset_ ?? this.zone_) !== null;
    }
    field_(name) {
        if (name === 'INSTANT_SECONDS' && this.has_(name) && this.offset_ === null)
            return secondsOf(zonedAt(this.day_, this.nano_, this.zone_));
        return this.rest_?.[name] ?? super.field_(name);
    }
    hashCode() { return java.identityHash(this); }
    toString() { return refuse('convert the result with a method such as LocalDate.from'); }
}

// Subclasses have with_(day, nano), which returns a modified copy, and from().
class Temporal extends Accessor {
    static implements = ['java.time.temporal.Temporal', 'java.lang.Comparable'];
    // Takes the size_ of a unit.
    hasUnit_(size) { return (size < 0 || size >= dayNanos ? this.day_ : this.nano_) !== null; }
    // Returns the size_ of `unit`.
    checkUnit_(unit) {
        const size = unit.size_;
        return this.hasUnit_(size) ? size : unsupportedType('Unsupported unit: ' + unit);
    }
    // Like with_(), for a change of the instant rather than of the local time.
    shifted_(day, nano) { return this.with_(day, nano); }
    moved_(count, unit) {
        const size = this.checkUnit_(unit);
        if (size < 0)
            return this.with_(plusMonths(this.day_, Number(count) * -size), this.nano_);
        if (size >= dayNanos)
            return this.with_(this.day_ + Number(count) * (size / dayNanos), this.nano_);
        if (unit === ChronoUnit.HALF_DAYS && Math.abs(count) >= 256 && this.has_('EPOCH_DAY'))
            refuse('Java miscounts 256 or more half days');
        const nanos = BigInt(this.nano_) + BigInt(count) * BigInt(size), day = BigInt(dayNanos);
        return this.shifted_(this.day_ + Number(floorDiv(nanos, day)),
                             Number(floorMod(nanos, day)));
    }
    plus(amount, unit) {
        if (unit !== undefined)
            return this.moved_(amount, unit);
        const steps = amount instanceof Period
            ? [[amount.toTotalMonths(), ChronoUnit.MONTHS], [amount.getDays(), ChronoUnit.DAYS]]
            : [[amount.nanos_, ChronoUnit.NANOS]];
        return steps.reduce((t, step) => (step[0] ? t.moved_(...step) : t), this);
    }
    minus(amount, unit) { return unit ? this.plus(-amount, unit) : this.plus(amount.negated()); }
    withField_(name, value) {
        valid(name, value);
        this.field_(name);
        const {index, part} = fields[name];
        if (part === 'offset_')
            refuse('the field cannot be set');
        const changed = native.withTimeField(index, this[part], value);
        return part === 'day_' ? this.with_(changed, this.nano_) : this.with_(this.day_, changed);
    }
    with(first, second) {
        if (second !== undefined)
            return this.withField_(String(first.name()), second);
        if (first instanceof LocalTime)
            return this.withField_('NANO_OF_DAY', first.nano_);
        if (first instanceof LocalDate)
            return this.withField_('EPOCH_DAY', first.day_);
        return this.withField_(first.length ? 'MONTH_OF_YEAR' : 'DAY_OF_WEEK', first.value_);
    }
    // Returns `other` as this class, in this zone.
    aligned_(other) { return this.constructor.from(other); }
    // Returns the nanoseconds to `other`, in local time for a unit of dates.
    distance_(other, unit) {
        const end = this.aligned_(other);
        const size = this.checkUnit_(unit);
        const offsets = size < 0 || size >= dayNanos ? 0 : end.offset_ - this.offset_;
        return BigInt(end.day_ - this.day_) * BigInt(dayNanos)
            + BigInt(end.nano_ - this.nano_ - offsets * 1e9);
    }
    until(other, unit) {
        if (unit === undefined)
            return this.period_(other);
        const nanos = this.distance_(other, unit);
        if (unit.size_ > 0)
            return exactLong(nanos / BigInt(unit.size_));
        // A last day that is not complete does not count.
        const end = this.aligned_(other), direction = Math.sign(end.day_ - this.day_);
        const last = end.day_ - (Math.sign(end.nano_ - this.nano_) === -direction ? direction : 0);
        const packed = ([year, month, day]) => (year * 12 + month) * 32 + day;
        return Math.trunc((packed(dateParts(last)) - packed(dateParts(this.day_)))
                          / (32 * -unit.size_));
    }
    order_(other) {
        return Math.sign((this.day_ - other.day_) * dayNanos + this.nano_ - other.nano_
                         - (this.offset_ - other.offset_) * 1e9);
    }
    isBefore(other) { return this.order_(other) < 0; }
    isAfter(other) { return this.order_(other) > 0; }
    // Java returns the difference of the first fields that differ, or just its sign.
    compareTo(other) {
        const [a, b] = [this, other].map((t) => dateParts(t.day_));
        const local =
            a[0] - b[0] || a[1] - b[1] || a[2] - b[2] || Math.sign(this.nano_ - other.nano_);
        if (this.offset_ === null
            || (this instanceof OffsetDateTime && this.offset_ === other.offset_))
            return local;
        return Math.sign(secondsOf(this) - secondsOf(other)) || this.nano_ % 1e9 - other.nano_ % 1e9
            || local || (this.zone_ ? java.text(this.zone_.id_).compareTo(other.zone_.id_) : 0);
    }
    equals(other) { return other instanceof this.constructor && String(other) === String(this); }
    hashCode() {
        const [year, month, day] = dateParts(this.day_),
                            zone = this.zone_ ? this.zone_.hashCode() : 0;
        return (this.day_ === null ? 0 : (year & 0xfffff800) ^ ((year << 11) + (month << 6) + day))
            ^ longHash(this.nano_ ?? 0) ^ this.offset_ ^ ((zone << 3) | (zone >>> 29));
    }
    toJSON() { return String(this); }
}

// Members and their overloads, which several classes share.
const shared = {
    'get getLong isSupported': 'ChronoField',
    'plus minus': 'TemporalAmount | long53 ChronoUnit',
    with: 'ChronoField long53 | LocalDate | LocalTime | DayOfWeek | Month',
    until: 'Temporal ChronoUnit',
    truncatedTo: 'ChronoUnit',
    format: 'DateTimeFormatter',
    from: 'TemporalAccessor',
    parse: 'String | String DateTimeFormatter',
    now: '| ZoneId',
    ofInstant: 'Instant ZoneId',
};
const arithmetic = (...words) => Object.fromEntries(words.flatMap((word) => {
    const unit = ChronoUnit[word.toUpperCase()];
    Object.assign(shared, {[`plus${word} minus${word}`]: 'long53'});
    return [
        ['plus' + word, function(count) { return this.moved_(count, unit); }],
        ['minus' + word, function(count) { return this.moved_(-count, unit); }]
    ];
}));
const accessors = (table) => Object.fromEntries(Object.entries(table).flatMap(([word, name]) => {
    shared['with' + word] = 'int';
    return [
        ['get' + word, function() { return this.field_(name); }],
        ['with' + word, function(value) { return this.withField_(name, value); }]
    ];
}));
const dateMembers = {
    ...arithmetic('Days', 'Weeks', 'Months', 'Years'),
    ...accessors({
        Year: 'YEAR',
        Month: 'MONTH_OF_YEAR',
        DayOfMonth: 'DAY_OF_MONTH',
        DayOfYear: 'DAY_OF_YEAR'
    }),
    getMonthValue() { return this.field_('MONTH_OF_YEAR'); },
    getMonth() { return monthOf(this.field_('MONTH_OF_YEAR')); },
    getDayOfWeek() { return dayOf(this.field_('DAY_OF_WEEK')); },
    isEqual(other) { return this.order_(other) === 0; },
    format(formatter) { return formatter.format(this); },
};
function truncatedTo(unit) {
    if (unit.size_ < 0 || unit.size_ > dayNanos)
        unsupportedType('Unit is too large to be used for truncation');
    return this.with_(this.day_, this.nano_ - this.nano_ % unit.size_);
}
const timeMembers = {
    ...arithmetic('Hours', 'Minutes', 'Seconds', 'Nanos'),
    ...accessors({
        Hour: 'HOUR_OF_DAY',
        Minute: 'MINUTE_OF_HOUR',
        Second: 'SECOND_OF_MINUTE',
        Nano: 'NANO_OF_SECOND'
    }),
    truncatedTo,
    format: dateMembers.format,
};
const dateTimeMembers = {
    ...dateMembers,
    ...timeMembers,
    toLocalDate() { return new LocalDate(this.day_); },
    toLocalTime() { return new LocalTime(this.nano_); },
};
const zonedMembers = {
    ...dateTimeMembers,
    toInstant() { return instantAt(secondsOf(this), this.nano_ % 1e9); },
    toEpochSecond() { return secondsOf(this); },
    getOffset() { return new ZoneOffset(this.offset_); },
    toLocalDateTime() { return new LocalDateTime(this.day_, this.nano_); },
};
// Returns the static members that all classes but Instant have. `convert` returns the class for
// a value, or something falsy if that lacks a part.
const factories = (name, format, convert) => {
    const from = (t) => (t.hasFields_ && convert(t)) || unobtainable(name, t);
    return {
        construct: null,
        from,
        parse: (text, formatter = formats[format]) => formatter.read_(text, from),
        now: (zone = ZoneId.systemDefault()) => from(zonedFrom(Instant.now(), zone)),
        ofInstant: (instant, zone) => from(zonedFrom(instant, zone)),
    };
};

const offsetText = (seconds) =>
    (seconds === 0 ? 'Z' : (seconds < 0 ? '-' : '+') + isoText(null, Math.abs(seconds) * 1e9));
const monthNumber = (month) => (typeof month === 'number' ? month : month.value_);

class LocalDate extends Temporal {
    constructor(day) { return newTemporal(LocalDate.prototype, day); }
    with_(day) { return new LocalDate(day); }
    static of(year, month, day) {
        return new LocalDate(checkedDate(year, monthNumber(month), day));
    }
    static ofEpochDay(day) { return new LocalDate(day); }
    static ofYearDay(year, day) { return new LocalDate(checkedYearDay(year, day)); }
    period_(end) {
        const [y1, m1, d1] = dateParts(this.day_), [y2, m2, d2] = dateParts(end.day_);
        let total = (y2 - y1) * 12 + m2 - m1, rest = d2 - d1;
        if (total > 0 && rest < 0) {
            rest = end.day_ - plusMonths(this.day_, --total);
        } else if (total < 0 && rest > 0) {
            ++total;
            rest -= monthLength(y2, m2);
        }
        return new Period(Math.trunc(total / 12), total % 12, rest);
    }
    lengthOfMonth() { return monthLength(...dateParts(this.day_)); }
    lengthOfYear() { return this.isLeapYear() ? 366 : 365; }
    isLeapYear() { return isLeap(this.getYear()); }
    toEpochDay() { return this.day_; }
    atTime(...time) {
        return new LocalDateTime(this.day_, time.length > 1 ? checkedTime(...time) : time[0].nano_);
    }
    atStartOfDay(zone) {
        return zone ? zonedAt(this.day_, 0, zone) : new LocalDateTime(this.day_, 0);
    }
    datesUntil(end) {
        if (end.day_ < this.day_)
            fail('java.lang.IllegalArgumentException', end + ' < ' + this);
        return kit.javaStream(Array.from({length: end.day_ - this.day_},
                                         (unused, i) => new LocalDate(this.day_ + i)));
    }
    toString() { return isoText(this.day_); }
    static MIN = LocalDate.of(-999999999, 1, 1);
    static MAX = LocalDate.of(999999999, 12, 31);
    static EPOCH = new LocalDate(0);
}
define(LocalDate.prototype, dateMembers);
define(LocalDate,
       factories('LocalDate', 'ISO_LOCAL_DATE', (t) => t.day_ !== null && new LocalDate(t.day_)));
define(LocalDate, {
    // It has no milliseconds, so it need not wait for an unused one.
    now: (zone = ZoneId.systemDefault()) =>
        LocalDate.ofInstant(Instant.ofEpochMilli(Date.now()), zone)
});

class LocalTime extends Temporal {
    constructor(nano) { return newTemporal(LocalTime.prototype, null, nano); }
    with_(day, nano) { return new LocalTime(nano); }
    static of(...time) { return new LocalTime(checkedTime(...time)); }
    static ofSecondOfDay(second) { return new LocalTime(valid('SECOND_OF_DAY', second) * 1e9); }
    static ofNanoOfDay(nano) { return new LocalTime(valid('NANO_OF_DAY', nano)); }
    toSecondOfDay() { return Math.floor(this.nano_ / 1e9); }
    toNanoOfDay() { return this.nano_; }
    atDate(date) { return new LocalDateTime(date.day_, this.nano_); }
    toString() { return isoText(null, this.nano_); }
    static MIDNIGHT = new LocalTime(0);
    static NOON = new LocalTime(12 * 3600e9);
    static MIN = new LocalTime(0);
    static MAX = new LocalTime(dayNanos - 1);
}
define(LocalTime.prototype, timeMembers);
define(LocalTime,
       factories('LocalTime', 'ISO_LOCAL_TIME', (t) => t.nano_ !== null && new LocalTime(t.nano_)));

class LocalDateTime extends Temporal {
    constructor(day, nano) { return newTemporal(LocalDateTime.prototype, day, nano); }
    with_(day, nano) { return new LocalDateTime(day, nano); }
    static of(first, ...rest) {
        if (first instanceof Temporal)
            return new LocalDateTime(first.day_, (rest[0] || first).nano_);
        return new LocalDateTime(checkedDate(first, monthNumber(rest[0]), rest[1]),
                                 checkedTime(...rest.slice(2)));
    }
    static ofEpochSecond(second, nano, offset) {
        return LocalDateTime.ofInstant(instantAt(second, valid('NANO_OF_SECOND', nano)), offset);
    }
    atZone(zone) { return zonedAt(this.day_, this.nano_, zone); }
    atOffset(offset) { return new OffsetDateTime(this.day_, this.nano_, offset.seconds_); }
    toInstant(offset) { return this.atOffset(offset).toInstant(); }
    toEpochSecond(offset) { return secondsOf(this.atOffset(offset)); }
    toString() { return isoText(this.day_, this.nano_); }
}
define(LocalDateTime.prototype, dateTimeMembers);
define(LocalDateTime,
       factories('LocalDateTime', 'ISO_LOCAL_DATE_TIME',
                 (t) => t.day_ !== null && t.nano_ !== null && new LocalDateTime(t.day_, t.nano_)));

class ZoneRules {
    static construct = null;
    #zone;
    constructor(zone) { this.#zone = zone; }
    getOffset(t) {
        if (t instanceof Instant)
            return new ZoneOffset(this.#zone.offsetAt_(secondsOf(t)));
        // In a gap, this is the offset before it.
        return new ZoneOffset(wallSeconds(t) - secondsOf(zonedAt(t.day_, t.nano_, this.#zone)));
    }
}
let lastRegion = null; // An ID whose form has been checked.
class ZoneId {
    static construct = null;
    // `seconds` is the offset if it is fixed.
    constructor(id, seconds = null) { define(this, {id_: id, seconds_: seconds}); }
    static of(id) {
        if (id === lastRegion)
            return new ZoneId(id);
        if (id.length <= 1 || /^[+-]/.test(id))
            return ZoneOffset.of(id);
        const [, prefix, offset = 'Z'] = /^(UTC|GMT|UT)([+-].*)?$/.exec(id) || [];
        if (prefix) {
            const seconds = ZoneOffset.of(offset).seconds_;
            return new ZoneId(prefix + (seconds === 0 ? '' : offsetText(seconds)), seconds);
        }
        if (!/^[A-Za-z][A-Za-z0-9~\/._+-]+$/.test(id))
            wrong('Invalid ID for region-based ZoneId, invalid format: ' + id);
        if (!native.isRegion(id))
            fail('java.time.zone.ZoneRulesException', 'Unknown time-zone ID: ' + id);
        lastRegion = id;
        return new ZoneId(id);
    }
    static systemDefault() { return new ZoneId(native.localZone()); }
    static getAvailableZoneIds() { return java.use('java.util.HashSet')(native.zoneIds()); }
    offsetAt_(second) { return this.seconds_ ?? native.zoneOffset(this.id_, zoneMillis(second)); }
    getId() { return this.id_; }
    getRules() { return new ZoneRules(this); }
    equals(other) { return other instanceof ZoneId && other.id_ === this.id_; }
    hashCode() { return this instanceof ZoneOffset ? this.seconds_ : hashOf(this.id_); }
    toString() { return this.id_; }
}
const zoneMillis = (second) =>
    (Math.abs(second) < 8.64e12 ? second * 1000 : refuse('the zone has no rules for that year'));
class ZoneOffset extends ZoneId {
    static construct = null;
    constructor(seconds) {
        super(offsetText(seconds), seconds + 0);
        if (Math.abs(seconds) > 64800)
            wrong('Zone offset not in valid range: -18:00 to +18:00');
    }
    static of(text) {
        const found = /^(?:Z|([+-])(?:(\d)|(\d\d)(?:(:?)(\d\d)(?:\4(\d\d))?)?))$/.exec(text)
            || wrong('Invalid ID for ZoneOffset, invalid format: ' + text);
        const [hours, minutes, seconds] = [found[2] ?? found[3], found[5], found[6]].map(
            (count = 0) => (found[1] === '-' ? -count : Number(count)));
        return offsetOfParts(hours, minutes, seconds);
    }
    static ofHours(hours) { return offsetOfParts(hours, 0, 0); }
    static ofHoursMinutes(hours, minutes) { return offsetOfParts(hours, minutes, 0); }
    static ofTotalSeconds(seconds) { return new ZoneOffset(seconds); }
    getTotalSeconds() { return this.seconds_; }
    compareTo(other) { return other.seconds_ - this.seconds_; }
    static UTC = new ZoneOffset(0);
    static MIN = new ZoneOffset(-18 * 3600);
    static MAX = new ZoneOffset(18 * 3600);
}
const offsetOfParts = (hours, minutes, seconds) => {
    if (hours * minutes < 0 || Math.abs(minutes) > 59 || Math.abs(seconds) > 59)
        wrong('Zone offset minutes and seconds must be within 59 and have the sign of the hours');
    return new ZoneOffset(hours * 3600 + minutes * 60 + seconds);
};

const instantAt = (second, nano) =>
    new Instant(floorDiv(exactSeconds(second), 86400), floorMod(second, 86400) * 1e9 + nano);
class Instant extends Temporal {
    static construct = null;
    constructor(day, nano) { return newTemporal(Instant.prototype, day, nano); }
    with_(day, nano) { return new Instant(day, nano); }
    has_(name) { return name === 'INSTANT_SECONDS' || name.endsWith('_OF_SECOND'); }
    hasUnit_(size) { return size > 0 && size <= dayNanos; }
    static ofEpochMilli(time) {
        return instantAt(floorDiv(time, 1000), floorMod(time, 1000) * 1e6);
    }
    static ofEpochSecond(second, nano = 0) {
        return instantAt(second + floorDiv(nano, 1e9), floorMod(nano, 1e9));
    }
    static now() { return Instant.ofEpochMilli(native.uniqueTime()); }
    static from(t) {
        return t.has_('INSTANT_SECONDS') ? instantAt(t.field_('INSTANT_SECONDS'), t.nano_ % 1e9)
                                         : unobtainable('Instant', t);
    }
    static parse(text) { return formats.ISO_INSTANT.read_(text, Instant.from); }
    toEpochMilli() {
        return exactLong(BigInt(secondsOf(this)) * 1000n
                         + BigInt(Math.floor(this.nano_ % 1e9 / 1e6)));
    }
    getEpochSecond() { return secondsOf(this); }
    getNano() { return this.nano_ % 1e9; }
    atZone(zone) { return zonedFrom(this, zone); }
    atOffset(offset) { return OffsetDateTime.ofInstant(this, offset); }
    hashCode() { return (longHash(secondsOf(this)) + Math.imul(51, this.getNano())) | 0; }
    toString() { return isoText(this.day_, this.nano_, true) + 'Z'; }
    static EPOCH = new Instant(0, 0);
}
define(Instant.prototype,
       {...arithmetic('Seconds', 'Millis', 'Nanos'), truncatedTo, offset_: 0, hasFields_: false});

class OffsetDateTime extends Temporal {
    constructor(day, nano, offset) {
        return newTemporal(OffsetDateTime.prototype, day, nano, offset);
    }
    with_(day, nano) { return new OffsetDateTime(day, nano, this.offset_); }
    aligned_(other) { return OffsetDateTime.from(other).withOffsetSameInstant(this.getOffset()); }
    static of(...parts) { return LocalDateTime.of(...parts.slice(0, -1)).atOffset(parts.at(-1)); }
    atZoneSameInstant(zone) { return zonedFrom(this, zone); }
    withOffsetSameInstant(offset) { return zonedFrom(this, offset).toOffsetDateTime(); }
    withOffsetSameLocal(offset) {
        return new OffsetDateTime(this.day_, this.nano_, offset.seconds_);
    }
    toZonedDateTime() { return zonedFrom(this, this.getOffset()); }
    toString() { return isoText(this.day_, this.nano_) + offsetText(this.offset_); }
}
define(OffsetDateTime.prototype, zonedMembers);
define(OffsetDateTime,
       factories('OffsetDateTime', 'ISO_OFFSET_DATE_TIME',
                 (t) => t.has_('INSTANT_SECONDS') && t.offset_ !== null
                     && new OffsetDateTime(t.day_, t.nano_, t.offset_)));

// Returns the instant of `t` in `zone`.
const zonedFrom = (t, zone) => {
    const second = t.field_('INSTANT_SECONDS'), offset = zone.offsetAt_(second);
    const local = exactSeconds(second + offset), day = floorDiv(local, 86400);
    return new ZonedDateTime(day, (local - day * 86400) * 1e9 + t.nano_ % 1e9, offset, zone);
};
// Returns a local time in `zone`, with the `preferred` offset if the time occurs twice.
const zonedAt = (day, nano, zone, preferred = zone.seconds_) => {
    const wall = wallSeconds({day_: day, nano_: nano});
    if (preferred !== null && zone.offsetAt_(wall - preferred) === preferred)
        return new ZonedDateTime(day, nano, preferred, zone);
    const second = zone.seconds_ === null ? native.zoneInstant(zone.id_, zoneMillis(wall)) / 1000
                                          : wall - zone.seconds_;
    return zonedFrom(instantAt(second, nano % 1e9), zone);
};
const zoneOf = (t) => t.zone_ ?? (t.has_('OFFSET_SECONDS') ? new ZoneOffset(t.offset_) : null);
class ZonedDateTime extends Temporal {
    constructor(day, nano, offset, zone) {
        return newTemporal(ZonedDateTime.prototype, day, nano, offset, zone);
    }
    with_(day, nano) { return zonedAt(day, nano, this.zone_, this.offset_); }
    shifted_(day, nano) {
        return zonedFrom(new OffsetDateTime(day, nano, this.offset_), this.zone_);
    }
    aligned_(other) { return zonedFrom(ZonedDateTime.from(other), this.zone_); }
    // A period is added to the local date in one step.
    plus(amount, ...unit) {
        const local = amount instanceof Period ? this.toLocalDateTime().plus(amount) : null;
        return local ? this.with_(local.day_, local.nano_) : super.plus(amount, ...unit);
    }
    static of(...parts) { return LocalDateTime.of(...parts.slice(0, -1)).atZone(parts.at(-1)); }
    getZone() { return this.zone_; }
    withZoneSameInstant(zone) { return zonedFrom(this, zone); }
    withZoneSameLocal(zone) { return zonedAt(this.day_, this.nano_, zone, this.offset_); }
    toOffsetDateTime() { return new OffsetDateTime(this.day_, this.nano_, this.offset_); }
    toString() {
        return this.toOffsetDateTime()
            + (this.zone_ instanceof ZoneOffset ? '' : '[' + this.zone_.id_ + ']');
    }
}
define(ZonedDateTime.prototype, zonedMembers);
define(ZonedDateTime,
       factories('ZonedDateTime', 'ISO_ZONED_DATE_TIME',
                 (t) => (t instanceof ZonedDateTime
                             ? t
                             : t.has_('INSTANT_SECONDS') && zoneOf(t) && zonedFrom(t, zoneOf(t)))));

class Year {
    static construct = null;
    #year;
    constructor(year) { this.#year = valid('YEAR', year); }
    static of(year) { return new Year(year); }
    static now(...zone) { return new Year(LocalDate.now(...zone).getYear()); }
    static isLeap(year) { return isLeap(year); }
    isLeap(...year) { return isLeap(year[0] ?? this.#year); }
    length() { return isLeap(this.#year) ? 366 : 365; }
    getValue() { return this.#year; }
    atDay(day) { return LocalDate.ofYearDay(this.#year, day); }
    equals(other) { return other instanceof Year && other.#year === this.#year; }
    hashCode() { return this.#year; }
    toString() { return String(this.#year); }
}

java.interfaces({
    'java.time.temporal.Temporal': {},
    'java.time.temporal.TemporalAccessor': {isInstance: (value) => value instanceof Accessor},
    'java.time.temporal.TemporalAmount':
        {isInstance: (value) => value instanceof Duration || value instanceof Period}
});
const temporal = (name, signatures) =>
    ({...shared, 'isBefore isAfter isEqual compareTo': name, ...signatures});
const times = ['int int', 'int int int', 'int int int int'];
const dates = ['int int int', 'int Month int'];
const zonedParts = (zone) => ['LocalDateTime', 'LocalDate LocalTime', dates[0] + ' ' + times[2]]
                                 .map((list) => list + ' ' + zone)
                                 .join('|');
java.define({
    'java.time.LocalDate': declared(LocalDate, temporal('LocalDate', {
                                        of: dates.join('|'),
                                        ofEpochDay: 'long53',
                                        ofYearDay: 'int int',
                                        until: 'LocalDate |' + shared.until,
                                        atTime: 'LocalTime |' + times.join('|'),
                                        atStartOfDay: '| ZoneId',
                                        datesUntil: 'LocalDate',
                                    })),
    'java.time.LocalTime': declared(LocalTime, temporal('LocalTime', {
                                        of: times.join('|'),
                                        'ofSecondOfDay ofNanoOfDay': 'long53',
                                        atDate: 'LocalDate',
                                    })),
    'java.time.LocalDateTime':
        declared(LocalDateTime, temporal('LocalDateTime', {
                     of: [
                         'LocalDate LocalTime', 'LocalDateTime',
                         ...dates.flatMap((date) => times.map((time) => date + ' ' + time))
                     ].join('|'),
                     ofEpochSecond: 'long53 int ZoneOffset',
                     atZone: 'ZoneId',
                     'atOffset toInstant toEpochSecond': 'ZoneOffset',
                 })),
    'java.time.Instant': declared(Instant, temporal('Instant', {
                                      now: '',
                                      parse: 'String',
                                      ofEpochMilli: 'long53',
                                      ofEpochSecond: 'long53 | long53 long53',
                                      atZone: 'ZoneId',
                                      atOffset: 'ZoneOffset',
                                  })),
    'java.time.OffsetDateTime':
        declared(OffsetDateTime, temporal('OffsetDateTime', {
                     of: zonedParts('ZoneOffset'),
                     atZoneSameInstant: 'ZoneId',
                     'withOffsetSameInstant withOffsetSameLocal': 'ZoneOffset',
                 })),
    'java.time.ZonedDateTime': declared(ZonedDateTime, temporal('ZonedDateTime', {
                                            of: zonedParts('ZoneId'),
                                            'withZoneSameInstant withZoneSameLocal': 'ZoneId',
                                        })),
    'java.time.ZoneOffset': declared(ZoneOffset, {
        of: 'String',
        'ofHours ofTotalSeconds': 'int',
        ofHoursMinutes: 'int int',
        compareTo: 'ZoneOffset',
    }),
    'java.time.ZoneId': declared(ZoneId, {of: 'String'}),
    'java.time.zone.ZoneRules': declared(ZoneRules, {getOffset: 'Instant | LocalDateTime'}),
    'java.time.Year': declared(Year, {'of atDay': 'int', now: shared.now, isLeap: '| long53'}),
    'java.time.format.Parsed': declared(Parsed, shared),
});

const formats = native.part('javaTimeFormat')({...kit, time: {zonedFrom, ZoneId, Instant, Parsed}});
})
