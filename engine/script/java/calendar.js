// SPDX-License-Identifier: GPL-3.0-or-later
// The dates, calendars, time zones and locales of java.util. The arithmetic is in
// engine/text/java/gregorian_calendar.cpp. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaDate, hashOf, define} = kit;
const {Array, Date, Map, Math, Number, Object, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared} = kit.calls;

const [ERA, YEAR, MONTH, WEEK_OF_YEAR, WEEK_OF_MONTH, DAY_OF_MONTH, DAY_OF_YEAR, DAY_OF_WEEK,
       DAY_OF_WEEK_IN_MONTH, AM_PM, HOUR, HOUR_OF_DAY, MINUTE, SECOND, MILLISECOND, ZONE_OFFSET,
       DST_OFFSET, FIELD_COUNT] = Array(18).keys();

class TimeZone {
    static construct = null;
    constructor(id) { define(this, {id_: id}); }
    static getTimeZone(id) {
        const name =
            typeof id === 'string' ? id : id.id_.replace(/^Z$/, 'UTC').replace(/^(?=[+-])/, 'GMT');
        const offset =
            name.startsWith('GMT') && /^GMT([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?$/.exec(name);
        if (offset)
            return new TimeZone('GMT' + offset[1] + offset[2].padStart(2, '0') + ':'
                                + (offset[3] || '00'));
        // Java also falls back to GMT.
        return new TimeZone(name !== 'Z' && name !== 'UT' && native.zoneExists(name) ? name
                                                                                     : 'GMT');
    }
    static getDefault() { return new TimeZone(native.localZone()); }
    static getAvailableIDs() { return java.array(native.zoneIds().map(native.javaString)); }
    getID() { return this.id_; }
    getDisplayName(...args) {
        if (args.at(-1) instanceof Locale)
            args.pop().checkZoneNames_();
        const [isDaylight = false, style = 1] = args;
        if (style !== 0 && style !== 1)
            fail('java.lang.IllegalArgumentException', 'Illegal style: ' + style);
        if (isDaylight && !this.useDaylightTime())
            refuse('the zone has no daylight saving time');
        return native.zoneName(this.id_, isDaylight, style === 1 ? 4 : 1);
    }
    getOffset(time) {
        return native.calendarField(this.id_, time, ZONE_OFFSET)
            + native.calendarField(this.id_, time, DST_OFFSET);
    }
    getRawOffset() { return native.calendarField(this.id_, Date.now(), ZONE_OFFSET); }
    getDSTSavings() { return native.zoneSavings(this.id_); }
    useDaylightTime() { return this.getDSTSavings() !== 0; }
    inDaylightTime(date) {
        return native.calendarField(this.id_, date.getTime(), DST_OFFSET) !== 0;
    }
    toZoneId() {
        const id = {
            EST: '-05:00',
            MST: '-07:00',
            HST: '-10:00',
            PST: 'America/Los_Angeles',
            CST: 'America/Chicago'
        }[this.id_]
            || this.id_;
        return /^(?!UTC|GMT|[CEMW]ET)[A-Z]{3}$/.test(id) ? refuse('the ID is an abbreviation')
                                                         : java.use('java.time.ZoneId').of(id);
    }
    equals(other) { return other instanceof TimeZone && other.id_ === this.id_; }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
    // Java goes on to list the internals of its implementation.
    toString() { return 'sun.util.calendar.ZoneInfo[id="' + this.id_ + '"]'; }
    static SHORT = 0;
    static LONG = 1;
}

const localeData = new Map();
class Locale {
    #language;
    #country;
    #id;
    #data;
    static construct = (language, country) => new Locale(language, country);
    constructor(language, country = '') {
        const renamed = {__proto__: null, iw: 'he', ji: 'yi', in : 'id'};
        this.#language = renamed[language.toLowerCase()] || language.toLowerCase();
        this.#country = country.toUpperCase();
        this.#id = this.#language + (this.#country ? '_' + this.#country : '');
    }
    static getDefault() { return Locale.US; }
    static forLanguageTag(tag) {
        const found = /^(?!und)([a-z]{2,3})(?:-([a-z]{2}|\d{3}))?$/i.exec(tag);
        return found ? new Locale(found[1], found[2])
                     : refuse('the tag is not a language with an optional country');
    }
    id_() { return this.#id; }
    // The names, symbols and patterns; see engine/text/java/java_locale.h.
    data_() {
        if (this.#data)
            return this.#data;
        if (!localeData.has(this.#id))
            localeData.set(this.#id, native.localeData(this.#id));
        return this.#data = localeData.get(this.#id) || refuse('there is no data for ' + this.#id);
    }
    checkZoneNames_() {
        if (!/^en(_US)?$/.test(this.id_()))
            refuse('time zones have names only in US English');
    }
    // Returns the pattern for styles from 0 (full) to 3 (short). One of them may be null.
    pattern_(dateStyle, timeStyle) {
        const {datePatterns, timePatterns, dateTimeSeparators} = this.data_();
        if (datePatterns.length === 0)
            refuse('the root locale has no date styles');
        if (dateStyle === null || timeStyle === null)
            return dateStyle === null ? timePatterns[timeStyle] : datePatterns[dateStyle];
        return datePatterns[dateStyle] + dateTimeSeparators[Math.max(dateStyle, timeStyle)]
            + timePatterns[timeStyle];
    }
    getLanguage() { return this.#language; }
    getCountry() { return this.#country; }
    toLanguageTag() {
        return (/^[a-z]{2,8}$/.test(this.#language) ? this.#language : 'und')
            + (/^([A-Z]{2}|\d{3})$/.test(this.#country) ? '-' + this.#country : '');
    }
    equals(other) { return other instanceof Locale && other.id_() === this.id_(); }
    hashCode() {
        return Math.imul(Math.imul(hashOf(this.#language), 961) + hashOf(this.#country), 31);
    }
    toString() { return this.id_(); }
    static US = new Locale('en', 'US');
    static UK = new Locale('en', 'GB');
    static ENGLISH = new Locale('en');
    static CANADA = new Locale('en', 'CA');
    static GERMANY = new Locale('de', 'DE');
    static GERMAN = new Locale('de');
    static FRANCE = new Locale('fr', 'FR');
    static FRENCH = new Locale('fr');
    static ITALY = new Locale('it', 'IT');
    static ITALIAN = new Locale('it');
    static ROOT = new Locale('');
}

const minima = [0, 1, 0, 1, , 1, 1, 1, 1, 0, 0, 0, 0, 0, 0];
const dateAndTime = [YEAR, MONTH, DAY_OF_MONTH, HOUR_OF_DAY, MINUTE, SECOND];

// The objects are those of calendar_natives.cpp. Another calendar may be a proxy for an object in a
// map, so it is read only through methods.
class GregorianCalendar {
    static implements = ['java.lang.Comparable'];
    static construct = (first, second, day, hour, minute, seconds) => {
        const {prototype} = GregorianCalendar;
        if (day !== undefined) {
            const made = native.newCalendar(prototype);
            native.calendarSetDateAndTime(made, first, second, day, hour, minute, seconds);
            return made;
        }
        const zone = first && first instanceof TimeZone ? first : undefined;
        const made = native.newCalendar(prototype, zone?.id_, (zone ? second : first)?.id_());
        native.calendarSetTime(made, native.uniqueTime());
        return made;
    };
    // Returns the zone, the first day of the week, its minimal days, and whether it is lenient.
    settings_() { return native.calendarSettings(this).slice(0, 4); }
    comparable_() { return native.calendarLenientTime(this); }
    getTime() { return new JavaDate(native.calendarTime(this)); }
    setTime(date) { native.calendarSetTime(this, date.getTime()); }
    getTimeInMillis() { return native.calendarTime(this); }
    setTimeInMillis(time) { native.calendarSetTime(this, time); }
    getTimeZone() { return new TimeZone(this.settings_()[0]); }
    setTimeZone(zone) { native.calendarSetZone(this, zone.id_); }
    setLenient(isLenient) { native.calendarSetLenient(this, isLenient); }
    isLenient() { return this.settings_()[3]; }
    getFirstDayOfWeek() { return this.settings_()[1]; }
    setFirstDayOfWeek(day) {
        native.calendarSetWeek(this, day >= 1 && day <= 7 ? day : refuse('there is no such day'),
                               this.settings_()[2]);
    }
    getMinimalDaysInFirstWeek() { return this.settings_()[2]; }
    setMinimalDaysInFirstWeek(days) {
        native.calendarSetWeek(this, this.settings_()[1],
                               days >= 1 && days <= 7 ? days : refuse('a week has 1 to 7 days'));
    }
    toInstant() { return this.getTime().toInstant(); }
    get(field) { return native.calendarGet(this, field); }
    set(...args) {
        if (args.length === 2)
            return native.calendarSet(this, args[0], args[1]);
        return args.forEach((value, i) => native.calendarSet(this, dateAndTime[i], value));
    }
    add(field, amount) { native.calendarAdd(this, field, amount); }
    roll(field, by) { native.calendarRoll(this, field, by === false ? -1 : Number(by)); }
    clear(field) { native.calendarClear(this, field); }
    getActualMinimum(field) {
        if (field < 0 || field >= FIELD_COUNT)
            native.calendarMaximum(this, field); // Throws Java's exception.
        return minima[field] ?? refuse('the field has no fixed minimum');
    }
    getActualMaximum(field) { return native.calendarMaximum(this, field); }
    isLeapYear(year) { return native.isCalendarLeapYear(year); }
    before(other) { return other instanceof GregorianCalendar && this.compareTo(other) < 0; }
    after(other) { return other instanceof GregorianCalendar && this.compareTo(other) > 0; }
    compareTo(other) { return Math.sign(this.comparable_() - other.comparable_()); }
    equals(other) {
        return other instanceof GregorianCalendar && this.compareTo(other) === 0
            && String(this.settings_()) === String(other.settings_());
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
    clone() { return native.calendarClone(this); }
    // Java goes on to list the internals of its implementation.
    toString() {
        return 'java.util.GregorianCalendar[time=' + (native.calendarKnownTime(this) ?? '?')
            + ',zone=' + this.settings_()[0] + ']';
    }
    static getInstance = this.construct;
}
class Calendar {
    static construct = null;
    static isInstance = (value) => value instanceof GregorianCalendar;
    static getInstance = GregorianCalendar.getInstance;
    // Unlike getInstance(), this does not read the clock, which may have to wait.
    static at_(time) {
        const made = native.newCalendar(GregorianCalendar.prototype);
        native.calendarSetTime(made, time);
        return made;
    }
}
const numbered = (names, first) =>
    Object.fromEntries(names.split(' ').map((name, i) => [name, first + i]));
const constants = {
    ERA,
    YEAR,
    MONTH,
    WEEK_OF_YEAR,
    WEEK_OF_MONTH,
    DAY_OF_MONTH,
    DAY_OF_YEAR,
    DAY_OF_WEEK,
    DAY_OF_WEEK_IN_MONTH,
    AM_PM,
    HOUR,
    HOUR_OF_DAY,
    MINUTE,
    SECOND,
    MILLISECOND,
    ZONE_OFFSET,
    DST_OFFSET,
    FIELD_COUNT,
    DATE: DAY_OF_MONTH,
    ...numbered('JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER ' +
                    'DECEMBER',
                0),
    ...numbered('SUNDAY MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY', 1),
    ...numbered('AM PM', 0),
    ...numbered('SHORT LONG', 1),
};
define(Calendar, constants);
define(GregorianCalendar, {...constants, BC: 0, AD: 1});

// The forms that the deprecated Date(String) reads without guessing.
const dateForms = [
    [/^\w{3} \w{3} \d\d [\d:]{8} (GMT|UTC|[ECMP][SD]T) \d{4}$/, 'EEE MMM dd HH:mm:ss z yyyy'],
    [/^\w{3}, \d\d? \w{3} \d{4} [\d:]{8} (GMT|UTC|[+-]\d{4})$/, 'EEE, d MMM yyyy HH:mm:ss z'],
    [/^\d\d?\/\d\d?\/\d{4}$/, 'M/d/yyyy'],
    [/^\d\d?\/\d\d?\/\d{4} \d\d?:\d\d:\d\d$/, 'M/d/yyyy H:mm:ss'],
    [/^\d{4}\/\d\d?\/\d\d?$/, 'yyyy/M/d'],
    [/^[A-Z][a-z]+ \d\d?, \d{4}$/, 'MMM d, yyyy'],
];
const monthWords =
    ' january february march april may june july august september october november december';
const dateWords = monthWords + ' monday tuesday wednesday thursday friday saturday sunday' +
    ' am pm gmt utc est edt cst cdt mst mdt pst pdt';
// Returns whether `text` breaks one of the rules in the documentation of Date.parse().
const isNoDate = (text) => {
    if (text.includes('(')) // A comment can contain anything.
        return !/\d\D+\d/.test(text);
    const words = text.toLowerCase().match(/[a-z]+/g) ?? [];
    const hasMonth = /\d\//.test(text) || words.some((word) => monthWords.includes(' ' + word));
    return !hasMonth || !/\d\D+\d/.test(text) || /[^\0- a-z\d,\/:+-]/i.test(text)
        || words.some((word) => word.length < 2 || !dateWords.includes(' ' + word))
        || /^\d+\/\d+$/.test(text);
};
class DateType {
    static isInstance = (value) => JavaDate.is(value);
    static construct = (first, month, day, hour, minute, second) => {
        if (month !== undefined)
            return GregorianCalendar.construct(first + 1900 | 0, month, day, hour, minute, second)
                .getTime();
        if (first === undefined || typeof first === 'number')
            return new JavaDate(first);
        if (first === null)
            fail('java.lang.IllegalArgumentException', null);
        if (JavaDate.is(first)) // Rhino passes it as text, which has no milliseconds.
            return new JavaDate(Math.floor(first.getTime() / 1000) * 1000);
        if (isNoDate(first))
            fail('java.lang.IllegalArgumentException', null);
        const form = dateForms.find(([shape]) => shape.test(first));
        const format = form && java.use('java.text.SimpleDateFormat')(form[1]);
        format?.setLenient(false);
        const time = format && native.calendarScan(format, first)[0];
        return new JavaDate(time ?? refuse('use SimpleDateFormat to read this form'));
    };
    static from(instant) { return new JavaDate(instant.toEpochMilli()); }
}

const dateTimes = 'int int int | int int int int int | int int int int int int';
const zonesAndLocales = '| TimeZone | Locale | TimeZone Locale';
java.define({
    'java.util.Date':
        declared(DateType, {new: '| long53 | String? | Date |' + dateTimes, from: 'Instant'}),
    'java.util.TimeZone': declared(TimeZone, {
        getTimeZone: 'String | ZoneId',
        getDisplayName: '| Locale | boolean int | boolean int Locale',
        getOffset: 'long53',
        inDaylightTime: 'Date',
    }),
    'java.util.Locale': declared(Locale, {new: 'String | String String', forLanguageTag: 'String'}),
    'java.util.Calendar': declared(Calendar, {at_: 'any', getInstance: zonesAndLocales}),
    'java.util.GregorianCalendar': declared(GregorianCalendar, {
        new: zonesAndLocales + '|' + dateTimes,
        getInstance: zonesAndLocales,
        ['get getActualMinimum getActualMaximum isLeapYear setFirstDayOfWeek ' +
         'setMinimalDaysInFirstWeek']: 'int',
        'before after': 'any',
        set: 'int int |' + dateTimes,
        add: 'int int',
        roll: 'int int | int boolean',
        clear: '| int',
        setTime: 'Date',
        setTimeInMillis: 'long53',
        setTimeZone: 'TimeZone',
        setLenient: 'boolean',
        compareTo: 'Calendar',
    }),
});
})
