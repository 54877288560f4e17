// SPDX-License-Identifier: GPL-3.0-or-later
// The entry point of the JavaScript part of the script API. Compiled once per pool and run once per
// realm. `native` holds the C++ functions, `base` receives the globals, and `parts` holds the other
// startup files. Returns the helpers that host.cpp calls.
(function(native, base, parts) {
'use strict';

// Capture the built-ins, because a script may replace the globals.
const {
    Array,
    ArrayBuffer,
    BigInt,
    Boolean,
    DataView,
    Date,
    Error,
    Float32Array,
    Float64Array,
    Int8Array,
    Int16Array,
    Int32Array,
    JSON,
    Map,
    Math,
    Number,
    Object,
    Proxy,
    ReferenceError,
    Reflect,
    RegExp,
    Set,
    String,
    Symbol,
    TypeError,
    Uint8Array,
    Uint16Array,
    Uint32Array,
    WeakMap
} = base;
const {XML, XMLList, Namespace, QName} = base;
const builtIns = Object.freeze({
    Array,
    ArrayBuffer,
    BigInt,
    Boolean,
    DataView,
    Date,
    Error,
    Float32Array,
    Float64Array,
    Int8Array,
    Int16Array,
    Int32Array,
    JSON,
    Map,
    Math,
    Number,
    Object,
    Proxy,
    ReferenceError,
    Reflect,
    RegExp,
    Set,
    String,
    Symbol,
    TypeError,
    Uint8Array,
    Uint16Array,
    Uint32Array,
    WeakMap
});

// Other realms may use the memory of a typed array, so it must never move.
for (const name of ['resize', 'transfer', 'transferToFixedLength'])
    delete ArrayBuffer.prototype[name];

// QuickJS 2025-04-26 has memory errors in these three; see docs/security.md.
delete base.FinalizationRegistry;
Object.getPrototypeOf(Int8Array.prototype).lastIndexOf = Array.prototype.lastIndexOf;
const standardBigIntText = base.Function.prototype.call.bind(BigInt.prototype.toString);
BigInt.prototype.toString = function toString(radix = 10) {
    const wholeRadix = +radix | 0;
    if (wholeRadix !== 8 && wholeRadix !== 32)
        return standardBigIntText(this, wholeRadix);

    // The first digit of these would be read from beyond the number.
    const width = wholeRadix === 8 ? 3 : 5;
    const binary = standardBigIntText(this, 2), bits = binary.replace('-', '');
    let digits = '';
    for (let end = bits.length; end > 0; end -= width)
        digits =
            Number('0b' + bits.slice(Math.max(0, end - width), end)).toString(wholeRadix) + digits;
    return binary[0] === '-' ? '-' + digits : digits;
};

// Shared by all runtime files. Each adds its exports for the files loaded after it.
const kit = {
    native,
    base,
    builtIns,
    userPatterns: null,
    // realm_reuse.js replaces this function, and protects what it has collected until then.
    earlyPrototypes: [],
    protectPrototype: (prototype) => kit.earlyPrototypes.push(prototype),
    // See built_in_changes.js, which replaces these.
    hasSplitProperties: false,
    hasMember: (object, key) => key in object,
    // Only a preview has these; see trace/differences.js.
    noteDifference: null, // Takes a code and its arguments, which quote no value of the script.
    jsonObserver: null,
    rememberParsed: null,
    isOnJvm: false // Whether the Java classes that scripts name are those of the JVM.
};
// Marks `value`, if it is a pattern, as the script's for legacyRegExp(). Returns `value`.
kit.userPattern = (value) => {
    if (value instanceof RegExp)
        kit.userPatterns?.set(value, true);
    return value;
};
// In a preview, notes where the JDK would not give the `result` that libxslt has.
kit.noteStylesheet = (stylesheet, result) => {
    if (kit.noteDifference === null)
        return;
    if (/\bdocument\(\s*(''|"")\s*\)/.test(stylesheet))
        kit.noteDifference('oie-xslt/document');

    const method = /:output\s[^>]*\bmethod\s*=\s*.(\w+)/.exec(stylesheet)?.[1];
    const isHtml = method === undefined ? /^\s*<html/i.test(result) : method === 'html';
    if (isHtml && !/\bindent\s*=\s*.no/.test(stylesheet))
        kit.noteDifference('oie-xslt/html');
};
let jvm = null;
kit.jvm = () => jvm ??= native.part('jvm')(kit);
kit.isOfJvm = (value) => jvm?.handleOf(value) !== undefined;
// Returns the built-in equivalent of an object of the JVM, and any other value itself.
kit.builtInCopy = (value) => (jvm === null ? value : jvm.builtInCopy(value));
kit.builtInCopies = (values) => (jvm === null ? values : values.map(kit.builtInCopy));
// Converts the dates, numbers and bytes among `values`. A collection keeps its identity.
kit.builtInValues = (values) => (jvm === null ? values : values.map(jvm.builtInValue));
const standardNames = Object.getOwnPropertyNames(base); // Those of JavaScript and E4X.
parts.javaCalls(kit);
parts.javaValues(kit);
parts.variableMaps(kit);
parts.rhino(kit);
parts.rhinoBuiltIns(kit);
parts.apiClasses(kit);
parts.messageApi(kit);
parts.scriptApi(kit);
parts.realmReuse(kit, standardNames);
parts.builtInChanges(kit);
kit.freezeMethods();
// Runs a file that replaces standard methods.
const runReplacingPart = (name, ...args) => {
    const exports = native.part(name)(kit, ...args);
    kit.freezeMethods();
    return exports;
};
const {
    define,
    isXml,
    javaTag,
    JavaThrowable,
    JavaList,
    JavaArray,
    JavaBytes,
    JavaMap,
    JavaDate,
    javaException,
    listOf,
    RawMessage,
    partsOf,
    destinationSet
} = kit;
const {isJava} = native;

// Shared XML and regular expressions would be changed by one run and seen by the next: each run
// makes its own.
const perRun = (name, make) => Object.defineProperty(base, name, {
    configurable: true,
    get() { return this[name] = make(); },
    set(value) { Object.defineProperty(this, name, {value, writable: true, configurable: true}); },
});
perRun('xml', () => new XML());
perRun('xmllist', () => new XMLList());
perRun('namespace', () => new Namespace());
perRun('qname', () => new QName());
perRun('regex', () => new RegExp(''));

// RegExp.$1 and related properties, installed when the first script uses them. Matches of the
// runtime count only for a pattern that the script has passed to it. The last match is a global, so
// that it ends with its run.
const legacyRegExp = () => {
    if (kit.userPatterns !== null)
        return;
    const exec = RegExp.prototype.exec;
    const last = Symbol('last match');
    kit.userPatterns = new WeakMap();
    RegExp.prototype[Symbol.split] = kit.standardSplit; // Ours would hide who has called it.
    RegExp.prototype.exec = function(input) {
        const match = exec.call(this, input);
        if (match && (kit.userPatterns.has(this) || native.isCalledByUser()))
            Reflect.set(globalThis, last, match);
        return match;
    };
    kit.freezeMethods();
    const property = (names, read) => {
        for (const name of names)
            Object.defineProperty(RegExp, name, {
                __proto__: null,
                configurable: true,
                get: () => (globalThis[last] ? read(globalThis[last]) : '')
            });
    };
    for (let i = 1; i <= 9; ++i)
        property(['$' + i], (match) => match[i] || '');
    property(['lastMatch', '$&'], (match) => match[0]);
    property(['lastParen', '$+'],
             (match) => (match.length > 1 ? match[match.length - 1] || '' : ''));
    property(['leftContext', '$`'], (match) => match.input.slice(0, match.index));
    property(['rightContext', "$'"], (match) => match.input.slice(match.index + match[0].length));
    property(['input', '$_'], (match) => match.input);
};

kit.defineLazily = (object, name, make) => Object.defineProperty(object, name, {
    configurable: true,
    get: make,
    set(value) { Object.defineProperty(this, name, {value, writable: true, configurable: true}); },
});
// Defines a global that is created on first use. Each file runs at most once per realm.
const lazily = (name, make) =>
    kit.defineLazily(base, name, () => define(base, {[name]: make()})[name]);
const onDemand = (part) => {
    let made = null;
    return () => made || (made = part(kit));
};
const attachments = onDemand(parts.attachments);
const dicom = onDemand((all) => parts.dicom({...all, attachments: attachments()}));
const java = onDemand((all) => native.part('javaClasses')(all));
kit.java = java;
kit.sharing = onDemand(() => runReplacingPart('sharing'));
kit.javaStream = (items, isNumeric) =>
    (kit.isOnJvm ? jvm.findClass('java.util.Arrays').asList(items).stream()
                 : java().part('javaStream').stream(items, isNumeric));
// importPackage() and importClass() define globals that last until the end of the run.
const {globalThis} = base;
const imports =
    onDemand(() => ({
                 importPackage: (...packages) => java().importInto(globalThis, packages),
                 importClass: (...types) => java().importInto(globalThis, types),
                 JavaImporter: java().JavaImporter,
                 JavaAdapter: java().JavaAdapter,
             }));
const utilities = onDemand(parts.utilities);
const xmlJson = onDemand(parts.xmlJson);
const services = onDemand(parts.services);
kit.rowSet = onDemand(parts.rowSet);
kit.jdbc = onDemand((all) => native.part('jdbc')(all));
kit.channelUtil = onDemand(parts.channelUtil);
const mail = onDemand(parts.mail);
lazily('Packages', () => java().Packages);
for (const name of ['java', 'javax', 'com', 'org', 'net', 'edu'])
    lazily(name, () => java().Packages[name]);
const lazyNames = [
    [
        attachments,
        [
            'Attachment', 'AttachmentUtil', 'getAttachments', 'getAttachmentIds', 'getAttachment',
            'addAttachment', 'updateAttachment'
        ]
    ],
    [java, ['Lists', 'Maps']],
    [imports, ['importPackage', 'importClass', 'JavaImporter', 'JavaAdapter']],
    [
        utilities,
        [
            'EncryptionUtil', 'EncryptedData', 'FileUtil', 'HashUtil', 'HTTPUtil', 'NCPDPUtil',
            'MessageHeaders', 'MessageParameters', 'AuthenticationResult', 'AuthStatus',
            'contextFactory'
        ]
    ],
    [xmlJson, ['XmlUtil', 'JsonUtil']],
    [mail, ['AttachmentEntry', 'SMTPConnection', 'SMTPConnectionFactory']],
    [onDemand(parts.lookup), ['LookupHelper']],
    [dicom, ['DICOMUtil']],
    [kit.channelUtil, ['ChannelUtil', 'DeployedState', 'Future']],
    [kit.rowSet, ['MirthCachedRowSet']],
    [
        services,
        ['SerializerFactory', 'ACKGenerator', 'DatabaseConnection', 'replacer', 'publisher']
    ],
];
for (const [part, names] of lazyNames) {
    for (const name of names) {
        if (kit.api.has(name))
            kit.api.provide(name, () => part()[name]);
        else
            lazily(name, () => part()[name]);
    }
}
for (const [name] of kit.api.qualifiedNames())
    lazily(name, () => kit.api.classNamed(name));
// As in OIE, an instance hides this class.
lazily('DatabaseConnectionFactory', () => services().DatabaseConnectionFactory);

const kindOf = (value) => {
    if (value.isJavaMap === true)
        return 'JavaMap';
    if (typeof value[kit.multiMapKind] === 'string')
        return value[kit.multiMapKind];
    if (value instanceof JavaList)
        return 'JavaList';
    if (value instanceof JavaBytes)
        return 'JavaBytes';
    if (value instanceof JavaArray)
        return 'JavaArray';
    if (value.isJavaSet === true)
        return 'JavaSet';
    if (value instanceof Date)
        return 'Date';
    if (value instanceof RegExp)
        return 'RegExp';
    if (value instanceof String || value instanceof Number || value instanceof Boolean)
        return 'Text';
    if (JavaDate.is(value) && value[javaTag].startsWith('java.sql.'))
        return 'SqlDate';
    if (JavaDate.is(value) && value[javaTag] === 'java.util.Date')
        return 'JavaDate';
    if (value[javaTag] === 'java.math.BigDecimal' || value[javaTag] === 'java.math.BigInteger')
        return 'Decimal';
    if (isXml(value) || value[javaTag] !== undefined)
        return 'Text';
    if (value instanceof Error || value instanceof JavaThrowable || value instanceof Map
        || value instanceof Set || typeof value.append === 'function')
        return 'Text';
    return '';
};

// Serializes `msg` or `tmp` after a transformer.
const outgoing = (value) => {
    if (typeof value === 'object' && value !== null && !isJava(value) && kindOf(value) === ''
        && !(value instanceof native.Response))
        return JSON.stringify(value, kit.jsonObserver);
    return String(value);
};

const readerItems = (result) => {
    if (Array.isArray(result) && result.length > 0 && kindOf(result) === '') {
        kit.warnOnce(
            'Each item of the JavaScript array becomes a message. OIE makes one message ' +
            'of the whole array. Return a java.util.ArrayList for the same result in both.');
    }
    return [kit.builtInCopy(result)].flat();
};

return {
    inheritedByData: kit.inheritedByData,
    destinationSet,
    legacyRegExp,
    sharing: kit.sharing,
    jvm: kit.jvm,
    probes: (trace) => runReplacingPart('probes', trace),
    refuse: kit.calls.refuse,
    stack: () => new Error().stack,
    kindOf,
    unwrap: (value) => value.valueOf(),
    // Takes milliseconds, or the literal of a SqlDateValue.
    javaDate: (time) =>
        (typeof time === 'string' ? kit.rowSet().dateForScript(time) : new JavaDate(time)),
    javaMap: (flat) => new JavaMap(flat),
    javaList: (items) => listOf(items),
    javaBytes: (buffer) => new JavaBytes(buffer),
    javaException,
    messageContent: (...args) => new kit.MessageContent(...args),
    calendar: (time) => {
        const calendar = java().use('java.util.Calendar').at_(time);
        return kit.isOnJvm ? jvm.realValue(calendar) : calendar;
    },
    flatRows: (result) => kit.rowSet().flatRows(result),
    resultMap: (flat) => new (kit.rowSet().ResultMap)(flat),
    // A rule passes if its result == true. An XML result never passes.
    passes: (result) => !isXml(result) && result == true,
    verdict: (result) => utilities().verdictOf(result),
    outgoing,
    // A JavaScript Reader returns one message or a list. Empty strings are skipped.
    rawMessages: (result) =>
        readerItems(result)
            .map(kit.builtInCopy)
            .filter((item) => item !== null && item !== undefined)
            .map((item) => (item instanceof RawMessage || item instanceof JavaBytes ? item
                                : isXml(item) ? String(item) || item.toXMLString()
                                              : outgoing(item)))
            .filter((item) => item !== '')
            .map((item) => partsOf(item instanceof RawMessage ? item : new RawMessage(item))),
};
})
