// SPDX-License-Identifier: GPL-3.0-or-later
// java.time.format.DateTimeFormatter, loaded by time.js. It shares the pattern syntax of
// SimpleDateFormat, but many letters mean something else and it works on partial dates.
//
// A format is a list of elements. print(value, locale) returns the text of an element.
// parse(text, at, found, locale) adds to `found` and returns the next position, or the complement
// of the position of an error.
(function(kit) {
'use strict';

const {native, java} = kit;
const {Array, Map, Math, Number, Object, RegExp, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared} = kit.calls;
const {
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
} = kit.time;

const wrong = (message) => fail('java.time.DateTimeException', message);
const invalid = (message) => fail('java.lang.IllegalArgumentException', message);
const isDateTimeError = (error) =>
    java.isThrowable(error.javaException, 'java.time.DateTimeException');
const two = (number) => String(number).padStart(2, '0');
const matchAt = (sticky, text, at) => {
    sticky.lastIndex = at;
    return sticky.exec(text);
};
// Counts up to `limit` digits.
const digitsAt = (text, at, limit) => {
    let count = 0;
    for (let code; count < limit && (code = text.charCodeAt(at + count)) >= 48 && code <= 57;)
        ++count;
    return count;
};
const store = (found, name, value, from, to) =>
    ((found[name] ?? value) === value ? (found[name] = value, to) : ~from);

// The fields that depend on the locale's week, or that ChronoField lacks. They are only printed.
const weekOf = (day, first, {firstDay, minimalDays}) => {
    const start = first + floorMod(firstDay - first - 5, 7);
    return Math.floor((day - (start - first >= minimalDays ? start - 7 : start)) / 7) + 1;
};
const weekYear = (day, week) => {
    const [year] = dateParts(day);
    return [year + 1, year, year - 1].find((y) => weekOf(day, epochDay(y, 1, 1), week) >= 1);
};
const derived = {
    __proto__: null,
    Y: weekYear,
    w: (day, week) => weekOf(day, epochDay(weekYear(day, week), 1, 1), week),
    W: (day, week) => weekOf(day, day - dateParts(day)[2] + 1, week),
    e: (day, week) => floorMod(day + 5 - week.firstDay, 7) + 1,
    Q: (day) => Math.ceil(dateParts(day)[1] / 3),
};
const valueOf = (t, name, locale) =>
    (derived[name] ? derived[name](t.field_('EPOCH_DAY'), locale.data_()) : t.field_(name));
const checkParsable = (name) => derived[name] && refuse('weeks and quarters cannot be parsed');

const literal = (value) => ({
    print: () => value,
    parse: (text, at, found) => {
        const part = text.slice(at, at + value.length);
        return (found.ignoresCase ? part.toLowerCase() === value.toLowerCase() : part === value)
            ? at + value.length
            : ~at;
    },
});
// `sign` is 'never', 'negative', or 'wide' for a plus sign before more than `least` digits.
// `reserved` counts the digits that directly following numbers need.
const number = (name, least, most, sign) => ({
    fixedWidth: least === most && sign === 'never' ? least : 0,
    reserved: 0,
    print(t, locale) {
        const value = valueOf(t, name, locale), digits = String(Math.abs(value));
        if (digits.length > most || (value < 0 && sign === 'never'))
            wrong('Field ' + name + ' cannot be printed as the value ' + value + ' does not fit');
        return (value < 0                                      ? '-'
                    : sign === 'wide' && digits.length > least ? '+'
                                                               : '')
            + digits.padStart(least, '0');
    },
    parse(text, at, found) {
        checkParsable(name);
        const mark = text[at] === '+' || text[at] === '-' ? text[at] : '', from = at + mark.length;
        const count = digitsAt(text, from, most + this.reserved);
        if (mark && (sign === 'never' || (mark === '+' && sign !== 'wide')))
            return ~at;
        const length = Math.min(most, Math.max(least, count - this.reserved));
        if (count < least)
            return ~from;
        const value = Number(text.slice(at, from + length));
        if (Object.is(value, -0)
            || (sign === 'wide' && mark !== '-' && (mark === '+') !== (length > least)))
            return ~at;
        return store(found, name, value, from, from + length);
    },
});
const fixed = (name, width) => number(name, width, width, 'never');
// Digits that stand for a part of a field's value.
const partial = (name, width, toDigits, fromDigits) => ({
    fixedWidth: width,
    reserved: 0,
    print: (t, locale) => toDigits(valueOf(t, name, locale)),
    parse(text, at, found) {
        checkParsable(name);
        const digits = text.slice(at, at + width);
        return digits.length === width && /^\d+$/.test(digits)
            ? store(found, name, fromDigits(digits), at, at + width)
            : ~at;
    },
});
const nanoDigits = (nano) => String(nano).padStart(9, '0');
const nanoOf = (digits) => Number(digits.padEnd(9, '0'));

// Returns the names for a pattern letter, in the order of its field's values.
const namesOf = (letter, count, locale) => {
    const data = locale.data_(), isLong = count === 4, id = locale.id_();
    if (id === ''
        || (!id.startsWith('en')
            && (count === 5 || /[cQq]/.test(letter) || (letter === 'G' && isLong))))
        refuse('the locale has no such names');
    const sized = (long, short) => (count === 5  ? long.map((name) => name[0])
                                        : isLong ? long
                                                 : short);
    const fromMonday = (names) => [...names.slice(1), names[0]];
    switch (letter) {
    case 'G': return sized(['Before Christ', 'Anno Domini'], data.eras);
    case 'a': return data.amPm;
    case 'M': return sized(data.months, data.shortMonths);
    case 'L': return sized(data.standaloneMonths, data.shortStandaloneMonths);
    case 'Q':
    case 'q':
        return sized(['1st', '2nd', '3rd', '4th'].map((nth) => nth + ' quarter'),
                     ['Q1', 'Q2', 'Q3', 'Q4']);
    default: return fromMonday(sized(data.weekdays, data.shortWeekdays));
    }
};
const named = (name, letter, count, fixedLocale) => {
    const first = fields[name] ? fields[name].range[0] : 1;
    return {
        print: (t, locale) =>
            namesOf(letter, count, fixedLocale || locale)[valueOf(t, name, locale) - first],
        parse(text, at, found, locale) {
            checkParsable(name);
            if (count === 5)
                refuse('narrow names cannot be parsed');
            const ends = namesOf(letter, count, fixedLocale || locale)
                             .map((each) => literal(each).parse(text, at, found));
            const end = Math.max(...ends);
            return end < 0 ? ~at : store(found, name, ends.indexOf(end) + first, at, end);
        },
    };
};

const offsetParts = (total) => {
    const size = Math.abs(total);
    return {
        hours: Math.floor(size / 3600),
        minutes: Math.floor(size / 60) % 60,
        seconds: size % 60
    };
};
const storeOffset = (found, at, [all, sign, hours = 0, minutes = 0, seconds = 0]) => {
    if (hours > 23)
        wrong('Value out of range: Hour[0-23], Minute[0-59], Second[0-59]');
    const size = hours * 3600 + minutes * 60 + Number(seconds);
    return store(found, 'OFFSET_SECONDS', sign === '-' ? 0 - size : size, at, at + all.length);
};
// `shape` shows the parts, as in +HH:MM:ss. Those in lower case are left out if they are zero.
const offset = (shape, zero, parsedShape = shape) => {
    const colon = shape.includes(':') ? ':' : '', part = '(?:' + colon + '([0-5]\\d))';
    const expression =
        new RegExp('([+-])([0-5]\\d)(?:' + part + (/ss/.test(parsedShape) ? part + '?' : '')
                       + (/mm/.test(parsedShape) ? ')?' : ')'),
                   'y');
    return {
        print(t) {
            const total = t.field_('OFFSET_SECONDS'),
                  {hours, minutes, seconds} = offsetParts(total);
            const shown = shape.includes('ss') && seconds ? [hours, minutes, seconds]
                : shape.includes('MM') || minutes         ? [hours, minutes]
                                                          : [hours];
            return shown.some(Boolean) ? (total < 0 ? '-' : '+') + shown.map(two).join(colon)
                                       : zero;
        },
        parse(text, at, found) {
            const match =
                literal(zero).parse(text, at, found) >= 0 ? [zero] : matchAt(expression, text, at);
            return match ? storeOffset(found, at, match) : ~at;
        },
    };
};
const gmtOffset = (isFull) => ({
    print(t) {
        const total = t.field_('OFFSET_SECONDS'), {hours, minutes, seconds} = offsetParts(total);
        return total === 0 ? 'GMT'
                           : (total < 0 ? 'GMT-' : 'GMT+') + (isFull ? two(hours) : hours)
                + (isFull || minutes || seconds ? ':' + two(minutes) : '')
                + (seconds ? ':' + two(seconds) : '');
    },
    parse(text, at, found) {
        const match = matchAt(isFull ? /GMT(?:([+-])(\d\d):(\d\d)(?::(\d\d))?|(?![+-]))/y
                                     : /GMT(?:([+-])(\d\d?)(?::(\d\d)(?::(\d\d))?)?|(?![+-]))/y,
                              text, at);
        return match ? storeOffset(found, at, match) : ~at;
    },
});

// The zones that Java picks for the abbreviations that are common in the US and Europe.
const shortZones = {
    __proto__: null,
    E: 'America/New_York',
    C: 'America/Chicago',
    M: 'America/Denver',
    P: 'America/Los_Angeles',
    CE: 'Europe/Paris'
};
const zone = (letters) => ({
    print(t, locale) {
        const id = t.zone_;
        if (id === null)
            wrong('Unable to extract ZoneId from temporal ' + t);
        if (letters === 0 || id instanceof ZoneOffset || /^(UTC?|GMT)[+-]|^UT$/.test(id.id_))
            return id.id_;
        if (letters === 4 || !/^(Etc\/)?UTC$/.test(id.id_))
            locale.checkZoneNames_();
        if (!t.has_('INSTANT_SECONDS'))
            refuse('the name of a zone needs an instant');
        const daylight =
            native.calendarFields(id.id_, 1, 1, true, t.field_('INSTANT_SECONDS') * 1000).at(-1);
        return native.zoneName(id.id_, daylight !== 0, letters);
    },
    parse(text, at, found) {
        const [id = ''] =
            matchAt(/(?:UTC|GMT|UT)?[+-]\d\d:\d\d(?::\d\d)?|[A-Za-z]+(?:\/[\w+-]+)*/y, text, at) ||
            [];
        const name =
            letters > 0 && letters < 4 && shortZones[id.replace(/(?<=^CE)S?T$|(?<=^.)[SD]T$/, '')];
        try {
            found.zone = ZoneId.of(name || id);
        } catch (error) {
            return letters > 0 && id !== '' ? refuse('the name of the zone is not known') : ~at;
        }
        return at + id.length;
    },
});

const printAll = (elements, t, locale) => {
    let text = '';
    for (let i = 0; i < elements.length; ++i)
        text += elements[i].print(t, locale);
    return text;
};
const parseAll = (elements, text, at, found, locale) => {
    for (let i = 0; i < elements.length && at >= 0; ++i)
        at = elements[i].parse(text, at, found, locale);
    return at;
};
const optional = (...elements) => ({
    print(t, locale) {
        try {
            return printAll(elements, t, locale);
        } catch (error) {
            if (/Unsupported field|Unable to extract/.test(error.message))
                return '';
            throw error;
        }
    },
    parse(text, at, found, locale) {
        const copy = {...found}, end = parseAll(elements, text, at, copy, locale);
        return end < 0 ? at : (Object.assign(found, copy), end);
    },
});

const numericFields = {
    d: 'DAY_OF_MONTH',
    H: 'HOUR_OF_DAY',
    k: 'CLOCK_HOUR_OF_DAY',
    K: 'HOUR_OF_AMPM',
    h: 'CLOCK_HOUR_OF_AMPM',
    m: 'MINUTE_OF_HOUR',
    s: 'SECOND_OF_MINUTE',
    M: 'MONTH_OF_YEAR',
    L: 'MONTH_OF_YEAR',
    F: 'ALIGNED_DAY_OF_WEEK_IN_MONTH',
    A: 'MILLI_OF_DAY',
    n: 'NANO_OF_SECOND',
    N: 'NANO_OF_DAY',
    u: 'YEAR',
    y: 'YEAR_OF_ERA',
    Y: 'Y',
    Q: 'Q',
    q: 'Q'
};
const mostLetters = Object.fromEntries([
    ['aFW', 1], ['dHkKhmswV', 2], ['D', 3], ['zO', 4], ['GMLQqEecXxZ', 5], ['S', 9], ['uyYAnN', 19]
].flatMap(([letters, most]) => Array.from(letters, (letter) => [letter, most])));
const element = (letter, count) => {
    if ('Bgpv'.includes(letter))
        refuse('the pattern letter ' + letter + ' is not built in');
    if (!mostLetters[letter])
        invalid('Unknown pattern letter: ' + letter);
    if (count > mostLetters[letter])
        invalid('Too many pattern letters: ' + letter);
    if (/^(V|cc|OOO?)$/.test(letter.repeat(count)))
        invalid('Invalid number of pattern letters: ' + letter);
    const name = numericFields[letter];
    const shape = ['+HHmm', '+HHMM', '+HH:MM', '+HHMMss', '+HH:MM:ss'][count - 1];
    switch (letter) {
    case 'G': return named('ERA', letter, count);
    case 'a': return named('AMPM_OF_DAY', letter, count);
    case 'u':
    case 'y':
    case 'Y':
        return count === 2 ? partial(name, 2, (year) => two(Math.abs(year) % 100),
                                     (digits) => 2000 + Number(digits))
                           : number(name, count, 19, count < 4 ? 'negative' : 'wide');
    case 'E':
    case 'e':
    case 'c':
        return letter !== 'E' && count <= 2 ? fixed('e', count)
                                            : named('DAY_OF_WEEK', letter, count);
    case 'w':
    case 'W': return number(letter, count, 2, 'never');
    case 'D':
        return count === 1 ? number('DAY_OF_YEAR', 1, 19, 'negative')
                           : number('DAY_OF_YEAR', count, 3, 'never');
    case 'S':
        return partial('NANO_OF_SECOND', count, (nano) => nanoDigits(nano).slice(0, count), nanoOf);
    case 'A':
    case 'n':
    case 'N': return number(name, count, 19, 'never');
    case 'V': return zone(0);
    case 'z': return zone(count);
    case 'O': return gmtOffset(count === 4);
    case 'X': return offset(shape, 'Z');
    case 'x': return offset(shape, count === 1 ? '+00' : count % 2 === 0 ? '+0000' : '+00:00');
    case 'Z':
        return count === 4 ? gmtOffset(true)
            : count === 5  ? offset(shape, 'Z')
                           : offset('+HHMM', '+0000');
    default:
        return count >= 3 ? named(name, letter, count)
            : count === 2 ? fixed(name, 2)
                          : number(name, 1, 19, 'negative');
    }
};
const elementsOf = (pattern) => {
    const sections = [[]];
    const close = () => {
        const section = sections.pop();
        sections.at(-1).push(optional(...section));
    };
    let first = null; // The number that leaves digits for the fixed-width ones after it.
    for (const [kind, text] of native.datePatternTokens(pattern)) {
        const symbol = kind === 'symbol' ? text : null;
        if (/^[{}#]$/.test(symbol))
            invalid(`Pattern includes reserved character: '${text}'`);
        if (symbol === ']' && sections.length === 1)
            invalid('Pattern invalid as it contains ] without previous [');
        const made = kind === 'field' ? element(text[0], text.length) : literal(text);
        if (first && made.fixedWidth)
            first.reserved += made.fixedWidth;
        else
            first = made.reserved === 0 ? made : null;
        if (symbol === '[')
            sections.push([]);
        else if (symbol === ']')
            close();
        else
            sections.at(-1).push(made);
    }
    while (sections.length > 1)
        close();
    return sections[0];
};
const compiledPatterns = new Map();
const compiled = (pattern) => {
    let elements = compiledPatterns.get(pattern);
    if (elements === undefined) {
        elements = elementsOf(pattern);
        if (compiledPatterns.size >= 64)
            compiledPatterns.clear();
        if (pattern.length <= 200)
            compiledPatterns.set(pattern, elements);
    }
    return elements;
};

// These two consume the entries of `found` that they use, and return null if some are missing.
const taker = (found) => (name) => {
    const value = found[name];
    delete found[name];
    return value;
};
const merge = (found, name, value) => {
    if ((found[name] ?? value) !== value)
        wrong(`Conflict found: ${ChronoField[name]} ${found[name]} differs from ${value}`);
    found[name] = value;
};
const resolvedDay = (found, style) => {
    const take = taker(found);
    if ('YEAR_OF_ERA' in found && (style !== 'STRICT' || 'ERA' in found || 'YEAR' in found)) {
        const year =
            style === 'LENIENT' ? take('YEAR_OF_ERA') : valid('YEAR_OF_ERA', take('YEAR_OF_ERA'));
        merge(found, 'YEAR', (take('ERA') ?? (found.YEAR <= 0 ? 0 : 1)) === 1 ? year : 1 - year);
    }
    if ('YEAR' in found && 'MONTH_OF_YEAR' in found && 'DAY_OF_MONTH' in found) {
        const year = take('YEAR'), month = take('MONTH_OF_YEAR'), day = take('DAY_OF_MONTH');
        if (style === 'LENIENT')
            return epochDay(valid('YEAR', year), month, day);
        return checkedDate(year, month,
                           style === 'SMART' && day <= 31 ? Math.min(day, monthLength(year, month))
                                                          : day);
    }
    if (!('YEAR' in found && 'DAY_OF_YEAR' in found))
        return null;
    const [year, day] = ['YEAR', 'DAY_OF_YEAR'].map(take);
    return style === 'LENIENT' ? epochDay(valid('YEAR', year), 1, day) : checkedYearDay(year, day);
};
// The result may exceed a day.
const resolvedNano = (found, style) => {
    if (!Object.keys(found).some((name) => fields[name].part === 'nano_'))
        return null;
    const take = taker(found), isLenient = style === 'LENIENT';
    const checked = (name) => (isLenient ? take(name) : valid(name, take(name)));
    for (const [name, last] of [['HOUR_OF_DAY', 24], ['HOUR_OF_AMPM', 12]]) {
        const clock = 'CLOCK_' + name;
        if (clock in found) {
            const hour = style === 'SMART' && found[clock] === 0 ? take(clock) : checked(clock);
            merge(found, name, hour === last ? 0 : hour);
        }
    }
    if ('AMPM_OF_DAY' in found && 'HOUR_OF_AMPM' in found)
        merge(found, 'HOUR_OF_DAY', take('AMPM_OF_DAY') * 12 + checked('HOUR_OF_AMPM'));
    if ('NANO_OF_DAY' in found || 'MILLI_OF_DAY' in found)
        return 'NANO_OF_DAY' in found ? checked('NANO_OF_DAY') : checked('MILLI_OF_DAY') * 1e6;
    const names = ['HOUR_OF_DAY', 'MINUTE_OF_HOUR', 'SECOND_OF_MINUTE', 'NANO_OF_SECOND'];
    if ('AMPM_OF_DAY' in found && style !== 'STRICT' && !names.some((name) => name in found))
        found.HOUR_OF_DAY = take('AMPM_OF_DAY') * 12 + 6;
    if (!(names[0] in found)
        || names.some((name, i) => i > 0 && name in found && !(names[i - 1] in found)))
        return null;
    const [hour, minute = 0, second = 0, nano = 0] = names.map(take);
    if (isLenient || (style === 'SMART' && hour === 24 && minute + second + nano === 0))
        return ((hour * 60 + minute) * 60 + second) * 1e9 + nano;
    return timeOf(hour, minute, second, nano);
};
const resolved = ({zone: parsedZone, instant, ignoresCase, ...found}, style, defaultZone) => {
    if (instant)
        return defaultZone ? zonedFrom(instant, defaultZone) : instant;
    const day = resolvedDay(found, style), nano = resolvedNano(found, style);
    const seconds =
        'OFFSET_SECONDS' in found ? new ZoneOffset(taker(found)('OFFSET_SECONDS')).seconds_ : null;
    const make = (date) => new Parsed(date, nano === null ? null : nano % dayNanos, seconds,
                                      parsedZone ?? defaultZone, found);
    const result = make(day);
    for (const name of Object.keys(found).filter((key) => result[fields[key].part] !== null)) {
        const value = fields[name].get(result), parsed = taker(found)(name);
        if (value !== parsed)
            wrong(`Conflict found: Field ${ChronoField[name]} ${value} differs from ${
                ChronoField[name]} ${parsed}`);
    }
    return day === null || (nano >= 0 && nano < dayNanos) ? result
                                                          : make(day + Math.floor(nano / dayNanos));
};

const english = java.use('java.util.Locale').US;
class DateTimeFormatter {
    static construct = null;
    #options;
    // `elementsFor` returns the elements for a locale.
    constructor(options) {
        this.#options = {style: 'SMART', zone: null, locale: english, ...options};
    }
    static ofPattern(pattern, ...locale) {
        const elements = compiled(pattern),
              made = new DateTimeFormatter({elementsFor: () => elements});
        return locale.length > 0 ? made.withLocale(...locale) : made;
    }
    static ofLocalizedDate(style) {
        return new DateTimeFormatter(
            {elementsFor: (locale) => compiled(locale.pattern_(style.ordinal(), null))});
    }
    format(t) {
        const {elementsFor, locale, zone: override} = this.#options;
        let value = t;
        if (override && t.has_('INSTANT_SECONDS'))
            value = zonedFrom(t, override);
        else if (override)
            value = new Parsed(t.day_, t.nano_, t.offset_, override, t.rest_ ?? {});
        return printAll(elementsFor(locale), value, locale);
    }
    withZone(zone) { return new DateTimeFormatter({...this.#options, zone}); }
    withLocale(locale) { return new DateTimeFormatter({...this.#options, locale}); }
    withResolverStyle(style) {
        return new DateTimeFormatter({...this.#options, style: String(style)});
    }
    // Parses `text` and passes the result to `convert`.
    read_(text, convert) {
        const {elementsFor, locale, style, ignoresCase} = this.#options, found = {ignoresCase};
        let problem;
        try {
            const end = parseAll(elementsFor(locale), text, 0, found, locale);
            if (end === text.length)
                return convert(resolved(found, style, this.#options.zone));
            problem = end < 0 ? ' at index ' + ~end : ', unparsed text found at index ' + end;
        } catch (error) {
            if (!isDateTimeError(error))
                throw error;
            problem = ': ' + error.javaException.getMessage();
        }
        return fail('java.time.format.DateTimeParseException',
                    "Text '" + (text.length > 64 ? text.slice(0, 64) + '...' : text)
                        + "' could not be parsed" + problem);
    }
    parse(text) { return this.read_(text, (parsed) => parsed); }
    // Java lists the elements of the format.
    toString() {
        return 'java.time.format.DateTimeFormatter@' + java.identityHash(this).toString(16);
    }
}

// Elements of the ISO formats that patterns cannot express.
const isoFraction = {
    print(t) {
        const digits = kit.texts.stripEnd(nanoDigits(t.field_('NANO_OF_SECOND')), (c) => c === '0');
        return digits && '.' + digits;
    },
    parse(text, at, found) {
        const match = matchAt(/\.(\d{0,9})/y, text, at);
        return match ? store(found, 'NANO_OF_SECOND', nanoOf(match[1]), at, at + match[0].length)
                     : at;
    },
};
const isoRegion = optional(literal('['), {
    ...zone(0),
    print: (t) =>
        (t.zone_ instanceof ZoneOffset ? wrong('Unable to extract a region') : zone(0).print(t)),
},
                           literal(']'));
const isoYear = number('YEAR', 4, 10, 'wide');
const isoDate = [isoYear, ...compiled('-MM-dd')];
const isoSecond = [...compiled(':ss'), isoFraction];
const isoTime = [...compiled('HH:mm'), optional(...isoSecond)];
const isoDateTime = [...isoDate, literal('T'), ...isoTime];
const isoOffset = offset('+HH:MM:ss', 'Z');
const lenientOffset = offset('+HH:MM:ss', 'Z', '+HH:mm:ss');
const isoInstant = {
    print: (t) => String(Instant.from((t.field_('INSTANT_SECONDS'), t))),
    parse(text, at, found) {
        const parts = {ignoresCase: true};
        const end = parseAll([...isoDate, ...compiled("'T'HH:mm"), ...isoSecond, isoOffset], text,
                             at, parts);
        if (end < 0)
            return end;
        if (parts.SECOND_OF_MINUTE === 60 || parts.HOUR_OF_DAY === 24)
            refuse('the text has a leap second or the hour 24');
        found.instant = Instant.from(resolved(parts, 'STRICT', null));
        return end;
    },
};
const iso = Object.fromEntries(
    Object
        .entries({
            ISO_LOCAL_DATE: isoDate,
            ISO_DATE: [...isoDate, optional(isoOffset)],
            ISO_OFFSET_DATE: [...isoDate, isoOffset],
            ISO_LOCAL_TIME: isoTime,
            ISO_TIME: [...isoTime, optional(isoOffset)],
            ISO_LOCAL_DATE_TIME: isoDateTime,
            ISO_OFFSET_DATE_TIME: [...isoDateTime, lenientOffset],
            ISO_ZONED_DATE_TIME: [...isoDateTime, lenientOffset, isoRegion],
            ISO_DATE_TIME: [...isoDateTime, optional(isoOffset, isoRegion)],
            ISO_ORDINAL_DATE: [isoYear, ...compiled('-DDD'), optional(isoOffset)],
            BASIC_ISO_DATE: [
                fixed('YEAR', 4), ...compiled('MMdd'), optional(offset('+HHMMss', 'Z', '+HHmmss'))
            ],
            RFC_1123_DATE_TIME: [
                optional(named('DAY_OF_WEEK', 'E', 3, english), literal(', ')),
                number('DAY_OF_MONTH', 1, 2, 'never'), literal(' '),
                named('MONTH_OF_YEAR', 'M', 3, english), literal(' '), fixed('YEAR', 4),
                ...compiled(' HH:mm[:ss] '), offset('+HHMM', 'GMT')
            ],
            ISO_INSTANT: [isoInstant],
        })
        .map(([name, elements]) => [name, new DateTimeFormatter({
                                        elementsFor: () => elements,
                                        style: name.startsWith('RFC') ? 'SMART' : 'STRICT',
                                        ignoresCase: true
                                    })]));

java.enumeration('java.time.format.ResolverStyle', ['STRICT', 'SMART', 'LENIENT']);
java.define({
    'java.time.format.DateTimeFormatter': declared(kit.define(DateTimeFormatter, iso), {
        ofPattern: 'String | String Locale',
        ofLocalizedDate: 'FormatStyle',
        format: 'TemporalAccessor',
        parse: 'String',
        withZone: 'ZoneId',
        withLocale: 'Locale',
        withResolverStyle: 'ResolverStyle',
    }),
});
return {iso, namesOf};
})
