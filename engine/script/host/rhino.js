// SPDX-License-Identifier: GPL-3.0-or-later
// What Rhino has beyond standard JavaScript, and the helpers that rewritten scripts call. Run once
// per realm by runtime.js.
(function(kit) {
'use strict';

const {native, base, define, isXml, javaTag, JavaArray} = kit;
const {
    Array,
    Boolean,
    Date,
    Error,
    JSON,
    Math,
    Number,
    Object,
    ReferenceError,
    RegExp,
    String,
    Symbol,
    TypeError
} = kit.builtIns;

const StopIteration = Object.freeze({
    [Symbol.toStringTag]: 'StopIteration',
    [Symbol.hasInstance]: (value) => value === StopIteration,
});

// The result of Iterator(). for…in and for each yield its items.
class ItemIterator {
    #items;
    constructor(items) { this.#items = items; }
    next() {
        const {done, value} = this.#items.next();
        if (done)
            throw StopIteration;
        return value;
    }
    // Without return(), so that a loop that ends early leaves the remaining items.
    [Symbol.iterator]() { return {next: () => this.#items.next()}; }
    get[Symbol.toStringTag]() { return 'Iterator'; }
}
Object.freeze(ItemIterator.prototype);

// Returns the java.util.Iterator of a Java collection or iterator, or else null.
const javaIteratorOf = (value) => {
    if (isXml(value) || value instanceof JavaArray || typeof value[Symbol.iterator] !== 'function')
        return null;
    if (typeof value.hasNext === 'function')
        return value;
    return typeof value.iterator === 'function' ? value.iterator() : null;
};
function* javaItems(iterator) {
    while (iterator.hasNext())
        yield iterator.next();
}
function* properties(object, keysOnly) {
    if (!isXml(object) && typeof object.entrySet === 'function') {
        for (const entry of object.entrySet())
            yield keysOnly ? entry.getKey() : [entry.getKey(), entry.getValue()];
        return;
    }
    for (const name in object) {
        const key = String(name >>> 0) === name ? Number(name) : name;
        yield keysOnly ? key : [key, kit.readForScript(object, name)];
    }
}
function Iterator(object, keysOnly) {
    if (object === null || object === undefined)
        throw new TypeError(object + ' has no properties.');
    if (object instanceof ItemIterator)
        return object;
    const java = new.target ? null : javaIteratorOf(object);
    return new ItemIterator(java ? javaItems(java) : properties(object, keysOnly));
}

const escapes = {
    '\b': 'b',
    '\f': 'f',
    '\n': 'n',
    '\r': 'r',
    '\t': 't',
    '\v': 'v',
    '\\': '\\'
};
const quote = (text, mark) => {
    let result = mark;
    for (const c of text.split('')) {
        const hex = c.charCodeAt(0).toString(16);
        if (c === mark || escapes[c])
            result += '\\' + (escapes[c] || c);
        else if (c >= ' ' && c <= '~')
            result += c;
        else
            result += hex.length > 2 ? '\\u' + hex.padStart(4, '0') : '\\x' + hex.padStart(2, '0');
    }
    return result + mark;
};
const reservedWords =
    ('break case catch class const continue debugger default delete do else enum ' +
     'export extends false finally for function if import in instanceof let ' +
     'new null return super switch this throw true try typeof var void while ' +
     'with yield')
        .split(' ');
const isDigit = (c) => c >= '0' && c <= '9';
const isNamePart = (c) =>
    isDigit(c) || c === '_' || c === '$' || c.toLowerCase() !== c.toUpperCase();
const keySource = (key) => {
    const isName = key !== '' && !isDigit(key[0]) && key.split('').every(isNamePart);
    return String(key >>> 0) === key || (isName && !reservedWords.includes(key)) ? key
                                                                                 : quote(key, "'");
};
const functionSource = base.Function.prototype.toString;
define(base.Function.prototype,
       {toString() { return __e4x.formatFunction(functionSource.call(this), false); }});
// `outer` lists the objects that contain `value`. One that contains itself appears empty.
const objectSource = (value, outer) => {
    const wrapper = [String, Number, Boolean, Date].find((type) => value instanceof type);
    if (native.isJava(value) || value[javaTag] !== undefined)
        throw new TypeError('Method "toSource" called on incompatible object.');
    if (wrapper)
        return `(new ${wrapper.name}(${sourceOf(value.valueOf(), outer)}))`;
    if (value instanceof Error)
        return `(new ${value.name}(${sourceOf(value.message, outer)}, ""))`;
    if (value instanceof RegExp)
        return String(value);
    if (typeof value === 'function')
        return `(${__e4x.formatFunction(functionSource.call(value), true)})`;
    if (value === Math || value === JSON)
        return value[Symbol.toStringTag];
    const isCycle = outer.includes(value);
    const inner = [...outer, value];
    if (Array.isArray(value)) {
        const items = isCycle ? [] : Array.prototype.map.call(value, (v) => sourceOf(v, inner));
        return '[' + items.join(', ')
            + (items.length > 0 && !(items.length - 1 in items) ? ', ]' : ']');
    }
    const members = (isCycle ? [] : Object.keys(value))
                        .map((key) => keySource(key) + ':' + sourceOf(value[key], inner))
                        .join(', ');
    return outer.length > 0 ? `{${members}}` : `({${members}})`;
};
const sourceOf = (value, outer) => {
    if (isXml(value))
        return value.toXMLString();
    if (typeof value === 'string')
        return quote(value, '"');
    if (Object(value) !== value)
        return Object.is(value, -0) ? '-0' : String(value);
    return objectSource(value, outer);
};
define(Object.prototype, {toSource() { return sourceOf(Object(this), []); }});

// Rhino's forms of a date. As there, the locale forms ignore their arguments.
const {getTime, getTimezoneOffset, toDateString, toTimeString} = Date.prototype;
const timeText = (date, time) => {
    const offset = Math.trunc(getTimezoneOffset.call(date));
    const digits = Math.floor(Math.abs(offset) / 60) * 100 + Math.abs(offset) % 60;
    return `${toTimeString.call(date).slice(0, 8)} GMT${offset < 0 ? '+' : '-'}` +
        `${String(digits).padStart(4, '0')} (${native.formatDate('zzz', time)})`;
};
const dateForms = {
    toString: (date, time) => toDateString.call(date) + ' ' + timeText(date, time),
    toTimeString: timeText,
    toLocaleString: (date, time) => native.formatDate('MMMM d, yyyy h:mm:ss a z', time),
    toLocaleDateString: (date, time) => native.formatDate('MMMM d, yyyy', time),
    toLocaleTimeString: (date, time) => native.formatDate('h:mm:ss a z', time),
};
for (const [name, form] of Object.entries(dateForms)) {
    define(Date.prototype, {
        [name]() {
            const time = getTime.call(this);
            return Number.isNaN(time) ? 'Invalid Date' : form(this, time);
        }
    });
}

function* keysOf(object) {
    for (const key in object)
        yield key;
}
// For an array of SQL parameters, the indexes of the numbers that the script has written out.
kit.literalIndexes = new kit.builtIns.WeakMap();
const __rhino = {
    addTo(object, key, value) { // The statement object[key] += value;
        if (typeof value !== 'string' && __e4x.extend(object, key, value))
            return object[key];
        return __rhino.assignSum(object, key, value);
    },
    assignSum(object, key, value) { // The same within an expression, which needs the sum itself.
        const old = kit.hasSplitProperties ? kit.readForScript(object, key) : object[key];
        return object[key] = __e4x.add(old, value);
    },
    assignToCall() { // __rhino.assignToCall(0 && f()).value = 1
        throw new ReferenceError('a function call cannot be assigned to');
    },
    changing: (object) => kit.changing(object), // __rhino.changing(String.prototype).pad = …
    explain: native.explainError, // catch (e) {__rhino.explain(e); …
    keys: (object) => (object instanceof ItemIterator ? object : keysOf(object)), // for…in
    noteThrow: native.noteThrow, // throw __rhino.noteThrow((value))
    proto: Symbol.for('__proto__'), // x[__rhino.proto] for x.__proto__
    reaching: (object) => kit.reaching(object), // __rhino.reaching(to)[key] = …
    withLiterals(array, ...indexes) { // executeUpdate(sql, __rhino.withLiterals([x, 100],1))
        kit.literalIndexes.set(array, indexes);
        return array;
    },
};

const globals = {
    Iterator,
    StopIteration,
    uneval: (value) => sourceOf(value, []),
    __rhino
};
Object.values(globals).forEach(Object.freeze);
define(base, globals);
})
