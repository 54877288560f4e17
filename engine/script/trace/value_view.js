// SPDX-License-Identifier: GPL-3.0-or-later
// Presents script values to the user of a preview: as text, and as trees. Reading a value runs no
// getter or toString() of the user. Avoids regular expressions, which would change RegExp.$1.
(function(kit, trace) {
'use strict';

const {native, base, isXml, javaTag, JavaDate} = kit;
const {Array, Date, Error, JSON, Map, Object, RegExp, Set, String} = kit.builtIns;
const maxTextLength = 400; // More than is shown, so that the reader sees that it was cut.
const maxChildren = 1000;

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

const xmlText = (xml) => {
    if (isList(xml) && xml.length() !== 1)
        return xml.length() === 0 ? '(empty XMLList)' : `(${xml.length()}) ${xmlText(xml[0])}…`;
    if (xml.hasSimpleContent())
        return quoted(xml.toString());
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
        return String(JavaDate.forReading(value)).slice(0, maxTextLength);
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
    if (isJava(value) && typeof value.getClass === 'function')
        return String(value.getClass().getName());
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

return {
    textOf: (value) => attempt(() => textOf(value), '(unreadable)'),
    typeOf: (value) => attempt(() => typeOf(value), 'object'),
    hasChildren: (value) => firstEntries(value, 1).length > 0,
    childrenOf: (value) => firstEntries(value, maxChildren),
};
})
