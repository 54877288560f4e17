// SPDX-License-Identifier: GPL-3.0-or-later
// The units and amounts of java.time, loaded by time.js. See classes.js.
(function(kit) {
'use strict';

const {java, define} = kit;
const {BigInt, Math, Number, Object, String, Symbol} = kit.builtIns;
const {fail} = java;
const {refuse, declared} = kit.calls;

const billion = 1000000000n;
const floorDiv = (a, b) => (a - ((a % b) + b) % b) / b; // For numbers and BigInts.
const floorMod = (a, b) => ((a % b) + b) % b;
const longHash = (value) => Number(BigInt.asIntN(32, BigInt(value) ^ (BigInt(value) >> 32n)));
const exactLong = (value) =>
    (BigInt.asIntN(64, value) === value ? Number(value)
                                        : fail('java.lang.ArithmeticException', 'long overflow'));
const exactInt = (value) =>
    ((value | 0) === value ? value + 0 : fail('java.lang.ArithmeticException', 'integer overflow'));
const unsupportedType = (message) =>
    fail('java.time.temporal.UnsupportedTemporalTypeException', message);
const unparsable = (type) =>
    fail('java.time.format.DateTimeParseException', 'Text cannot be parsed to a ' + type);

// Defines an enum that prints DAY_OF_WEEK as DayOfWeek.
const camelCaseEnum = (name, constants, Members) => {
    const type = java.enumeration(name, constants, Members);
    const text = (constant) => String(constant.name())
                                   .toLowerCase()
                                   .replace(/(?:^|_)(.)/g, (all, first) => first.toUpperCase())
                                   .replace('Ampm', 'AmPm');
    define(type.prototype, {
        toString() { return java.text(text(this)); },
        [Symbol.toPrimitive]() { return text(this); },
    });
    return type;
};

// The size of a unit is in nanoseconds, or in months if it is negative.
const dayNanos = 86400e9;
const sizes = {
    NANOS: 1,
    MICROS: 1e3,
    MILLIS: 1e6,
    SECONDS: 1e9,
    MINUTES: 60e9,
    HOURS: 3600e9,
    HALF_DAYS: 43200e9,
    DAYS: dayNanos,
    WEEKS: 7 * dayNanos,
    MONTHS: -1,
    YEARS: -12,
    DECADES: -120,
    CENTURIES: -1200,
    MILLENNIA: -12000,
    ERAS: null,
    FOREVER: null
};
class UnitMembers {
    constructor(size) {
        if (size !== null)
            define(this, {size_: size});
    }
    get size_() { return refuse('the unit is not built in'); }
    between(from, to) { return from.until(to, this); }
    isDateBased() { return this.size_ < 0 || this.size_ >= dayNanos; }
    isTimeBased() { return !this.isDateBased(); }
    // A month is a twelfth of 365.2425 days.
    getDuration() {
        return new Duration(this.size_ < 0 ? BigInt(-this.size_) * 2629746n * billion
                                           : BigInt(this.size_));
    }
}
declared(UnitMembers, {between: 'Temporal Temporal'});
const ChronoUnit = camelCaseEnum('java.time.temporal.ChronoUnit', sizes, UnitMembers);

class Duration {
    static construct = null;
    constructor(nanos) {
        exactLong(floorDiv(nanos, billion));
        define(this, {nanos_: nanos});
    }
    static of(count, unit) { return Duration.ZERO.plus(count, unit); }
    static ofSeconds(count, nanos = 0) {
        return new Duration(BigInt(count) * billion + BigInt(nanos));
    }
    static between(from, to) { return new Duration(from.distance_(to, ChronoUnit.SECONDS)); }
    static parse(text) {
        const found =
            /^([+-])?P(?:([+-]?\d+)D)?(?:T(?:([+-]?\d+)H)?(?:([+-]?\d+)M)?(?:([+-]?\d+)(?:[.,](\d{0,9}))?S)?)?$/i
                .exec(text);
        if (!found || /[PT]$/i.test(text))
            unparsable('Duration');
        const [, sign, days = 0, hours = 0, minutes = 0, seconds = '0', fraction = ''] = found;
        const whole =
            ((BigInt(days) * 24n + BigInt(hours)) * 60n + BigInt(minutes)) * 60n + BigInt(seconds);
        const nanos =
            whole * billion + BigInt(fraction.padEnd(9, '0')) * (seconds[0] === '-' ? -1n : 1n);
        return new Duration(sign === '-' ? -nanos : nanos);
    }
    seconds_() { return floorDiv(this.nanos_, billion); }
    getSeconds() { return Number(this.seconds_()); }
    getNano() { return Number(floorMod(this.nanos_, billion)); }
    toDays() { return Number(this.seconds_() / 86400n); }
    toHours() { return Number(this.seconds_() / 3600n); }
    toMinutes() { return Number(this.seconds_() / 60n); }
    toSeconds() { return this.getSeconds(); }
    toMillis() { return exactLong(this.nanos_ / 1000000n); }
    toNanos() { return exactLong(this.nanos_); }
    toHoursPart() { return Number(this.seconds_() / 3600n % 24n); }
    toMinutesPart() { return Number(this.seconds_() / 60n % 60n); }
    toSecondsPart() { return Number(this.seconds_() % 60n); }
    toMillisPart() { return Math.floor(this.getNano() / 1e6); }
    plus(amount, unit) {
        if (unit === undefined)
            return new Duration(this.nanos_ + amount.nanos_);
        if (unit.size_ < 0 || unit.size_ > dayNanos)
            unsupportedType('Unit must not have an estimated duration');
        return new Duration(this.nanos_ + BigInt(amount) * BigInt(unit.size_));
    }
    minus(amount, unit) { return unit ? this.plus(-amount, unit) : this.plus(amount.negated()); }
    multipliedBy(factor) { return new Duration(this.nanos_ * BigInt(factor)); }
    dividedBy(divisor) {
        return divisor === 0 ? fail('java.lang.ArithmeticException', 'Cannot divide by zero')
                             : new Duration(this.nanos_ / BigInt(divisor));
    }
    negated() { return new Duration(-this.nanos_); }
    abs() { return this.isNegative() ? this.negated() : this; }
    isZero() { return this.nanos_ === 0n; }
    isNegative() { return this.nanos_ < 0n; }
    compareTo(other) {
        return Math.sign(Number(this.seconds_() - other.seconds_()))
            || this.getNano() - other.getNano();
    }
    equals(other) { return other instanceof Duration && other.nanos_ === this.nanos_; }
    hashCode() { return (longHash(this.seconds_()) + Math.imul(51, this.getNano())) | 0; }
    toString() {
        const sign = this.nanos_ < 0n ? '-' : '', size = sign ? -this.nanos_ : this.nanos_;
        const part = (count, letter) => (count === 0n ? '' : sign + count + letter);
        const fraction = ('.' + String(size % billion).padStart(9, '0')).replace(/\.?0*$/, '');
        const seconds = size / billion;
        return 'PT' + part(seconds / 3600n, 'H') + part(seconds / 60n % 60n, 'M')
            + (size % (60n * billion) || !size ? sign + seconds % 60n + fraction + 'S' : '');
    }
    static ZERO = new Duration(0n);
}
const durationSignatures = {
    of: 'long53 ChronoUnit',
    between: 'Temporal Temporal',
    parse: 'String',
    compareTo: 'Duration',
    'plus minus': 'Duration | long53 ChronoUnit',
    'multipliedBy dividedBy': 'long53',
};
for (const word of ['Days', 'Hours', 'Minutes', 'Seconds', 'Millis', 'Nanos']) {
    const unit = ChronoUnit[word.toUpperCase()];
    if (word !== 'Seconds')
        define(Duration, {['of' + word]: (count) => Duration.of(count, unit)});
    define(Duration.prototype, {
        ['plus' + word](count) { return this.plus(count, unit); },
        ['minus' + word](count) { return this.plus(-count, unit); },
    });
    Object.assign(durationSignatures, {[`of${word} plus${word} minus${word}`]: 'long53'});
}
durationSignatures.ofSeconds = 'long53 | long53 long53';

class Period {
    static construct = null;
    #years;
    #months;
    #days;
    constructor(years, months, days) {
        [this.#years, this.#months, this.#days] = [years, months, days].map(exactInt);
    }
    static of(years, months, days) { return new Period(years, months, days); }
    static ofDays(count) { return new Period(0, 0, count); }
    static ofWeeks(count) { return new Period(0, 0, count * 7); }
    static ofMonths(count) { return new Period(0, count, 0); }
    static ofYears(count) { return new Period(count, 0, 0); }
    static between(from, to) { return from.until(to); }
    static parse(text) {
        const found =
            /^([+-])?P(?:([+-]?\d+)Y)?(?:([+-]?\d+)M)?(?:([+-]?\d+)W)?(?:([+-]?\d+)D)?$/i.exec(
                text);
        if (!found || /P$/i.test(text))
            unparsable('Period');
        const [years, months, weeks, days] =
            found.slice(2).map((count = 0) => (found[1] === '-' ? -count : Number(count)));
        return new Period(years, months, weeks * 7 + days);
    }
    getYears() { return this.#years; }
    getMonths() { return this.#months; }
    getDays() { return this.#days; }
    toTotalMonths() { return this.#years * 12 + this.#months; }
    plusDays(count) { return new Period(this.#years, this.#months, this.#days + count); }
    plusMonths(count) { return new Period(this.#years, this.#months + count, this.#days); }
    plusYears(count) { return new Period(this.#years + count, this.#months, this.#days); }
    negated() { return new Period(-this.#years, -this.#months, -this.#days); }
    isNegative() { return this.#years < 0 || this.#months < 0 || this.#days < 0; }
    isZero() { return !this.#years && !this.#months && !this.#days; }
    normalized() {
        const total = this.toTotalMonths();
        return new Period(Math.trunc(total / 12), total % 12, this.#days);
    }
    equals(other) { return other instanceof Period && String(other) === String(this); }
    hashCode() {
        const rotated = (value, bits) => (value << bits) | (value >>> (32 - bits));
        return (this.#years + rotated(this.#months, 8) + rotated(this.#days, 16)) | 0;
    }
    toString() {
        return this.isZero() ? 'P0D'
                             : 'P' + (this.#years ? this.#years + 'Y' : '')
                + (this.#months ? this.#months + 'M' : '') + (this.#days ? this.#days + 'D' : '');
    }
    static ZERO = new Period(0, 0, 0);
}

java.define({
    'java.time.Duration': declared(Duration, durationSignatures),
    'java.time.Period': declared(Period, {
        of: 'int int int',
        between: 'LocalDate LocalDate',
        parse: 'String',
        'ofDays ofWeeks ofMonths ofYears': 'int',
        'plusDays plusMonths plusYears': 'long53',
    }),
});
return {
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
};
})
