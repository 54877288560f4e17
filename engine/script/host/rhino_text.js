// SPDX-License-Identifier: GPL-3.0-or-later
// How Rhino reads dates, describes invalid JSON and compares strings. Loaded on first use by
// rhino_built_ins.js.
(function(kit, exec) {
'use strict';

const {Array, Date, Number, Object} = kit.builtIns;

// Returns the match of a sticky pattern, without changing RegExp.$1.
const matchAt = (pattern, text, position = 0) => {
    pattern.lastIndex = position;
    return exec.call(pattern, text);
};

// --- Dates ---

const isoDay = /([+-]\d{6}|\d{4})(?:-(\d\d)(?:-(\d\d))?)?|(?=T)/y;
const isoTime = /(?:T(\d\d):(\d\d)(?::(\d\d)(?:\.(\d{3}))?)?(?:Z|([+-])(\d\d):?(\d\d))?)?$/y;

// As in ECMAScript 5, a time without a zone is in UTC.
const parseIsoDate = (text) => {
    const day = matchAt(isoDay, text);
    const time = day && matchAt(isoTime, text, day[0].length);
    if (!time)
        return NaN;
    const [, year = 1970, month = 1, dayOfMonth = 1] = day;
    const [, hour = 0, minute = 0, second = 0, milli = 0, sign, zoneHour = 0, zoneMinute = 0] =
        time;
    const date = new Date(0);
    date.setUTCFullYear(year, month - 1, dayOfMonth);
    const sinceMidnight = ((hour * 60 + +minute) * 60 + +second) * 1000 + +milli;
    if (date.getUTCMonth() !== month - 1 || sinceMidnight > 86400000 || minute > 59 || second > 59
        || zoneHour > 23 || zoneMinute > 59)
        return NaN;
    const offset = (zoneHour * 60 + +zoneMinute) * (sign === '-' ? -60000 : 60000);
    return new Date(date.getTime() + sinceMidnight - offset).getTime();
};

const weekdays = 'monday tuesday wednesday thursday friday saturday sunday'.split(' ');
const months = ('january february march april may june july august september october november ' +
                'december')
                   .split(' ');
const hoursWest = Object.entries(
    {gmt: 0, utc: 0, est: 5, edt: 4, cst: 6, cdt: 5, mst: 7, mdt: 6, pst: 8, pdt: 7});

// The fields of a date such as "3/4/2020 10:00 PM" or "Wed, 4 Mar 2020 22:00:00 GMT+0100". The
// methods return false if a word or number does not fit.
class DateFields {
    #values = {__proto__: null};
    #minutesWest;
    #hasOffset = false;

    #fill(value, ...names) {
        const name = names.find((candidate) => !(candidate in this.#values));
        if (name)
            this.#values[name] = value;
        return name !== undefined;
    }

    // Any abbreviation of at least two letters is accepted.
    addWord(word) {
        const abbreviates = (name) => word.length > 1 && name.startsWith(word);
        if (word === 'am' || word === 'pm') {
            const {hour} = this.#values;
            this.#values.hour = hour % 12 + (word === 'pm' ? 12 : 0);
            return hour <= 12;
        }
        if (weekdays.some(abbreviates))
            return true;
        if (months.some(abbreviates))
            return this.#fill(months.findIndex(abbreviates) + 1, 'month');
        const zone = hoursWest.find(([name]) => abbreviates(name));
        this.#minutesWest = zone && zone[1] * 60;
        return zone !== undefined;
    }

    // `before` is the last punctuation since the previous number, and `after` the next character.
    addNumber(number, before, after) {
        const values = this.#values;
        if (before === '+' || before === '-')
            return this.#addOffset(number, before);
        const isSeparated = after <= ' ' || after === ',';
        if (number >= 70
            || (before === '/' && 'month' in values && 'day' in values && !('year' in values)))
            return (isSeparated || after === '/')
                && this.#fill(number < 100 ? number + 1900 : number, 'year');
        if (after === ':')
            return this.#fill(number, 'hour', 'minute');
        if (after === '/')
            return this.#fill(number, 'month', 'day');
        if (!isSeparated && after !== '-')
            return false;
        if (this.#hasOffset && number < 60) { // GMT-3:30
            this.#minutesWest += this.#minutesWest < 0 ? -number : number;
            return true;
        }
        return this.#fill(number, ...('hour' in values ? ['minute', 'second'] : []), 'day');
    }

    #addOffset(number, sign) {
        const isFirst = !this.#minutesWest;
        const minutes = number < 24 ? number * 60 : (number - number % 100) * 3 / 5 + number % 100;
        this.#minutesWest = sign === '+' ? -minutes : minutes;
        this.#hasOffset = true;
        return isFirst;
    }

    time() {
        const {year, month, day, hour = 0, minute = 0, second = 0} = this.#values;
        const parts = [year, month > 0 ? month - 1 : NaN, day, hour, minute, second];
        return this.#minutesWest === undefined ? new Date(...parts).getTime()
                                               : Date.UTC(...parts) + this.#minutesWest * 60000;
    }
}

const dateToken = /(\d+)|([/:+()]|-(?=\d))|[\0- ,-]|([^][A-Za-z]*)/y;
const parseFreeDate = (text) => {
    const fields = new DateFields();
    let before = '';
    let comments = 0;
    for (let position = 0; position < text.length;) {
        const [token, digits, mark, word] = matchAt(dateToken, text, position);
        position += token.length;
        if (mark === '(' || comments > 0) {
            comments += (mark === '(') - (mark === ')');
        } else if (digits) {
            if (!fields.addNumber(Number(digits), before, text.charAt(position)))
                return NaN;
            before = '';
        } else if (mark === ')' || (word && !fields.addWord(word.toLowerCase()))) {
            return NaN;
        } else if (mark) {
            before = mark;
        }
    }
    return fields.time();
};

const parseDate = (text) => {
    const time = parseIsoDate(text);
    return Number.isNaN(time) ? parseFreeDate(text) : time;
};

// --- JSON ---

// Finds the first error in JSON text, and throws its message as a string.
class JsonChecker {
    #text;
    #position = 0;
    constructor(text) { this.#text = text; }

    #take(pattern) {
        const found = matchAt(pattern, this.#text, this.#position)[0];
        this.#position += found.length;
        return found;
    }
    #peek() {
        this.#take(/[ \t\r\n]*/y);
        return this.#text[this.#position];
    }

    check() {
        this.#value();
        if (this.#peek())
            throw `Expected end of stream at char ${this.#position}`;
    }

    #value() {
        const first = this.#peek();
        if (first === '{')
            this.#items('object', '}');
        else if (first === '[')
            this.#items('array', ']');
        else if (first === '"')
            this.#string();
        else if (first === '-' || (first >= '0' && first <= '9'))
            this.#number();
        else if (!this.#take(/true|false|null|/y))
            throw first ? `Unexpected token: ${first}` : 'Empty JSON string';
    }

    #items(kind, closing) {
        ++this.#position;
        const isEmpty = this.#peek() === closing;
        for (let isAfterItem = isEmpty;; isAfterItem = !isAfterItem) {
            const next = this.#peek();
            if (!next)
                throw `Unterminated ${kind} literal`;
            if (next === ',' || next === closing) {
                if (!isAfterItem)
                    throw `Unexpected comma in ${kind} literal`;
                ++this.#position;
                if (next === closing)
                    return;
                continue;
            }
            if (kind === 'object' && next !== '"')
                throw 'Unexpected token in object literal';
            if (isAfterItem)
                throw `Missing comma in ${kind} literal`;
            if (kind === 'object')
                this.#key();
            this.#value();
        }
    }

    #key() {
        this.#string();
        const next = this.#peek();
        if (next !== ':')
            throw next ? `Expected : found ${next}` : 'Expected : but reached end of stream';
        ++this.#position;
    }

    #string() {
        ++this.#position;
        while (this.#take(/[^"\\\0-\x1f]{1,1000}|\\["\\/bfnrt]|\\u[\da-fA-F]{4}|/y))
            continue;
        const [next, escaped] = this.#text.substr(this.#position++, 2);
        if (next === '\\' && escaped === 'u') {
            const code = this.#text.substr(this.#position + 1, 5);
            throw 'Invalid character code: ' + (code.length < 5 ? '\\u' + code : code.slice(0, 4));
        }
        if (next === '\\' && escaped)
            throw `Unexpected character in string: '\\${escaped}'`;
        if (next !== '"')
            throw next < ' ' ? 'String contains control character' : 'Unterminated string literal';
    }

    #number() {
        const number = this.#take(/-?(?:0|\d+)?(?:\.\d*)?(?:[eE][+-]?\d*)?/y);
        const valid = matchAt(/-?(?:\d+(?:\.(?:\d+(?:e[+-]?\d*)?)?|e[+-]?\d*)?)?/iy, number)[0];
        if (matchAt(/\d|/y, valid, valid.length - 1)[0] === '') {
            const next = this.#text.charAt(this.#position - number.length + valid.length);
            throw `Unsupported number format: ${valid}${next}`;
        }
    }
}

// Returns Rhino's message for invalid JSON, or undefined if it finds no error.
const jsonProblem = (text) => {
    try {
        new JsonChecker(text).check();
    } catch (problem) {
        if (typeof problem === 'string')
            return problem;
    }
    return undefined;
};

// --- Collation, as by java.text.Collator for English ---

const alphabet = '_¯,;:!¡?¿/.´`^¨~·¸\'"«»()[]{}§¶©®@¤฿¢₡₢$₫€₣₤₥₦₧£₨₪₩¥*\\&#%+±÷×<=>¬|¦°µ' +
    '0123456789¼½¾abcdðefghijklmnopqrstuvwxyz';
// These matter only between strings with the same letters.
const accents = ' \xa0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u3000' +
    '\ufeff\r\t\n\f\v\u0301\u0300\u0306\u0302\u030c\u030a\u030d\u0308\u030b\u0303\u0307\u0304' +
    '\u0337\u0327\u0328\u0323\u0332-\xad\u2010\u2011\u2012\u2013\u2014\u2015\u2212';
const ligatures = {
    __proto__: null,
    ß: 'ss',
    æ: 'ae',
    œ: 'oe',
    þ: 'th'
};

// Returns the weights of the letters, the accents, the cases and the code units.
const sortKeys = (text) => {
    const [letters, marks, cases] = [[], [], []];
    const units = text.normalize('NFD');
    for (const c of units) {
        const lower = c.toLowerCase();
        const accent = accents.indexOf(c);
        if (accent >= 0) {
            marks.push(accent + 1);
            cases.push(0);
        } else if (c >= ' ' && (c < '\x7f' || c > '\x9f')) {
            Array.from(ligatures[lower] ?? lower, (letter, index) => {
                const rank = alphabet.indexOf(letter);
                letters.push(rank >= 0 ? rank : alphabet.length + c.codePointAt(0));
                marks.push(0);
                cases.push((c !== lower) + (lower in ligatures ? 2 - index : 0));
            });
        }
    }
    return [letters, marks, cases, units];
};
const collate = (a, b) => {
    const others = sortKeys(b);
    for (const [level, mine] of sortKeys(a).entries()) {
        const other = others[level];
        let i = 0;
        while (i < mine.length && mine[i] === other[i])
            ++i;
        if (i < mine.length || i < other.length)
            return i === mine.length || mine[i] < other[i] ? -1 : 1;
    }
    return 0;
};

return {parseDate, jsonProblem, collate};
})
