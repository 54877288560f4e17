// SPDX-License-Identifier: GPL-3.0-or-later
// java.time. Dates are stored as days since 1970 and times as nanoseconds of the day. Zone offsets
// come from zone_natives.cpp, amounts from time_amounts.js and formats from time_format.js. See
// classes.js.
(function(kit) {
'use strict';

const {native, java, define, hashOf} = kit;
const {Array, BigInt, Date, Math, Number, Object, String} = kit.builtIns;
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
const two = (number) => String(number).padStart(2, '0');

// The calendar
const days = ['MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY', 'SUNDAY'];
const months = [
    'JANUARY', 'FEBRUARY', 'MARCH', 'APRIL', 'MAY', 'JUNE', 'JULY', 'AUGUST', 'SEPTEMBER',
    'OCTOBER', 'NOVEMBER', 'DECEMBER'
];
const isLeap = (year) => (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0;
// The month and day may be out of range. Years that start in March end with the leap day.
const epochDay = (year, month, day) => {
    const y = year + Math.floor((month - 3) / 12);
    return 365 * y + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400)
        + Math.floor((153 * floorMod(month - 3, 12) + 2) / 5) + day - 719469;
};
const monthLength = (year, month) => epochDay(year, month + 1, 1) - epochDay(year, month, 1);
// Returns the year, month and day. Formats ask for the same day once for each field.
let lastDay = null, lastParts = null;
const dateParts = (day) => {
    if (day === lastDay)
        return lastParts;
    let count = 1970 * 12 + Math.floor(day / 30.436875) + 1, first;
    while ((first = epochDay(0, count + 1, 1)) > day)
        --count;
    lastParts = [Math.floor(count / 12), floorMod(count, 12) + 1, day - first + 1];
    lastDay = day;
    return lastParts;
};
const clampedDate = (year, month, day) =>
    epochDay(year, month, Math.min(day, monthLength(year, month)));
const plusMonths = (day, count) => {
    const [year, month, date] = dateParts(day);
    return clampedDate(year, month + count, date);
};
const weekdayOf = (day) => floorMod(day + 3, 7) + 1;

// A field needs one part of a value, has a range, and has functions to get it and to compute the
// day and nanosecond after setting it.
const timeField = (size, count, first = 0) => ({
    part: 'nano_',
    range: [first, count - 1 + first],
    get: (t) => Math.floor(t.nano_ / size) % count || first * count,
    set: (t,
          value) => [t.day_, t.nano_ + (value % count - Math.floor(t.nano_ / size) % count) * size],
});
const fractionField = (size, whole) => ({
    ...timeField(size, whole / size),
    set: (t, value) => [t.day_, t.nano_ - t.nano_ % whole + value * size],
});
const dateField = (range, get, set) => ({
    part: 'day_',
    range,
    get(t) {
        const parts = dateParts(t.day_);
        return get(t.day_, parts[0], parts[1], parts[2]);
    },
    set: (t, value) => [set ? set(value, ...dateParts(t.day_))
                            : t.day_ + value - get(t.day_, ...dateParts(t.day_)),
                        t.nano_],
});
const dayOfYear = (day, year) => day - epochDay(year, 1, 0);
const alignedWeek = (last, index) => {
    const field = dateField([1, last], (...date) => Math.floor((index(...date) - 1) / 7) + 1);
    return {...field, set: (t, value) => [t.day_ + 7 * (value - field.get(t)), t.nano_]};
};
const maxYear = 999999999;
const fields = {
    NANO_OF_SECOND: fractionField(1, 1e9),
    NANO_OF_DAY: fractionField(1, dayNanos),
    MICRO_OF_SECOND: fractionField(1e3, 1e9),
    MICRO_OF_DAY: fractionField(1e3, dayNanos),
    MILLI_OF_SECOND: fractionField(1e6, 1e9),
    MILLI_OF_DAY: fractionField(1e6, dayNanos),
    SECOND_OF_MINUTE: timeField(1e9, 60),
    SECOND_OF_DAY: timeField(1e9, 86400),
    MINUTE_OF_HOUR: timeField(60e9, 60),
    MINUTE_OF_DAY: timeField(60e9, 1440),
    HOUR_OF_AMPM: timeField(3600e9, 12),
    CLOCK_HOUR_OF_AMPM: timeField(3600e9, 12, 1),
    HOUR_OF_DAY: timeField(3600e9, 24),
    CLOCK_HOUR_OF_DAY: timeField(3600e9, 24, 1),
    AMPM_OF_DAY: timeField(43200e9, 2),
    DAY_OF_WEEK: dateField([1, 7], weekdayOf),
    ALIGNED_DAY_OF_WEEK_IN_MONTH: dateField([1, 7], (day, y, m, d) => (d - 1) % 7 + 1),
    ALIGNED_DAY_OF_WEEK_IN_YEAR: dateField([1, 7], (day, y) => (dayOfYear(day, y) - 1) % 7 + 1),
    DAY_OF_MONTH:
        dateField([1, 31, '28/31'], (day, y, m, d) => d, (d, y, m) => checkedDate(y, m, d)),
    DAY_OF_YEAR: dateField([1, 366, '365/366'], dayOfYear, (d, y) => checkedYearDay(y, d)),
    EPOCH_DAY: dateField([-365243219162, 365241780471], (day) => day),
    ALIGNED_WEEK_OF_MONTH: alignedWeek(5, (day, y, m, d) => d),
    ALIGNED_WEEK_OF_YEAR: alignedWeek(53, dayOfYear),
    MONTH_OF_YEAR:
        dateField([1, 12], (day, y, m) => m, (month, y, m, d) => clampedDate(y, month, d)),
    PROLEPTIC_MONTH: dateField([-maxYear * 12, maxYear * 12 + 11], (day, y, m) => y * 12 + m - 1,
                               (month, y, m, d) => clampedDate(0, month + 1, d)),
    YEAR_OF_ERA:
        dateField([1, maxYear + 1, '999999999/1000000000'], (day, y) => (y > 0 ? y : 1 - y),
                  (year, y, m, d) => clampedDate(y > 0 ? year : 1 - year, m, d)),
    YEAR: dateField([-maxYear, maxYear], (day, y) => y, (year, y, m, d) => clampedDate(year, m, d)),
    ERA: dateField([0, 1], (day, y) => (y > 0 ? 1 : 0),
                   (era, y, m, d) => clampedDate((y > 0) === (era === 1) ? y : 1 - y, m, d)),
    INSTANT_SECONDS: {part: 'offset_', range: [-Infinity, Infinity], get: (t) => secondsOf(t)},
    OFFSET_SECONDS: {part: 'offset_', range: [-64800, 64800], get: (t) => t.offset_},
};
const ChronoField = camelCaseEnum('java.time.temporal.ChronoField', Object.keys(fields));
const valid = (name, value) => {
    const {range} = fields[name];
    return value >= range[0] && value <= range[1]
        ? value
        : wrong(`Invalid value for ${ChronoField[name]} (valid values ${range[0]} - ${
              range[2] ?? range[1]}): ${value}`);
};
const checkedDate = (year, month, day) => {
    valid('YEAR', year);
    valid('MONTH_OF_YEAR', month);
    if (valid('DAY_OF_MONTH', day) > 28 && day > monthLength(year, month))
        wrong(day === 29 ? "Invalid date 'February 29' as '" + year + "' is not a leap year"
                         : "Invalid date '" + months[month - 1] + ' ' + day + "'");
    return epochDay(year, month, day);
};
const checkedYearDay = (year, day) => {
    if (!isLeap(valid('YEAR', year)) && day === 366)
        wrong("Invalid date 'DayOfYear 366' as '" + year + "' is not a leap year");
    return epochDay(year, 1, valid('DAY_OF_YEAR', day));
};
const timeOf = (hour, minute = 0, second = 0, nano = 0) => valid('HOUR_OF_DAY', hour) * 3600e9
    + valid('MINUTE_OF_HOUR', minute) * 60e9 + valid('SECOND_OF_MINUTE', second) * 1e9
    + valid('NANO_OF_SECOND', nano);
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
            return java.text(formats.namesOf(letter[standalone ? 1 : 0],
                                             {SHORT: 3, FULL: 4, NARROW: 5}[width],
                                             locale)[this.value_ - 1]);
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
// null if it does not apply.
class Accessor {
    constructor(day, nano, offset, zone) {
        if (day !== null)
            valid('EPOCH_DAY', day);
        define(this, {day_: day, nano_: nano, offset_: offset, zone_: zone});
    }
    has_(name) { return this[fields[name].part] !== null; }
    field_(name) {
        return this.has_(name) ? fields[name].get(this)
                               : unsupportedType('Unsupported field: ' + ChronoField[name]);
    }
    get(field) {
        const name = String(field.name()), value = this.field_(name);
        return fields[name].range[1] < 2 ** 31
            ? value
            : unsupportedType("Invalid field '" + field
                              + "' for get() method, use getLong() instead");
    }
    getLong(field) { return this.field_(String(field.name())); }
    isSupported(field) { return this.has_(String(field.name())); }
}
// What DateTimeFormatter.parse() returns. `rest` has the fields that make up no date or time.
class Parsed extends Accessor {
    static construct = null;
    constructor(day, nano, offset, zone, rest) {
        super(day, nano, offset, zone);
        define(this, {rest_: rest});
    }
    has_(name) {
        if (name !== 'INSTANT_SECONDS')
            return name in this.rest_ || super.has_(name);
        return this.day_ !== null && this.nano_ !== null && (this.offset_ ?? this.zone_) !== null;
    }
    field_(name) {
        if (name === 'INSTANT_SECONDS' && this.has_(name) && this.offset_ === null)
            return secondsOf(zonedAt(this.day_, this.nano_, this.zone_));
        return this.rest_[name] ?? super.field_(name);
    }
    hashCode() { return java.identityHash(this); }
    toString() { return refuse('convert the result with a method such as LocalDate.from'); }
}

// Subclasses have with_(day, nano), which returns a modified copy, and from().
class Temporal extends Accessor {
    static implements = ['java.time.temporal.Temporal', 'java.lang.Comparable'];
    hasUnit_(unit) { return (unit.isDateBased() ? this.day_ : this.nano_) !== null; }
    checkUnit_(unit) {
        if (!this.hasUnit_(unit))
            unsupportedType('Unsupported unit: ' + unit);
    }
    // Like with_(), for a change of the instant rather than of the local time.
    shifted_(day, nano) { return this.with_(day, nano); }
    moved_(count, unit) {
        this.checkUnit_(unit);
        if (unit === ChronoUnit.HALF_DAYS && Math.abs(count) >= 256 && this.has_('EPOCH_DAY'))
            refuse('Java miscounts 256 or more half days');
        if (unit.size_ < 0)
            return this.with_(plusMonths(this.day_, Number(count) * -unit.size_), this.nano_);
        if (unit.size_ >= dayNanos)
            return this.with_(this.day_ + Number(count) * (unit.size_ / dayNanos), this.nano_);
        const nanos = BigInt(this.nano_) + BigInt(count) * BigInt(unit.size_),
              day = BigInt(dayNanos);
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
        return fields[name].set ? this.with_(...fields[name].set(this, value))
                                : refuse('the field cannot be set');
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
        this.checkUnit_(unit);
        const offsets = unit.isDateBased() ? 0 : end.offset_ - this.offset_;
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
    getDayOfWeek() { return dayOf(weekdayOf(this.day_)); },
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
// a value that has `needs`, the names of fields.
const factories = (name, format, needs, convert) => {
    const from = (t) =>
        (needs.every((field) => t.has_(field)) && convert(t)) || unobtainable(name, t);
    return {
        construct: null,
        from,
        parse: (text, formatter = formats.iso[format]) => formatter.read_(text, from),
        now: (zone = ZoneId.systemDefault()) => from(zonedFrom(Instant.now(), zone)),
        ofInstant: (instant, zone) => from(zonedFrom(instant, zone)),
    };
};

const dateText = (day) => {
    const {0: year, 1: month, 2: date} = dateParts(day);
    return (year < 0          ? '-'
                : year > 9999 ? '+'
                              : '')
        + String(Math.abs(year)).padStart(4, '0') + '-' + two(month) + '-' + two(date);
};
const timeText = (nano, alwaysSeconds) => {
    const fraction = nano % 1e9 === 0
        ? ''
        : ('.' + String(nano % 1e9).padStart(9, '0')).replace(/\.0{9}$|(000){1,2}$/, '');
    return two(Math.floor(nano / 3600e9)) + ':' + two(Math.floor(nano / 60e9) % 60)
        + (alwaysSeconds || nano % 60e9 > 0 ? ':' + two(Math.floor(nano / 1e9) % 60) + fraction
                                            : '');
};
const offsetText = (seconds) =>
    (seconds === 0 ? 'Z' : (seconds < 0 ? '-' : '+') + timeText(Math.abs(seconds) * 1e9));
const monthNumber = (month) => (typeof month === 'number' ? month : month.value_);

class LocalDate extends Temporal {
    constructor(day) { super(day, null, null, null); }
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
        return new LocalDateTime(this.day_, time.length > 1 ? timeOf(...time) : time[0].nano_);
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
    toString() { return dateText(this.day_); }
    static MIN = new LocalDate(fields.EPOCH_DAY.range[0]);
    static MAX = new LocalDate(fields.EPOCH_DAY.range[1]);
    static EPOCH = new LocalDate(0);
}
define(LocalDate.prototype, dateMembers);
define(LocalDate,
       factories('LocalDate', 'ISO_LOCAL_DATE', ['EPOCH_DAY'], (t) => new LocalDate(t.day_)));

class LocalTime extends Temporal {
    constructor(nano) { super(null, nano, null, null); }
    with_(day, nano) { return new LocalTime(nano); }
    static of(...time) { return new LocalTime(timeOf(...time)); }
    static ofSecondOfDay(second) { return new LocalTime(valid('SECOND_OF_DAY', second) * 1e9); }
    static ofNanoOfDay(nano) { return new LocalTime(valid('NANO_OF_DAY', nano)); }
    toSecondOfDay() { return Math.floor(this.nano_ / 1e9); }
    toNanoOfDay() { return this.nano_; }
    atDate(date) { return new LocalDateTime(date.day_, this.nano_); }
    toString() { return timeText(this.nano_); }
    static MIDNIGHT = new LocalTime(0);
    static NOON = new LocalTime(12 * 3600e9);
    static MIN = new LocalTime(0);
    static MAX = new LocalTime(dayNanos - 1);
}
define(LocalTime.prototype, timeMembers);
define(LocalTime,
       factories('LocalTime', 'ISO_LOCAL_TIME', ['NANO_OF_DAY'], (t) => new LocalTime(t.nano_)));

class LocalDateTime extends Temporal {
    constructor(day, nano) { super(day, nano, null, null); }
    with_(day, nano) { return new LocalDateTime(day, nano); }
    static of(first, ...rest) {
        if (first instanceof Temporal)
            return new LocalDateTime(first.day_, (rest[0] || first).nano_);
        return new LocalDateTime(checkedDate(first, monthNumber(rest[0]), rest[1]),
                                 timeOf(...rest.slice(2)));
    }
    static ofEpochSecond(second, nano, offset) {
        return LocalDateTime.ofInstant(instantAt(second, valid('NANO_OF_SECOND', nano)), offset);
    }
    atZone(zone) { return zonedAt(this.day_, this.nano_, zone); }
    atOffset(offset) { return new OffsetDateTime(this.day_, this.nano_, offset.seconds_); }
    toInstant(offset) { return this.atOffset(offset).toInstant(); }
    toEpochSecond(offset) { return secondsOf(this.atOffset(offset)); }
    toString() { return dateText(this.day_) + 'T' + timeText(this.nano_); }
}
define(LocalDateTime.prototype, dateTimeMembers);
define(LocalDateTime,
       factories('LocalDateTime', 'ISO_LOCAL_DATE_TIME', ['EPOCH_DAY', 'NANO_OF_DAY'],
                 (t) => new LocalDateTime(t.day_, t.nano_)));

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
        if (id === lastRegion && native.zoneExists(id))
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
        // Only java.util.TimeZone knows abbreviations such as EST.
        if (/^(?![CEMW]ET|PRC|ROK|UCT)[A-Z]{3}$/.test(id) || !native.zoneExists(id))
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
    constructor(day, nano) { super(day, nano, 0, null); }
    with_(day, nano) { return new Instant(day, nano); }
    has_(name) { return name === 'INSTANT_SECONDS' || name.endsWith('_OF_SECOND'); }
    hasUnit_(unit) { return unit.size_ > 0 && unit.size_ <= dayNanos; }
    static ofEpochMilli(time) {
        return instantAt(floorDiv(time, 1000), floorMod(time, 1000) * 1e6);
    }
    static ofEpochSecond(second, nano = 0) {
        return instantAt(second + floorDiv(nano, 1e9), floorMod(nano, 1e9));
    }
    static now() { return Instant.ofEpochMilli(Date.now()); }
    static from(t) {
        return t.has_('INSTANT_SECONDS') ? instantAt(t.field_('INSTANT_SECONDS'), t.nano_ % 1e9)
                                         : unobtainable('Instant', t);
    }
    static parse(text) { return formats.iso.ISO_INSTANT.read_(text, Instant.from); }
    toEpochMilli() {
        return exactLong(BigInt(secondsOf(this)) * 1000n
                         + BigInt(Math.floor(this.nano_ % 1e9 / 1e6)));
    }
    getEpochSecond() { return secondsOf(this); }
    getNano() { return this.nano_ % 1e9; }
    atZone(zone) { return zonedFrom(this, zone); }
    atOffset(offset) { return OffsetDateTime.ofInstant(this, offset); }
    hashCode() { return (longHash(secondsOf(this)) + Math.imul(51, this.getNano())) | 0; }
    toString() { return dateText(this.day_) + 'T' + timeText(this.nano_, true) + 'Z'; }
    static EPOCH = new Instant(0, 0);
}
define(Instant.prototype, {...arithmetic('Seconds', 'Millis', 'Nanos'), truncatedTo});

class OffsetDateTime extends Temporal {
    constructor(day, nano, offset) { super(day, nano, offset, null); }
    with_(day, nano) { return new OffsetDateTime(day, nano, this.offset_); }
    aligned_(other) { return OffsetDateTime.from(other).withOffsetSameInstant(this.getOffset()); }
    static of(...parts) { return LocalDateTime.of(...parts.slice(0, -1)).atOffset(parts.at(-1)); }
    atZoneSameInstant(zone) { return zonedFrom(this, zone); }
    withOffsetSameInstant(offset) { return zonedFrom(this, offset).toOffsetDateTime(); }
    withOffsetSameLocal(offset) {
        return new OffsetDateTime(this.day_, this.nano_, offset.seconds_);
    }
    toZonedDateTime() { return zonedFrom(this, this.getOffset()); }
    toString() {
        return dateText(this.day_) + 'T' + timeText(this.nano_) + offsetText(this.offset_);
    }
}
define(OffsetDateTime.prototype, zonedMembers);
define(OffsetDateTime,
       factories('OffsetDateTime', 'ISO_OFFSET_DATE_TIME', ['INSTANT_SECONDS', 'OFFSET_SECONDS'],
                 (t) => new OffsetDateTime(t.day_, t.nano_, t.offset_)));

// Returns the instant of `t` in `zone`.
const zonedFrom = (t, zone) => {
    const second = t.field_('INSTANT_SECONDS'), offset = zone.offsetAt_(second);
    const local = instantAt(second + offset, t.nano_ % 1e9);
    return new ZonedDateTime(local.day_, local.nano_, offset, zone);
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
       factories('ZonedDateTime', 'ISO_ZONED_DATE_TIME', ['INSTANT_SECONDS'],
                 (t) => (t instanceof ZonedDateTime ? t : zoneOf(t) && zonedFrom(t, zoneOf(t)))));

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

const formats = native.part('javaTimeFormat')({
    ...kit,
    time: {
        fields,
        ChronoField,
        valid,
        dateParts,
        checkedDate,
        checkedYearDay,
        epochDay,
        monthLength,
        timeOf,
        zonedFrom,
        ZoneId,
        ZoneOffset,
        Instant,
        Parsed,
        dayNanos,
        floorMod
    }
});
})
