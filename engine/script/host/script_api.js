// SPDX-License-Identifier: GPL-3.0-or-later
// The globals that most scripts use: logger, router, destinationSet, validate and others. Run once
// per realm by runtime.js.
(function(kit) {
'use strict';

const {native, base, define, isXml, JavaBytes, JavaDate} = kit;
const {provide, checkMethods, addProperties, textArgument, unsupported} = kit.api;
const {javaString, isJava, kindOfJava} = native;
const {Array, Boolean, Date, Number, Object, String, Symbol, TypeError} = kit.builtIns;
const {XML} = base;

const logLine = (level) => (message, error) => {
    native.log(level,
               String(message)
                   + (error === undefined ? ''
                                          : '\n' + String(error)
                              + (error && error.stack ? '\n' + error.stack : '')));
};
const logger = Object.freeze({
    trace: logLine(0),
    debug: logLine(0),
    info: logLine(1),
    warn: logLine(2),
    error: logLine(3),
    fatal: logLine(3),
    isTraceEnabled: () => false,
    isDebugEnabled: () => false,
    isInfoEnabled: () => true,
    isWarnEnabled: () => true,
    isErrorEnabled: () => true,
    getName: () => javaString(native.loggerName()),
    getClass: () => kit.javaClassOf('org.apache.log4j.Logger'),
});

const replaceIn = (value, replacements) => {
    let result = String(value);
    for (const [pattern, replacement] of replacements || [])
        result = native.regexReplace(result, String(pattern), String(replacement), true);
    return javaString(result);
};
// As in OIE, an empty Java string does not count, because its `length` is a method.
const isEmptyValue = (value) =>
    value === undefined || value === null || (!isJava(value) && String(value) === '');
// Applies the default value and string replacements of a Mapper or Message Builder step.
function validate(value, fallback, replacements) {
    let result = value;
    if (isEmptyValue(result))
        result = fallback === undefined || fallback === null ? '' : fallback;
    if (typeof result === 'string' || isXml(result) || kindOfJava(result) === 'String')
        return replaceIn(isXml(result) ? result.toString() : result, replacements);
    return result;
}

const newSegment = (name) => new XML('<' + name + '></' + name + '>');
function createSegment(name, message, index) {
    if (message === undefined)
        return newSegment(name);
    const at = index === undefined ? 0 : index;
    message[name][at] = newSegment(name);
    return message[name][at];
}
const isPartName = (name) => /^[A-Z][A-Z0-9]{1,2}(\.\d+)+$/.test(name);
function createSegmentAfter(name, segment) {
    let before = segment[0];
    // A field or component stands for its segment. OIE returns an unrelated segment instead.
    while (!isPartName(name) && isPartName(before.localName()) && before.parent().parent()) {
        kit.noteDifference?.('oie-argument-type/segment');
        before = before.parent();
    }
    const parent = before.parent();
    const created = newSegment(name);
    parent.insertChildAfter(before, created);
    return parent.child(before.childIndex() + 1);
}
// In OIE, createSegment() does not see the script's default XML namespace.
const inNoNamespace = (helper) => (...args) => {
    __e4x.pushNamespace();
    try {
        __e4x.setDefaultNamespace('');
        return helper(...args);
    } finally {
        __e4x.popNamespace();
    }
};
function getArrayOrXmlLength(value) {
    if (value === null || value === undefined)
        return 0;
    if (isXml(value) || kindOfJava(value) === 'String')
        return value.length();
    if (typeof value.size === 'function')
        return Number(value.size());
    return typeof value.length === 'number' ? value.length : 0;
}

// Helpers for the code that step_generator.cpp generates.
const markup = (value) => (isXml(value) ? value.toXMLString() : String(value));
// Runs an XSLT step with the JDK's processor, as OIE does. `factory` is a TransformerFactory, the
// name of such a class, or undefined.
function transformOnJvm(source, stylesheet, factory) {
    const {java, javax, org} = base.Packages;
    const {TransformerFactory, sax, stream} = javax.xml.transform;
    if (typeof factory === 'string') {
        const Custom = kit.jvm().findClass(factory);
        factory = Custom ? TransformerFactory.newInstance(factory, kit.jvm().classLoader()) : null;
    }
    factory ??= TransformerFactory.newInstance();
    // Since Java 24, the JDK's processor calls Java only on request.
    if (String(factory.getClass().getName()).startsWith('com.sun.org.apache.xalan.'))
        factory.setFeature('jdk.xml.enableExtensionFunctions', true);
    // The source is message data, which must not make the parser read files or URLs.
    const parsers = javax.xml.parsers.SAXParserFactory.newInstance();
    parsers.setNamespaceAware(true);
    parsers.setFeature('http://xml.org/sax/features/external-general-entities', false);
    parsers.setFeature('http://xml.org/sax/features/external-parameter-entities', false);
    parsers.setFeature('http://apache.org/xml/features/nonvalidating/load-external-dtd', false);
    const input = new sax.SAXSource(parsers.newSAXParser().getXMLReader(),
                                    new org.xml.sax.InputSource(new java.io.StringReader(source)));
    const output = new java.io.StringWriter();
    factory.newTransformer(new stream.StreamSource(new java.io.StringReader(stylesheet)))
        .transform(input, new stream.StreamResult(output));
    return output.toString();
}
// Logs `text` once for each place in a deployed script.
kit.warnOnce = (text) => {
    if (native.isFirstReport(text + base.globalThis.connector + new kit.builtIns.Error().stack))
        logger.warn(text);
};
let loadedTableChecks = null;
const tableChecks = () => loadedTableChecks ??= native.part('tableChecks')(kit);
const __steps = Object.freeze({
    // Returns the `length` that a Rule Builder compares with 0. As in OIE, that of a Java string is
    // a method, and that of XML is a list of children.
    checkedLength(length) {
        if (typeof length === 'number')
            return length;
        // In the field `'' + text`, the length is that of `text`, and then becomes text itself.
        if (typeof length !== 'string' || !/^\d+$/.test(length)) {
            kit.warnOnce(
                'Exists and Not Exist cannot test this value, because it is not JavaScript text. ' +
                'Write String(…) around the field of the rule.');
        }
        return length;
    },
    next: native.nextStep,
    // For the functions of a mapping table, which are saved with the channel.
    report: (code, row, text, value) => tableChecks().report(code, row, text, value),
    watchRows: (mapping, root, sourceMap) => tableChecks().watchRows(mapping, root, sourceMap),
    // For those of versions up to 1.6.
    warn: (text, code, value) => tableChecks().warn(text, value),
    watchTable: (mapping, root, sourceMap) => tableChecks().watch(mapping, root, sourceMap),
    // Creates the missing parents on the path `keys`: elements in XML, otherwise arrays and
    // objects.
    makeParents(root, keys) {
        let here = root;
        for (let i = 0; i + 1 < keys.length; ++i) {
            const key = keys[i], next = keys[i + 1];
            if (!isXml(here)) {
                if (here[key] === undefined || here[key] === null)
                    here[key] = typeof next === 'number' ? [] : {};
                here = here[key];
            } else if (typeof next !== 'number') {
                if (here[key].length() === 0)
                    createSegment(key, here);
                here = here[key];
            } else {
                if (i + 2 === keys.length)
                    return; // The assignment creates the last one.
                if (here[key][next] === undefined)
                    createSegment(key, here, next);
                here = here[key][next];
                ++i;
            }
        }
    },
    // The value of a Mapper whose mapping has thrown `error`.
    noValue(error) {
        if (typeof error?.missingClass_ === 'string')
            native.warn('mapper-lacks-class', error.missingClass_);
        return '';
    },
    xslt(source, stylesheet, factory) {
        const sheet = markup(stylesheet);
        if (native.usesJvm())
            return transformOnJvm(markup(source), sheet, factory);

        const result = native.xslt(markup(source), sheet);
        kit.noteStylesheet(sheet, result);
        return javaString(result);
    },
    passes(rule) {
        const result = rule();
        return !isXml(result) && result == true;
    },
});

const responseOf = (status) => (message) => new native.Response(status, message);
const unknownId = -1;
const disabledId = -2;
const asId = (value) =>
    (kit.calls.isNumber(value) ? Math.trunc(Number(value)) : native.destinationId(String(value)));
const isObject = (value) => typeof value === 'object' && value !== null && !isJava(value)
    && !(value instanceof String) && !(value instanceof Number);
const isList = (value) => isObject(value) && typeof value[Symbol.iterator] === 'function';
// Takes a metadata ID or a name, or a list of them.
const asIds = (values) => {
    const isCollection =
        isList(values) && (Array.isArray(values) || typeof values.iterator === 'function');
    if (values === null || (isObject(values) && !isCollection))
        kit.noteDifference?.('oie-argument-type/destinations');
    return isList(values) ? Array.from(values, asId) : [asId(values)];
};
const keepDestinations = (keep) => {
    const now = native.destinationSet();
    const kept = now.filter(keep);
    if (kept.length !== now.length)
        native.setDestinationSet(kept);
    return kept.length !== now.length;
};
const destinationSet = Object.freeze(checkMethods('DestinationSet', {
    remove(values) {
        const ids = asIds(values);
        return keepDestinations((id) => !ids.includes(id));
    },
    removeAllExcept(values) {
        const ids = asIds(values);
        const hasNames = isList(values) || !kit.calls.isNumber(values);
        // The name may come from the message, so it is not quoted.
        if (hasNames && ids.includes(unknownId))
            native.warn('unknown-destination-name');
        if (hasNames && ids.includes(disabledId))
            native.warn('disabled-destination');
        if (hasNames && !isList(values) && ids[0] < 0)
            kit.noteDifference?.('oie-argument-type/unknown-destination');
        return keepDestinations((id) => ids.includes(id));
    },
    removeAll() { return keepDestinations(() => false); },
}));

// A message for a channel, as JavaScript Readers return it and the router takes it.
let partsOf; // content, destinations, source map
class RawMessage {
    #content;
    #destinations;
    #sourceMap;
    constructor(content, destinationMetaDataIds, sourceMap) {
        this.#content = content instanceof JavaBytes    ? content
            : content === null || content === undefined ? ''
                                                        : String(content);
        this.setDestinationMetaDataIds(destinationMetaDataIds);
        this.setSourceMap(sourceMap);
    }
    isBinary() { return native.javaBoolean(this.#content instanceof JavaBytes); }
    getRawData() { return kit.text(this.#content instanceof JavaBytes ? '' : this.#content); }
    getRawBytes() { return this.#content instanceof JavaBytes ? this.#content : null; }
    clearMessage() { this.#content = null; }
    getDestinationMetaDataIds() { return this.#destinations; }
    setDestinationMetaDataIds(ids) {
        const asInteger = (id) => {
            if (!kit.calls.isNumber(id))
                throw kit.javaException('java.lang.ClassCastException',
                                        'A metadata ID must be a number');
            return native.javaInteger(Math.trunc(Number(id)));
        };
        this.#destinations = ids === undefined || ids === null
            ? null
            : kit.java().use('java.util.LinkedHashSet')(kit.listOf(Array.from(ids, asInteger)));
    }
    getSourceMap() { return this.#sourceMap ??= kit.java().use('java.util.HashMap')(); }
    setSourceMap(map) { this.#sourceMap = map; }
    // The names that OIE used before version 3.0.2.
    getChannelMap() { return this.getSourceMap(); }
    setChannelMap(map) { this.setSourceMap(map); }
    static {
        partsOf = (message) => [message.#content ?? '',
                                message.#destinations === null
                                    ? null
                                    : Array.from(message.#destinations, Number),
                                message.#sourceMap ?? {}];
    }
}
Object.freeze(addProperties(checkMethods('RawMessage', RawMessage.prototype)));

const route = (byId) => (channel, content, sourceMap) => {
    if (sourceMap !== undefined)
        kit.noteDifference?.('oie-argument-type/source-map');
    if ((channel === null && !byId) || content === null || content === undefined)
        kit.noteDifference?.('oie-argument-type/router');
    const message =
        content instanceof RawMessage ? content : new RawMessage(content, null, sourceMap);
    return native.route(byId, String(channel), partsOf(message));
};
const router = Object.freeze(
    checkMethods('VMRouter', {routeMessage: route(false), routeMessageByChannelId: route(true)}));
const alerts = Object.freeze(
    checkMethods('AlertSender', {sendAlert: (message) => native.alert(String(message))}));

// A class with one instance, which acts on the running script's channel.
const provideInstance = (name, instance) => provide(
    name, () => ({
              construct(...args) {
                  const id = args.length > 0 ? String(args[0]?.getChannelId?.() ?? args[0]) : null;
                  return id === null || id === native.runIds()[1]
                      ? instance
                      : unsupported('new ' + name, args, 'the argument refers to another channel');
              },
              isInstance: (value) => value === instance,
          }));
provideInstance('VMRouter', router);
provideInstance('AlertSender', alerts);
provideInstance('DestinationSet', destinationSet);

const {Status} = native;
provide('RawMessage', () => RawMessage);
provide('ResponseFactory', () => ({
                               getSentResponse: responseOf(Status.SENT),
                               getErrorResponse: responseOf(Status.ERROR),
                               getFilteredResponse: responseOf(Status.FILTERED),
                               getQueuedResponse: responseOf(Status.QUEUED),
                           }));
provide('UUIDGenerator', () => ({getUUID: () => javaString(native.uuid())}));
// Every second part of a date pattern is quoted text.
const showsMilliseconds = (pattern) => pattern.includes('S')
    && pattern.split("'").some((part, i) => i % 2 === 0 && part.includes('S'));
const DateUtil = {
    getCurrentDate(pattern) {
        const text = textArgument(pattern);
        const time = showsMilliseconds(String(text)) ? native.uniqueTime() : Date.now();
        return javaString(native.formatDate(text, time));
    },
    formatDate(pattern, date) {
        if (typeof date?.getTime?.() !== 'number')
            throw new TypeError('DateUtil.formatDate takes a pattern and a Date');
        return javaString(native.formatDate(textArgument(pattern), date.getTime()));
    },
    getDate: (pattern, text) =>
        new JavaDate(native.parseDate(textArgument(pattern), textArgument(text))),
    convertDate(from, to, text) {
        const time = native.parseDate(textArgument(from), textArgument(text));
        return javaString(native.formatDate(textArgument(to), time));
    },
};
provide('DateUtil', () => DateUtil);

const api = {
    logger,
    validate,
    createSegment: inNoNamespace(createSegment),
    createSegmentAfter,
    getArrayOrXmlLength,
    router,
    alerts,
    __steps,
    newStringOrUndefined: (value) =>
        (value === null || value === undefined ? value : new String(value)),
    newBooleanOrUndefined: (value) =>
        (value === null || value === undefined ? value : new Boolean(value)),
    newNumberOrUndefined: (value) =>
        (value === null || value === undefined ? value : new Number(value)),
};
Object.values(api).forEach(Object.freeze);
define(base, api);

Object.assign(kit, {destinationSet, RawMessage, partsOf, logger});
})
