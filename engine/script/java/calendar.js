// SPDX-License-Identifier: GPL-3.0-or-later
// The dates, calendars, time zones and locales of java.util. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaDate, hashOf, define} = kit;
const {javaString} = kit.native;
const {Date, Math, Number, Object, String} = kit.builtIns;
const {fail, int} = java;

class TimeZone {
    #id;
    static construct = null;
    constructor(id) { this.#id = id; }
    static make(id) { return new TimeZone(id); }
    static getTimeZone(id) {
        const name = id !== null && typeof id === 'object' && typeof id.getId === 'function'
            ? String(id.getId())
            : String(id);
        const offset = /^GMT([+-])(\d{1,2}):?(\d{2})?$/.exec(name);
        if (offset)
            return new TimeZone('GMT' + offset[1] + offset[2].padStart(2, '0') + ':'
                                + (offset[3] || '00'));
        // Java also falls back to GMT.
        return new TimeZone(native.zoneExists(name) ? name : 'GMT');
    }
    static getDefault() { return new TimeZone(native.localZone()); }
    static getAvailableIDs() { return java.array(native.zoneIds().map(javaString)); }
    getID() { return this.#id; }
    getDisplayName() { return native.zoneName(this.#id, 0, 4); }
    getOffset(time) { return native.zoneOffset(this.#id, Number(time)) * 1000; }
    getRawOffset() { return native.zoneStandardOffset(this.#id, Date.now()) * 1000; }
    useDaylightTime() {
        return native.zoneOffset(this.#id, Date.UTC(2026, 0))
            !== native.zoneOffset(this.#id, Date.UTC(2026, 6));
    }
    inDaylightTime(date) {
        const time = date.getTime();
        return native.zoneOffset(this.#id, time) !== native.zoneStandardOffset(this.#id, time);
    }
    toZoneId() { return java.use('java.time.ZoneId').of(this.#id); }
    equals(other) { return other instanceof TimeZone && other.#id === this.#id; }
    hashCode() { return hashOf(this.#id); }
    toString() { return 'sun.util.calendar.ZoneInfo[id="' + this.#id + '"]'; }
}

class Locale {
    #language;
    #country;
    constructor(language, country) {
        this.#language = String(language).toLowerCase();
        this.#country = country === undefined ? '' : String(country).toUpperCase();
    }
    static getDefault() { return Locale.US; }
    static forLanguageTag(tag) { return new Locale(...String(tag).split('-')); }
    getLanguage() { return this.#language; }
    getCountry() { return this.#country; }
    toLanguageTag() { return this.#language + (this.#country ? '-' + this.#country : ''); }
    equals(other) { return other instanceof Locale && String(other) === String(this); }
    toString() { return this.#language + (this.#country ? '_' + this.#country : ''); }
    static US = new Locale('en', 'US');
    static UK = new Locale('en', 'GB');
    static ENGLISH = new Locale('en');
    static CANADA = new Locale('en', 'CA');
    static GERMANY = new Locale('de', 'DE');
    static GERMAN = new Locale('de');
    static FRANCE = new Locale('fr', 'FR');
    static FRENCH = new Locale('fr');
    static ROOT = new Locale('');
}

// Fields in the order of Calendar's constants.
const fieldNames = {
    ERA: 0,
    YEAR: 1,
    MONTH: 2,
    WEEK_OF_YEAR: 3,
    WEEK_OF_MONTH: 4,
    DATE: 5,
    DAY_OF_MONTH: 5,
    DAY_OF_YEAR: 6,
    DAY_OF_WEEK: 7,
    DAY_OF_WEEK_IN_MONTH: 8,
    AM_PM: 9,
    HOUR: 10,
    HOUR_OF_DAY: 11,
    MINUTE: 12,
    SECOND: 13,
    MILLISECOND: 14,
    ZONE_OFFSET: 15,
    DST_OFFSET: 16
};
class Calendar {
    static construct = null;
    #time = Date.now();
    #zone = native.localZone();
    constructor(zone) {
        if (zone !== undefined)
            this.#zone = String(zone.getID());
    }
    static getInstance(zone) {
        return new GregorianCalendar(zone instanceof TimeZone ? zone : undefined);
    }
    // The wall clock of the zone, in the UTC fields of a Date.
    #wall() { return new Date(this.#time + native.zoneOffset(this.#zone, this.#time) * 1000); }
    #fromWall(date) { this.#time = native.zoneInstant(this.#zone, date.getTime()); }
    getTime() { return new JavaDate(this.#time); }
    setTime(date) { this.#time = date.getTime(); }
    getTimeInMillis() { return this.#time; }
    setTimeInMillis(time) { this.#time = Number(time); }
    getTimeZone() { return TimeZone.make(this.#zone); }
    setTimeZone(zone) { this.#zone = String(zone.getID()); }
    setLenient() {}
    getFirstDayOfWeek() { return 1; }
    toInstant() { return new JavaDate(this.#time).toInstant(); }
    get(field) {
        const at = this.#wall();
        const dayOfYear =
            Math.floor((Date.UTC(at.getUTCFullYear(), at.getUTCMonth(), at.getUTCDate())
                        - Date.UTC(at.getUTCFullYear(), 0, 1))
                       / 86400000)
            + 1;
        switch (int(field)) {
        case 0: return at.getUTCFullYear() > 0 ? 1 : 0;
        case 1: return at.getUTCFullYear();
        case 2: return at.getUTCMonth();
        case 3: return Number(native.formatDate('w', this.#time, this.#zone));
        case 4: return Number(native.formatDate('W', this.#time, this.#zone));
        case 5: return at.getUTCDate();
        case 6: return dayOfYear;
        case 7: return at.getUTCDay() + 1;
        case 8: return Math.floor((at.getUTCDate() - 1) / 7) + 1;
        case 9: return at.getUTCHours() < 12 ? 0 : 1;
        case 10: return at.getUTCHours() % 12;
        case 11: return at.getUTCHours();
        case 12: return at.getUTCMinutes();
        case 13: return at.getUTCSeconds();
        case 14: return at.getUTCMilliseconds();
        case 15: return native.zoneStandardOffset(this.#zone, this.#time) * 1000;
        case 16:
            return (native.zoneOffset(this.#zone, this.#time)
                    - native.zoneStandardOffset(this.#zone, this.#time))
                * 1000;
        default:
            return fail('java.lang.ArrayIndexOutOfBoundsException',
                        'Index ' + field + ' out of bounds for length 17');
        }
    }
    set(field, value, ...rest) {
        const at = this.#wall();
        if (rest.length > 0) { // year, month, day, hour, minute, second
            at.setUTCFullYear(field, value, rest[0]);
            if (rest.length > 1)
                at.setUTCHours(rest[1], rest[2], rest.length > 3 ? rest[3] : at.getUTCSeconds());
            return this.#fromWall(at);
        }
        const amount = int(value);
        switch (int(field)) {
        case 1: at.setUTCFullYear(amount); break;
        case 2: at.setUTCMonth(amount); break;
        case 5: at.setUTCDate(amount); break;
        case 6: at.setUTCMonth(0, amount); break;
        case 7: at.setUTCDate(at.getUTCDate() + amount - 1 - at.getUTCDay()); break;
        case 9: at.setUTCHours(at.getUTCHours() % 12 + (amount ? 12 : 0)); break;
        case 10: at.setUTCHours((at.getUTCHours() < 12 ? 0 : 12) + amount); break;
        case 11: at.setUTCHours(amount); break;
        case 12: at.setUTCMinutes(amount); break;
        case 13: at.setUTCSeconds(amount); break;
        case 14: at.setUTCMilliseconds(amount); break;
        default:
            fail('java.lang.UnsupportedOperationException',
                 'Calendar field ' + field + ' cannot be set');
        }
        return this.#fromWall(at);
    }
    add(field, value) {
        const amount = int(value), at = this.#wall();
        const unit = {10: 3600000, 11: 3600000, 12: 60000, 13: 1000, 14: 1}[int(field)];
        if (unit !== undefined) {
            this.#time += amount * unit;
            return;
        }
        if (int(field) === 1 || int(field) === 2) { // the day stays within the month
            const day = at.getUTCDate();
            at.setUTCDate(1);
            at.setUTCMonth(at.getUTCMonth() + amount * (int(field) === 1 ? 12 : 1));
            const last =
                new Date(Date.UTC(at.getUTCFullYear(), at.getUTCMonth() + 1, 0)).getUTCDate();
            at.setUTCDate(Math.min(day, last));
        } else {
            at.setUTCDate(at.getUTCDate() + amount * ({3: 7, 4: 7}[int(field)] || 1));
        }
        this.#fromWall(at);
    }
    clear() {
        const at = new Date(0);
        this.#fromWall(at);
    }
    getActualMaximum(field) {
        const at = this.#wall();
        const maxima = {
            1: 292278994,
            2: 11,
            5: new Date(Date.UTC(at.getUTCFullYear(), at.getUTCMonth() + 1, 0)).getUTCDate(),
            6: new Date(Date.UTC(at.getUTCFullYear(), 1, 29)).getUTCDate() === 29 ? 366 : 365,
            7: 7,
            11: 23,
            10: 11,
            12: 59,
            13: 59,
            14: 999
        };
        return maxima[int(field)];
    }
    before(other) { return this.#time < other.getTimeInMillis(); }
    after(other) { return this.#time > other.getTimeInMillis(); }
    compareTo(other) { return Math.sign(this.#time - other.getTimeInMillis()); }
    equals(other) { return other instanceof Calendar && other.getTimeInMillis() === this.#time; }
    clone() {
        const made = new GregorianCalendar(TimeZone.make(this.#zone));
        made.setTimeInMillis(this.#time);
        return made;
    }
    toString() {
        return 'java.util.GregorianCalendar[time=' + this.#time + ',zone=' + this.#zone + ']';
    }
}
class GregorianCalendar extends Calendar {
    static construct = (...args) => {
        const made = new GregorianCalendar(args[0] instanceof TimeZone ? args[0] : undefined);
        if (args.length >= 3) {
            made.setTimeInMillis(0);
            made.set(...args, ...(args.length === 3 ? [0, 0, 0] : args.length === 5 ? [0] : []));
        }
        return made;
    };
    isLeapYear(year) { return (year % 4 === 0 && year % 100 !== 0) || year % 400 === 0; }
}
define(Calendar, fieldNames);
define(Calendar, Object.fromEntries([
    'JANUARY', 'FEBRUARY', 'MARCH', 'APRIL', 'MAY', 'JUNE', 'JULY', 'AUGUST', 'SEPTEMBER',
    'OCTOBER', 'NOVEMBER', 'DECEMBER'
].map((name, i) => [name, i])));
define(Calendar, Object.fromEntries([
    'SUNDAY', 'MONDAY', 'TUESDAY', 'WEDNESDAY', 'THURSDAY', 'FRIDAY', 'SATURDAY'
].map((name, i) => [name, i + 1])));
define(Calendar, {AM: 0, PM: 1, SHORT: 1, LONG: 2});

class DateType {
    static isInstance = (value) => JavaDate.is(value);
    static construct = (...args) => {
        if (args.length >= 3) // year since 1900, month, day …
            return new JavaDate(
                new Date(Number(args[0]) + 1900, ...args.slice(1).map(Number)).getTime());
        if (args.length === 1 && java.isString(args[0])) {
            const time = Date.parse(String(args[0]));
            return Number.isNaN(time) ? fail('java.lang.IllegalArgumentException', null)
                                      : new JavaDate(time);
        }
        return new JavaDate(args.length ? args[0] : undefined);
    };
    static from(instant) { return new JavaDate(instant.toEpochMilli()); }
}

java.define({
    'java.util.Date': DateType,
    'java.util.TimeZone': TimeZone,
    'java.util.Locale': Locale,
    'java.util.Calendar': Calendar,
    'java.util.GregorianCalendar': GregorianCalendar,
});
})
