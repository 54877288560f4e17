// SPDX-License-Identifier: GPL-3.0-or-later
// The dates, calendars, time zones and locales of java.util. The arithmetic is in
// engine/text/java_calendar.cpp. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaDate, hashOf, define} = kit;
const {Array, Date, Map, Math, Object, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared} = kit.calls;

const dayMillis = 86400000;
const [ERA, YEAR, MONTH, WEEK_OF_YEAR, WEEK_OF_MONTH, DAY_OF_MONTH, DAY_OF_YEAR, DAY_OF_WEEK,
       DAY_OF_WEEK_IN_MONTH, AM_PM, HOUR, HOUR_OF_DAY, MINUTE, SECOND, MILLISECOND, ZONE_OFFSET,
       DST_OFFSET, FIELD_COUNT] = Array(18).keys();
const offsetsAt = (zone, time) => native.calendarFields(zone, 1, 1, true, time).slice(ZONE_OFFSET);

class TimeZone {
    static construct = null;
    constructor(id) { define(this, {id_: id}); }
    static getTimeZone(id) {
        const name =
            typeof id === 'string' ? id : id.id_.replace(/^Z$/, 'UTC').replace(/^(?=[+-])/, 'GMT');
        const offset = /^GMT([+-])([01]?\d|2[0-3])(?::?([0-5]\d))?$/.exec(name);
        if (offset)
            return new TimeZone('GMT' + offset[1] + offset[2].padStart(2, '0') + ':'
                                + (offset[3] || '00'));
        // Java also falls back to GMT.
        return new TimeZone(!/^(Z|UT)$/.test(name) && native.zoneExists(name) ? name : 'GMT');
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
    getOffset(time) { return offsetsAt(this.id_, time).reduce((a, b) => a + b); }
    getRawOffset() { return offsetsAt(this.id_, Date.now())[0]; }
    getDSTSavings() { return native.zoneSavings(this.id_); }
    useDaylightTime() { return this.getDSTSavings() !== 0; }
    inDaylightTime(date) { return offsetsAt(this.id_, date.getTime())[1] !== 0; }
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
    // The names, symbols and patterns; see engine/text/java_locale.h.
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

const isLeapYear = (year) =>
    year % 4 === 0 && (year <= 1582 || year % 100 !== 0 || year % 400 === 0);
const monthLength = (year, month) => (month === 1 ? (isLeapYear(year) ? 29 : 28)
                                          : [3, 5, 8, 10].includes(month) ? 30
                                                                          : 31);
const checkedField = (field) =>
    (field >= 0 && field < FIELD_COUNT ? field
                                       : fail('java.lang.ArrayIndexOutOfBoundsException',
                                              'Index ' + field + ' out of bounds for length 17'));
const minima = [0, 1, 0, 1, , 1, 1, 1, 1, 0, 0, 0, 0, 0, 0];
const maxima = [1, , 11, , , , , 7, , 1, 11, 23, 59, 59, 999];

const zeros = Array(FIELD_COUNT).fill(0), allComputed = Array(FIELD_COUNT).fill(1);

// As in Java, set() only records a value. The time is computed when it is next needed, from the
// fields that were set last.
class GregorianCalendar {
    static implements = ['java.lang.Comparable'];
    #time = null;
    // The arrays may be shared, so they are replaced instead of changed.
    #values = zeros;
    #stamps = zeros; // See CalendarFields::Stamp.
    #areFieldsCurrent = false;
    #zone;
    #firstDay;
    #minimalDays;
    #isLenient = true;
    static construct = (...args) => {
        const last = args[args.length - 1];
        const made = new GregorianCalendar(args[0] instanceof TimeZone ? args[0] : undefined,
                                           last instanceof Locale ? last : undefined);
        if (args.length < 3) {
            made.#setTime(Date.now());
            return made;
        }
        const [year, month, day, hour = 0, minute = 0, second = 0] = args;
        made.set(year, month, day, hour, minute, second);
        const isPm = hour >= 12 && hour <= 23;
        made.#values = made.#values.toSpliced(AM_PM, 2, Number(isPm), isPm ? hour - 12 : hour);
        made.#stamps = made.#stamps.toSpliced(AM_PM, 2, 1, 1);
        return made;
    };
    constructor(zone, locale) {
        this.#zone = zone ? zone.id_ : native.localZone();
        ({firstDay: this.#firstDay, minimalDays: this.#minimalDays} =
             (locale || Locale.US).data_());
    }
    settings_() { return [this.#zone, this.#firstDay, this.#minimalDays, this.#isLenient]; }
    #fieldsAt(time) {
        return native.calendarFields(this.#zone, this.#firstDay, this.#minimalDays, true, time);
    }
    #setTime(time) {
        if (time === this.#time && this.#areFieldsCurrent)
            return;
        this.#values = this.#fieldsAt(time);
        this.#stamps = allComputed;
        this.#time = time;
        this.#areFieldsCurrent = true;
    }
    #millis() {
        if (this.#time === null) {
            this.#time = native.calendarTime(...this.settings_(), ...this.#values, ...this.#stamps);
            const offsets = this.#values;
            this.#values = this.#fieldsAt(this.#time);
            if (this.#stamps[ZONE_OFFSET] > 1 || this.#stamps[DST_OFFSET] > 1) {
                const [zone, daylight] = [ZONE_OFFSET, DST_OFFSET].map(
                    (field) => (this.#stamps[field] > 1 ? offsets : this.#values)[field]);
                this.#values = native.calendarFields('UTC', this.#firstDay, this.#minimalDays, true,
                                                     this.#time + zone + daylight);
                this.#values.splice(ZONE_OFFSET, 2, zone, daylight);
            }
            this.#stamps = allComputed;
            this.#areFieldsCurrent = true;
        }
        return this.#time;
    }
    #fields() {
        this.#setTime(this.#millis());
        return this.#values;
    }
    #assign(field, value) {
        this.#values = this.#values.with(field, value);
        this.#stamps = this.#stamps.with(field, Math.max(1, ...this.#stamps) + 1);
        this.#time = null;
        this.#areFieldsCurrent = false;
    }
    #year() { return this.#values[ERA] === 1 ? this.#values[YEAR] : 1 - this.#values[YEAR]; }
    // Moves to a month, keeping the day within it.
    #moveTo(year, month) {
        if (year !== this.#year()) {
            this.#assign(YEAR, year > 0 ? year : 1 - year);
            if (this.#values[ERA] !== (year > 0 ? 1 : 0))
                this.#assign(ERA, year > 0 ? 1 : 0);
        }
        this.#assign(MONTH, month);
        if (this.#values[DAY_OF_MONTH] > monthLength(year, month))
            this.#assign(DAY_OF_MONTH, monthLength(year, month));
    }
    // Keeps the local time across a change of the offset, unless that would change the day.
    #addLocal(millis) {
        const offset = () => this.#values[ZONE_OFFSET] + this.#values[DST_OFFSET];
        const day = () => Math.floor((this.#time + offset()) / dayMillis);
        const before = offset(), wanted = Math.floor((this.#time + before + millis) / dayMillis);
        this.#setTime(this.#time + millis);
        const change = before - offset();
        if (change === 0)
            return;
        this.#setTime(this.#time + change);
        if (day() !== wanted)
            this.#setTime(this.#time - change);
    }
    #changeWeek(firstDay, minimalDays) {
        this.#firstDay = firstDay;
        this.#minimalDays = minimalDays;
        const computed = [WEEK_OF_YEAR, WEEK_OF_MONTH].filter((field) => this.#stamps[field] === 1);
        const copy = this.clone();
        copy.#isLenient = true;
        copy.clear(WEEK_OF_YEAR);
        copy.clear(WEEK_OF_MONTH);
        for (const field of computed)
            this.#values = this.#values.with(field, copy.get(field));
    }
    // Returns the time without completing this calendar or rejecting its fields.
    // Not private, because another calendar may be a proxy for an object in a map.
    comparable_() {
        const copy = this.clone();
        copy.#isLenient = true;
        return copy.#millis();
    }
    getTime() { return new JavaDate(this.#millis()); }
    setTime(date) { this.#setTime(date.getTime()); }
    getTimeInMillis() { return this.#millis(); }
    setTimeInMillis(time) { this.#setTime(time); }
    getTimeZone() { return new TimeZone(this.#zone); }
    setTimeZone(zone) {
        this.#zone = zone.id_;
        this.#areFieldsCurrent = false;
    }
    setLenient(isLenient) { this.#isLenient = isLenient; }
    isLenient() { return this.#isLenient; }
    getFirstDayOfWeek() { return this.#firstDay; }
    setFirstDayOfWeek(day) {
        this.#changeWeek(day >= 1 && day <= 7 ? day : refuse('there is no such day'),
                         this.#minimalDays);
    }
    getMinimalDaysInFirstWeek() { return this.#minimalDays; }
    setMinimalDaysInFirstWeek(days) {
        this.#changeWeek(this.#firstDay,
                         days >= 1 && days <= 7 ? days : refuse('a week has 1 to 7 days'));
    }
    toInstant() { return this.getTime().toInstant(); }
    get(field) { return this.#fields()[checkedField(field)]; }
    set(...args) {
        if (args.length === 2)
            return this.#assign(checkedField(args[0]), args[1]);
        const fields = [YEAR, MONTH, DAY_OF_MONTH, HOUR_OF_DAY, MINUTE, SECOND];
        return args.forEach((value, i) => this.#assign(fields[i], value));
    }
    add(field, amount) {
        if (amount === 0)
            return;
        if (field < 0 || field >= ZONE_OFFSET)
            fail('java.lang.IllegalArgumentException', null);
        const values = this.#fields();
        if (field === ERA) {
            this.#assign(ERA, Math.min(1, Math.max(0, values[ERA] + amount)));
        } else if (field === YEAR || field === MONTH) {
            const months = this.#year() * 12 + values[MONTH] + amount * (field === YEAR ? 12 : 1);
            this.#moveTo(Math.floor(months / 12), months - 12 * Math.floor(months / 12));
        } else if (field >= HOUR) {
            this.#setTime(this.#time + amount * [3600000, 3600000, 60000, 1000, 1][field - HOUR]);
        } else {
            const isWeek =
                field === WEEK_OF_YEAR || field === WEEK_OF_MONTH || field === DAY_OF_WEEK_IN_MONTH;
            this.#addLocal(amount * dayMillis * (isWeek ? 7 : field === AM_PM ? 0.5 : 1));
        }
    }
    roll(field, by) {
        const amount = by === false ? -1 : Number(by);
        if (amount === 0)
            return;
        if (field < 0 || field >= ZONE_OFFSET)
            fail('java.lang.IllegalArgumentException', null);
        const values = this.#fields(), year = this.#year();
        const rolled = (value, count) => ((value + amount) % count + count) % count;
        if (year <= 1582 || (field === YEAR && year + amount <= 1582))
            refuse('the date is in the Julian calendar');
        if (field === YEAR) {
            this.#assign(YEAR, year + amount);
        } else if (field === MONTH) {
            this.#moveTo(year, rolled(values[MONTH], 12));
        } else if (field === DAY_OF_MONTH || field === DAY_OF_YEAR) {
            this.#assign(field, rolled(values[field] - 1, this.getActualMaximum(field)) + 1);
        } else if (field >= MINUTE || field === AM_PM) {
            this.#assign(field, rolled(values[field], maxima[field] + 1));
        } else if (field === HOUR || field === HOUR_OF_DAY) {
            const time =
                this.#time + (rolled(values[field], maxima[field] + 1) - values[field]) * 3600000;
            if (time === this.#time)
                refuse('Java miscounts a whole turn');
            if ([time, this.#time].some((at) => String(offsetsAt(this.#zone, at))
                                            !== String(values.slice(ZONE_OFFSET))))
                refuse('the offset changes on that day');
            this.#setTime(time);
        } else {
            refuse('this field cannot be rolled');
        }
    }
    clear(field) {
        this.#values = field === undefined ? zeros : this.#values.with(checkedField(field), 0);
        this.#stamps = field === undefined ? zeros : this.#stamps.with(field, 0);
        this.#time = null;
        this.#areFieldsCurrent = false;
    }
    getActualMinimum(field) {
        return minima[checkedField(field)] ?? refuse('the field has no fixed minimum');
    }
    getActualMaximum(field) {
        if (maxima[checkedField(field)] !== undefined)
            return maxima[field];
        const copy = this.clone();
        copy.#isLenient = true;
        const month = copy.#fields()[MONTH], year = copy.#year();
        if (year === 1582 || (field !== DAY_OF_MONTH && field !== DAY_OF_YEAR))
            refuse('the length of this field is not known');
        return field === DAY_OF_MONTH ? monthLength(year, month) : isLeapYear(year) ? 366 : 365;
    }
    isLeapYear(year) { return isLeapYear(year); }
    before(other) { return other instanceof GregorianCalendar && this.compareTo(other) < 0; }
    after(other) { return other instanceof GregorianCalendar && this.compareTo(other) > 0; }
    compareTo(other) { return Math.sign(this.comparable_() - other.comparable_()); }
    equals(other) {
        return other instanceof GregorianCalendar && this.compareTo(other) === 0
            && String(this.settings_()) === String(other.settings_());
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
    clone() {
        const made = new GregorianCalendar();
        [made.#zone, made.#firstDay, made.#minimalDays, made.#isLenient] = this.settings_();
        made.#time = this.#time;
        made.#values = this.#values;
        made.#stamps = this.#stamps;
        made.#areFieldsCurrent = this.#areFieldsCurrent;
        return made;
    }
    // Java goes on to list the internals of its implementation.
    toString() {
        return 'java.util.GregorianCalendar[time=' + (this.#time ?? '?') + ',zone=' + this.#zone
            + ']';
    }
    static getInstance = this.construct;
}
class Calendar {
    static construct = null;
    static isInstance = (value) => value instanceof GregorianCalendar;
    static getInstance = GregorianCalendar.getInstance;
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
    static construct = (first, ...rest) => {
        if (rest.length > 0) {
            const calendar = GregorianCalendar.construct(first + 1900, ...rest);
            return calendar.getTime();
        }
        if (first === null)
            fail('java.lang.IllegalArgumentException', null);
        if (JavaDate.is(first)) // Rhino passes it as text, which has no milliseconds.
            return new JavaDate(Math.floor(first.getTime() / 1000) * 1000);
        if (typeof first !== 'string')
            return new JavaDate(first);
        if (isNoDate(first))
            fail('java.lang.IllegalArgumentException', null);
        const form = dateForms.find(([shape]) => shape.test(first));
        const [time] = form
            ? native.scanLocalDate(native.localZone(), 1, 1, false, 'en_US', form[1], first)
            : [null];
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
    'java.util.Calendar': declared(Calendar, {getInstance: zonesAndLocales}),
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
