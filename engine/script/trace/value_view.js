// SPDX-License-Identifier: GPL-3.0-or-later
// Presents script values to the user of a preview: as text, and as trees. Reading a value runs no
// getter or toString() of the user. Avoids regular expressions, which would change RegExp.$1.
(function(kit, trace) {
'use strict';

const {native, base, isXml, javaTag, JavaDate} = kit;
const {Array, Date, Error, JSON, Map, Object, RegExp, Set, String} = kit.builtIns;
const maxTextLength = 400; // More than is shown, so that the reader sees that it was cut.
const maxChildren = 1000;
const maxParts = 100;
const maxPartDepth = 3;

const isObject = (value) => typeof value === 'object' && value !== null;
const isJava = (value) => native.isJava(value) || value[javaTag] !== undefined
    || value instanceof kit.JavaList || value.isJavaMap === true || value.isJavaSet === true;
const isHostObject = (value) => isJava(value) || value instanceof base.Response
    || Object.getPrototypeOf(value) === native.mapPrototype;
const isList = trace.isXmlList;
const quoted = (text) => JSON.stringify(text.slice(0, maxTextLength));
// Stands for an accessor property.
const getter = Object.freeze({});
const ownEntries = (object) => Object.keys(object).map((key) => {
    const property = Object.getOwnPropertyDescriptor(object, key);
    return [key, kit.hasMember(property, 'value') ? property.value : getter];
});

// Returns the text of an HL7 element whose children are numbered, as PID.3.1 is in PID.3, or null
// for other XML. `separators` are those of its own level and of the levels below.
const hl7Text = (xml, separators) => {
    if (xml.hasSimpleContent())
        return xml.toString().slice(0, maxTextLength);
    const prefix = xml.localName() + '.';
    let text = '';
    let position = 1;
    let isFirst = true;
    for (const child of xmlItems(xml.children())) {
        const name = String(child.localName());
        const number = name.startsWith(prefix) ? Number(name.slice(prefix.length)) : NaN;
        if (separators === '' || !(number >= position && number % 1 === 0 && number < 1000))
            return null;
        const isRepetition = number === position && !isFirst;
        const part = hl7Text(child, separators.slice(1));
        if (part === null || (isRepetition && separators[0] !== '|'))
            return null;
        text += (isRepetition ? '~' : separators[0].repeat(number - position)) + part;
        [position, isFirst] = [number, false];
        if (text.length > maxTextLength)
            break;
    }
    return text;
};

// Returns a segment, or the segments of a message, as HL7 writes them. Returns null for other XML.
const segmentText = (xml) => {
    const name = String(xml.localName());
    if (name === 'HL7Message') {
        let text = '';
        for (const segment of xmlItems(xml.children())) {
            const line = segment.hasSimpleContent() ? segment.localName() : segmentText(segment);
            if (line === null)
                return null;
            text += (text && ' ¶ ') + line;
            if (text.length > maxTextLength)
                break;
        }
        return text;
    }
    const fields = name.length === 3 ? hl7Text(xml, '|^&') : null;
    if (fields === null)
        return null;
    // The first field of a header is the separator itself.
    return ['MSH', 'BHS', 'FHS'].includes(name) ? name + fields.slice(1) : `${name}|${fields}`;
};

// Many Java classes have no text of their own.
const hostText = (value) => {
    const text = String(JavaDate.forReading(value));
    if (text !== '[object Object]')
        return text.slice(0, maxTextLength);
    const name = typeOf(value).split('.').at(-1);
    return typeof value.toPattern === 'function' ? `${name} ${quoted(String(value.toPattern()))}`
                                                 : name;
};

const xmlText = (xml) => {
    if (isList(xml) && xml.length() !== 1)
        return xml.length() === 0 ? '(empty XMLList)' : `(${xml.length()}) ${xmlText(xml[0])}…`;
    if (xml.hasSimpleContent())
        return quoted(xml.toString());
    const segment = segmentText(isList(xml) ? xml[0] : xml);
    if (segment !== null)
        return segment;
    const lines = xml.toXMLString().slice(0, 4 * maxTextLength).split('\n');
    return lines.map((line) => line.trim()).join('');
};

const joined = (items, textOfItem) => {
    let text = '';
    for (const item of items) {
        if (text.length > maxTextLength)
            break;
        text += (text && ', ') + textOfItem(item);
    }
    return text;
};

// Objects that are nested more than `depth` levels deep are elided.
const textOf = (value, depth = 2) => {
    if (typeof value === 'string')
        return quoted(value);
    if (typeof value === 'function' && !isXml(value))
        return 'function';
    if (!isObject(value) && !isXml(value))
        return String(value);
    if (isXml(value))
        return xmlText(value);
    if (value === getter)
        return '(getter)';
    if (trace.isSkippedResponse(value)) // Showing it must not route the message.
        return '(skipped)';
    if (value instanceof String || native.kindOfJava(value) === 'String')
        return quoted(String(value));
    if (isHostObject(value) || [Date, Error, RegExp].some((type) => value instanceof type))
        return hostText(value);
    if (Array.isArray(value) || value instanceof Set)
        return depth === 0 ? '[…]' : `[${joined(value, (item) => textOf(item, depth - 1))}]`;
    const entries = value instanceof Map ? value : ownEntries(value);
    const entryText = ([key, item]) => `${keyText(key)}: ${textOf(item, depth - 1)}`;
    return depth === 0 ? '{…}' : `{${joined(entries, entryText)}}`;
};
const keyText = (key) =>
    (typeof key === 'string' || native.isJava(key) ? String(key) : textOf(key, 0));

const typeOf = (value) => {
    if (isXml(value))
        return isList(value) ? 'XMLList' : 'XML';
    if (!isObject(value))
        return value === null ? 'null' : typeof value;
    if (trace.isSkippedResponse(value))
        return 'object';
    if (isJava(value) && typeof value.getClass === 'function')
        return String(value.getClass().getName());
    if (value instanceof Date)
        return 'Date';
    if (value instanceof String)
        return 'string';
    return Array.isArray(value) ? 'Array' : 'object';
};

function* numbered(items) {
    let index = 0;
    for (const item of items)
        yield [`[${index++}]`, item];
}
function* xmlItems(list) {
    for (let i = 0; i < list.length(); ++i)
        yield list[i];
}
function* xmlEntries(xml) {
    if (isList(xml) && xml.length() !== 1)
        return yield* numbered(xmlItems(xml));
    for (const attribute of xmlItems(xml.attributes()))
        yield ['@' + attribute.localName(), attribute];
    for (const child of xml.hasSimpleContent() ? [] : xmlItems(xml.children()))
        yield [child.localName() ?? '#' + child.nodeKind(), child];
}
function* javaEntries(map) {
    for (const key of map.keySet())
        yield [keyText(key), map.get(key)];
}
// Returns an iterable of the names and values below `value`.
const entriesOf = (value) => {
    if (isXml(value))
        return xmlEntries(value);
    if (!isObject(value) || native.isJava(value) || value instanceof String)
        return [];
    if (value instanceof Map)
        return [...value].map(([key, item]) => [keyText(key), item]);
    if (Array.isArray(value) || value instanceof Set || value instanceof kit.JavaArray)
        return numbered(value);
    if (isHostObject(value) && typeof value.keySet === 'function')
        return javaEntries(value);
    if (isJava(value)) // Iterating over anything but a collection could consume it.
        return typeof value.toArray === 'function' && typeof value.size === 'function'
            ? numbered(value)
            : [];
    return ownEntries(value);
};

// Returns the result of `read`, or `fallback` for a value that refuses to be read.
const attempt = (read, fallback) => {
    try {
        return read();
    } catch {
        return fallback;
    }
};
const firstEntries = (value, count) => attempt(() => {
    const entries = [];
    for (const entry of entriesOf(value)) {
        if (entries.push(entry) === count)
            break;
    }
    return entries;
}, []);

const hasProperties = (value) => isObject(value) && !trace.isSkippedResponse(value)
    && !isHostObject(value) && !(value instanceof Map) && !(value instanceof Set);
// Returns [type, ...path] for `value` and its members, level by level. The first item of an array
// or a list of XML stands for all. Java objects have methods instead of members.
const partsOf = (value) => {
    const parts = [];
    const waiting = [[value, []]];
    for (const [part, path] of waiting) {
        parts.push([attempt(() => typeOf(part), 'object'), ...path]);
        if (path.length === maxPartDepth || waiting.length >= maxParts)
            continue;
        if (Array.isArray(part) && part.length > 0) {
            waiting.push([firstEntries(part, 1)[0]?.[1], [...path, '[]']]);
        } else if (isXml(part) || hasProperties(part)) {
            const holder = isXml(part) && isList(part) && part.length() > 0 ? part[0] : part;
            const names = new Set();
            for (const [name, member] of firstEntries(holder, maxParts - waiting.length)) {
                if (!names.has(name) && !name.startsWith('#'))
                    waiting.push([member, [...path, name.toWellFormed()]]);
                names.add(name);
            }
        }
    }
    return parts;
};

return {
    partsOf: (value) => JSON.stringify(attempt(() => partsOf(value), [['object']])),
    textOf: (value) => attempt(() => textOf(value), '(unreadable)'),
    typeOf: (value) => attempt(() => typeOf(value), 'object'),
    hasChildren: (value) => firstEntries(value, 1).length > 0,
    childrenOf: (value) => firstEntries(value, maxChildren),
};
})
