// SPDX-License-Identifier: GPL-3.0-or-later
// The standard functions that give other results in Rhino than in QuickJS. Run once per realm by
// runtime.js. The other runtime files keep the standard Date.
(function(kit) {
'use strict';

const {native, base, define} = kit;
const {Array, Date, Error, JSON, Object, Reflect, RegExp, String, Symbol} = kit.builtIns;
const {SyntaxError} = base;

// Reading dates, explaining JSON errors and collating are in rhino_text.js.
const {exec} = RegExp.prototype; // Before runtime.js replaces it for RegExp.$1.
let textPart = null;
const text = () => textPart ?? (textPart = native.part('rhinoText')(kit, exec));

const primitiveOf = (value) => {
    if (Object(value) !== value || value instanceof Date)
        return value;
    const primitive = value[Symbol.toPrimitive]?.('default') ?? value.valueOf();
    return Object(primitive) === primitive ? String(value) : primitive;
};
const StandardDate = Date;
define(Date, {now: native.currentTime}); // A test can set the clock.
const RhinoDate = function Date(...parts) {
    if (new.target === undefined)
        return new StandardDate(StandardDate.now()).toString();
    if (parts.length === 0) {
        parts[0] = native.uniqueTime();
    } else if (parts.length === 1) {
        const value = primitiveOf(parts[0]);
        parts[0] = typeof value === 'string' ? text().parseDate(value) : value;
    }
    return Reflect.construct(StandardDate, parts, new.target);
};
RhinoDate.prototype = Date.prototype;
Object.defineProperty(RhinoDate, 'length', {value: Date.length});
define(RhinoDate,
       {now: native.uniqueTime, UTC: Date.UTC, parse: (date) => text().parseDate(String(date))});
define(Date.prototype, {constructor: RhinoDate});
define(base, {Date: RhinoDate, getClass: (object) => object.getClass()});

const {parse} = JSON;
define(JSON, {
    stringify: native.plainStringifier(JSON.stringify, {}, []),
    parse(source, reviver) {
        const json = `${source}`;
        try {
            const value = parse(json, reviver);
            native.parsedJson(json);
            kit.rememberParsed?.(value);
            return value;
        } catch (error) {
            if (error instanceof SyntaxError)
                error.message = text().jsonProblem(json) ?? error.message;
            throw error;
        }
    }
});

define(String.prototype,
       {localeCompare(other) { return text().collate(String(this), String(other)); }});

define(RegExp.prototype, {
    [Symbol.replace]:
        native.literalReplacer(RegExp.prototype[Symbol.replace], exec, RegExp.prototype)
});

// QuickJS splits by starting a new match at each character. Searching gives the same parts sooner.
const split = kit.standardSplit = RegExp.prototype[Symbol.split];
define(RegExp.prototype, {
    [Symbol.split](text, limit) {
        if (typeof text !== 'string' || text.length < 20 || limit !== undefined
            || Object.getPrototypeOf(this) !== RegExp.prototype || this.exec !== exec
            || this.unicode)
            return split.call(this, text, limit);
        const search = new RegExp(this, this.flags.replace('y', '').replace('g', '') + 'g');
        const parts = [];
        let start = 0;
        for (let match; (match = search.exec(text)) !== null && match.index < text.length;) {
            if (search.lastIndex === start) { // An empty match does not end an empty part.
                ++search.lastIndex;
                continue;
            }
            parts.push(text.slice(start, match.index));
            for (let group = 1; group < match.length; ++group)
                parts.push(match[group]);
            start = search.lastIndex;
        }
        parts.push(text.slice(start));
        return parts;
    }
});

// Like Rhino's sort of up to 17 items, this only asks whether an item is greater than a later one,
// so comparators such as `a > b` work. Unlike Rhino's, it is also stable for longer arrays.
const sortRange = (items, start, end, compare) => {
    if (end - start <= 17) {
        for (let i = start + 1; i < end; ++i) {
            const item = items[i];
            let place = i;
            for (; place > start && !(+compare(items[place - 1], item) <= 0); --place)
                items[place] = items[place - 1];
            items[place] = item;
        }
        return;
    }
    const middle = (start + end) >>> 1;
    sortRange(items, start, middle, compare);
    sortRange(items, middle, end, compare);
    const left = items.slice(start, middle);
    for (let from = 0, right = middle, to = start; from < left.length; ++to) {
        const keepsOrder = right === end || +compare(left[from], items[right]) <= 0;
        items[to] = keepsOrder ? left[from++] : items[right++];
    }
};
const {sort} = Array.prototype;
define(Array.prototype, {
    sort(compare) {
        const items = typeof compare === 'function' && Array.isArray(this) ? [] : null;
        for (let i = 0; items?.length === i && i < this.length; ++i) {
            if (this[i] !== undefined)
                items[i] = this[i];
        }
        if (items?.length !== this.length) // The standard method moves gaps to the end.
            return sort.call(this, compare);
        sortRange(items, 0, items.length, compare);
        for (let i = 0; i < items.length; ++i)
            this[i] = items[i];
        return this;
    }
});

// Array.join(list, ',') and the like.
const generics = [
    [
        Array,
        'concat every filter find findIndex forEach indexOf join lastIndexOf map pop push reduce ' +
            'reduceRight reverse shift slice some sort splice unshift'
    ],
    [
        String,
        'charAt charCodeAt concat equalsIgnoreCase indexOf lastIndexOf localeCompare match ' +
            'replace search slice split substr substring toLocaleLowerCase toLowerCase toUpperCase'
    ],
];
for (const [type, names] of generics) {
    for (const name of names.split(' ')) {
        const value = (self, ...args) =>
            type.prototype[name].apply(self, args.map(kit.userPattern));
        Object.defineProperty(type, name, {value, writable: true, configurable: true});
    }
}

define(Error, {captureStackTrace(object) { define(object, {stack: new Error().stack}); }});
})
