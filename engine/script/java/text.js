// SPDX-License-Identifier: GPL-3.0-or-later
// java.text. Date patterns are implemented in engine/text/java/java_date_format.cpp, and number
// formats in number_format.js. See classes.js.
(function(kit) {
'use strict';

const {native, java, define, JavaDate, javaText, hashOf} = kit;
const {Array, Date, Math, Number, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared, simpleName, isNumber} = kit.calls;
let english = null;
const defaultLocale = () => english ??= java.use('java.util.Locale').US;
const invalid = (message) => fail('java.lang.IllegalArgumentException', message);

java.throwables({'java.text.ParseException': 'java.lang.Exception'});
java.part('javaNumberFormat');

class ParsePosition {
    #index;
    #error = -1;
    static construct = (index) => new ParsePosition(index);
    constructor(index) { this.#index = index; }
    getIndex() { return this.#index; }
    setIndex(index) { this.#index = index; }
    getErrorIndex() { return this.#error; }
    setErrorIndex(index) { this.#error = index; }
    equals(other) {
        return other instanceof ParsePosition && other.#index === this.#index
            && other.#error === this.#error;
    }
    hashCode() { return (this.#error << 16) | this.#index; }
    toString() {
        return 'java.text.ParsePosition[index=' + this.#index + ',errorIndex=' + this.#error + ']';
    }
}

// The objects are those of calendar_natives.cpp.
class SimpleDateFormat {
    static construct = (pattern = defaultLocale().pattern_(3, 3), locale) => {
        const made = native.newCalendar(SimpleDateFormat.prototype, null, locale?.id_());
        native.calendarSetPattern(made, pattern);
        return made;
    };
    settings_() { return native.calendarSettings(this); }
    format(date) {
        if (date === null)
            fail('java.lang.NullPointerException', 'date must not be null');
        if (JavaDate.is(date) || date instanceof Date)
            return native.calendarFormat(this, date.getTime());
        return isNumber(date) ? native.calendarFormat(this, Math.trunc(Number(date)))
                              : invalid('Cannot format given Object as a Date');
    }
    parse(text, position) {
        const start = position ? position.getIndex() : 0;
        if (start < 0 || start > text.length)
            refuse('the position is outside the text');
        const {0: time, 1: end} = native.calendarScan(this, start > 0 ? text.slice(start) : text);
        if (time === null || (!position && end === 0)) {
            return position ? (position.setErrorIndex(start + end), null)
                            : fail('java.text.ParseException', 'Unparseable date: "' + text + '"');
        }
        position?.setIndex(start + end);
        return new JavaDate(time);
    }
    setLenient(isLenient) { native.calendarSetLenient(this, isLenient); }
    isLenient() { return this.settings_()[3]; }
    setTimeZone(zone) { native.calendarSetZone(this, zone.id_); }
    getTimeZone() { return new (java.type('java.util.TimeZone'))(this.settings_()[0]); }
    applyPattern(pattern) { native.calendarSetPattern(this, pattern); }
    toPattern() { return this.settings_()[5]; }
    equals(other) {
        return other instanceof SimpleDateFormat
            && String(other.settings_()) === String(this.settings_());
    }
    hashCode() { return hashOf(this.settings_()[5]); }
}

const styledFormat = (dateStyle, timeStyle, locale = defaultLocale()) => {
    for (const [style, part] of [[timeStyle, 'time'], [dateStyle, 'date']]) {
        if (style < 0 || style > 3)
            invalid('Illegal ' + part + ' style ' + style);
    }
    return SimpleDateFormat.construct(locale.pattern_(dateStyle, timeStyle), locale);
};
const styles = {
    FULL: 0,
    LONG: 1,
    MEDIUM: 2,
    SHORT: 3,
    DEFAULT: 2
};
const dateFormatStatics = {
    ...styles,
    getInstance: () => styledFormat(3, 3),
    getDateInstance: (style = 2, locale) => styledFormat(style, null, locale),
    getTimeInstance: (style = 2, locale) => styledFormat(null, style, locale),
    getDateTimeInstance: (date = 2, time = 2, locale) => styledFormat(date, time, locale),
};
class DateFormat {
    static construct = null;
    static isInstance = (value) => value instanceof SimpleDateFormat;
}
define(DateFormat, dateFormatStatics);
define(SimpleDateFormat, dateFormatStatics);

// Returns the format for the type and style of an element such as {0,number,integer}.
const elementFormat = (type, style, locale) => {
    const keyword = style.trim().toUpperCase();
    switch (type.trim().toLowerCase()) {
    case '': return null;
    case 'number': {
        const factory = {
            '': 'get',
            INTEGER: 'getInteger',
            CURRENCY: 'getCurrency',
            PERCENT: 'getPercent'
        }[keyword];
        return factory ? java.use('java.text.NumberFormat')[factory + 'Instance'](locale)
                       : java.use('java.text.DecimalFormat')(
                             style, java.use('java.text.DecimalFormatSymbols')(locale));
    }
    case 'date':
    case 'time': {
        const index = keyword === '' ? 2 : keyword === 'DEFAULT' ? undefined : styles[keyword];
        if (index === undefined)
            return SimpleDateFormat.construct(style, locale);
        return /date/i.test(type) ? styledFormat(index, null, locale)
                                  : styledFormat(null, index, locale);
    }
    case 'choice': return refuse('choice formats are not built in');
    default: return invalid('unknown format type: ' + type);
    }
};
const isList = (value) => Array.isArray(value) || value instanceof kit.JavaArray;
class MessageFormat {
    #parts = []; // Texts, and elements as [index, format].
    #locale;
    static construct = (pattern, locale = defaultLocale()) => new MessageFormat(pattern, locale);
    constructor(pattern, locale) {
        this.#locale = locale;
        const token =
            /''|'((?:[^']|'')*)'?|\{([^,{}']*)(?:,([^,{}']*)(?:,((?:[^{}']|'[^']*')*))?)?\}|[^]/g;
        for (const [all, quoted, index, type = '', style = ''] of pattern.matchAll(token)) {
            if (all === '{' && pattern.includes('}'))
                refuse('the pattern has nested or unmatched braces');
            if (all === '{')
                invalid('Unmatched braces in the pattern.');
            if (index !== undefined && !/^\+?\d{1,9}$/.test(index))
                invalid("can't parse argument number: " + index);
            this.#parts.push(index !== undefined
                                 ? [Number(index), elementFormat(type, style, locale)]
                                 : (quoted ?? all).replaceAll("''", "'"));
        }
    }
    #argument(value, format) {
        if (value === null)
            return 'null';
        if (format)
            return String(format.format(value));
        if (isNumber(value) || /^Big(Decimal|Integer)$/.test(simpleName(value)))
            return String(elementFormat('number', '', this.#locale).format(value));
        return JavaDate.is(value) ? String(styledFormat(3, 3, this.#locale).format(value))
                                  : javaText(value);
    }
    #text(args) {
        return this.#parts
            .map((part) => {
                if (typeof part === 'string')
                    return part;
                return part[0] < args.length ? this.#argument(args[part[0]], part[1])
                                             : '{' + part[0] + '}';
            })
            .join('');
    }
    format(args, ...rest) {
        return this.#text(
            isList(args) && rest.length === 0 ? args : refuse('the argument is not an array'));
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
    static format(pattern, ...args) {
        if (pattern === null)
            fail('java.lang.NullPointerException', null);
        const values = args.length === 1 && args[0] === null ? [] : args;
        return MessageFormat.construct(String(pattern)).#text(values);
    }
}

class Normalizer {
    static construct = null;
    static normalize(text, form) { return text.normalize(String(form)); }
    static isNormalized(text, form) { return text === text.normalize(String(form)); }
}
java.enumeration('java.text.Normalizer.Form', ['NFD', 'NFC', 'NFKD', 'NFKC']);

const dateFormatSignatures = {
    'getDateInstance getTimeInstance': '| int | int Locale',
    getDateTimeInstance: '| int int | int int Locale',
};
java.define({
    'java.text.SimpleDateFormat': declared(SimpleDateFormat, {
        ...dateFormatSignatures,
        new: '| String | String Locale',
        format: 'any',
        parse: 'String | String ParsePosition',
        setLenient: 'boolean',
        setTimeZone: 'TimeZone',
        applyPattern: 'String',
    }),
    'java.text.DateFormat': declared(DateFormat, dateFormatSignatures),
    'java.text.ParsePosition': declared(ParsePosition, {'new setIndex setErrorIndex': 'int'}),

    'java.text.MessageFormat':
        declared(MessageFormat, {new: 'String | String Locale', format: 'any any...'}),
    'java.text.Normalizer':
        declared(define(Normalizer, {Form: java.type('java.text.Normalizer.Form')}),
                 {'normalize isNormalized': 'String Form'}),
});
})
