// SPDX-License-Identifier: GPL-3.0-or-later
// commons-lang3. See classes.js.
(function(kit) {
'use strict';

const {native, java, define, javaText, JavaThrowable} = kit;
const {Array, Math, Number, Object, RegExp, String} = kit.builtIns;
const {fail, int, unsupported} = java;
const {
    whitespace,
    isWhitespace,
    stripStart,
    stripEnd,
    upperChar,
    lowerChar,
    foldCase,
    inLocale,
    compareTexts
} = kit.texts;
const stringUtils = 'org.apache.commons.lang3.StringUtils';

const absent = (value) => value === null || value === undefined;
const text = (value) => (absent(value) ? null : String(value));
const sequence = (value) =>
    (java.implementsInterface(value, 'java.lang.CharSequence') ? value : text(value));
// Wraps a string function so that it returns null for null.
const onText = (f) => (value, ...rest) => (absent(value) ? null : f(String(value), ...rest));
const isEmpty = (value) => absent(value) || String(value) === '';
const isBlank = (value) => absent(value) || stripStart(String(value)) === '';
const spaces = new RegExp('[' + whitespace + ']+', 'g');
const trimmed = (value) => value.replace(/^[\0-\x20]+|[\0-\x20]+$/g, '');
const pad = (value, size, fill) => (isEmpty(fill) ? ' ' : String(fill))
                                       .repeat(Math.max(0, size - value.length))
                                       .slice(0, Math.max(0, size - value.length));
const itemText = (item) => (absent(item)                   ? ''
                                : typeof item === 'number' ? String(item)
                                                           : javaText(item));
const joined = (items, separator, from = 0, to) => {
    const all = items instanceof kit.JavaChars
        ? Array.from(items, (code) => String.fromCharCode(code))
        : Array.from(items);
    if (from < 0 || from > all.length || to > all.length)
        unsupported(stringUtils + '.join', [items, separator, from, to]);
    return all.slice(from, to < 0 ? 0 : to).map(itemText).join(separator ?? '');
};
const separated = (value, separators, keepEmpty) => {
    const set = new RegExp(
        '[' + (absent(separators) ? whitespace : separators.replace(/[\\\]^-]/g, '\\$&')) + ']');
    return java.array(
        value === '' ? []
                     : value.split(set).filter((part) => keepEmpty || part !== '').map(java.text));
};
const changeFirst = (change) => onText((value) => value.replace(/^./su, change));
const changeCase = (name, method) =>
    onText((value, locale) => inLocale(stringUtils + '.' + name, value, locale)[method]());
// Wraps a test of two strings so that null matches only null.
const onBoth = (test) => (a, b) => (absent(a) || absent(b) ? absent(a) && absent(b) : test(a, b));
const abbreviated = (value, marker, width) => {
    if (value === '' || isEmpty(marker))
        return marker === '' && width > 0 ? value.slice(0, width) : value;
    if (width <= marker.length)
        fail('java.lang.IllegalArgumentException',
             'Minimum abbreviation width is ' + (marker.length + 1));
    return value.length <= width ? value : value.slice(0, width - marker.length) + marker;
};
const findAll = (value, part) =>
    (isEmpty(value) || isEmpty(part) ? 0 : String(value).split(String(part)).length - 1);

class StringUtils {
    static signatures = {
        'isEmpty isBlank isNotEmpty isNotBlank isNumeric isNumericSpace isAlpha isAlphanumeric':
            'CharSequence?',
        'isAllUpperCase isAllLowerCase isWhitespace length': 'CharSequence?',
        'isAnyBlank isAnyEmpty isNoneBlank isAllBlank': 'CharSequence?...',
        'trim trimToEmpty trimToNull deleteWhitespace capitalize uncapitalize swapCase reverse':
            'String?',
        'chop normalizeSpace stripAccents getDigits': 'String?',
        'defaultString strip chomp': 'String? | String? String?',
        'defaultIfEmpty defaultIfBlank': 'any any',
        'containsIgnoreCase startsWith endsWith startsWithIgnoreCase equals equalsIgnoreCase':
            'CharSequence? CharSequence?',
        'stripStart stripEnd substringBeforeLast removeEnd difference compare splitByWholeSeparator':
            'String? String?',
        'substringBefore substringAfter substringAfterLast remove removeStart wrap':
            'String? String? | String? char',
        'split splitPreserveAllTokens': 'String? | String? String? | String? char',
        'leftPad rightPad center': 'String? int | String? int String? | String? int char',
        'left right rotate': 'String? int',
        mid: 'String? int int',
        substring: 'String? int | String? int int',
        substringBetween: 'String? String? | String? String? String?',
        'contains countMatches': 'CharSequence? CharSequence? | CharSequence? char',
        containsAny: 'CharSequence? char[] | CharSequence? Object[] | CharSequence? CharSequence? ',
        'indexOf lastIndexOf':
            'CharSequence? CharSequence? | CharSequence? char | CharSequence? CharSequence? int | CharSequence? char int',
        ordinalIndexOf: 'CharSequence? CharSequence? int',
        'equalsAny equalsAnyIgnoreCase startsWithAny endsWithAny containsAnyIgnoreCase':
            'CharSequence? CharSequence?...',
        'isAllEmpty isNoneEmpty': 'CharSequence?...',
        'firstNonBlank firstNonEmpty': 'any...',
        'isAlphaSpace isAlphanumericSpace isAsciiPrintable containsWhitespace': 'CharSequence?',
        'endsWithIgnoreCase indexOfIgnoreCase appendIfMissing prependIfMissing':
            'CharSequence? CharSequence?',
        'stripToEmpty stripToNull': 'String?',
        'removeStartIgnoreCase removeEndIgnoreCase compareIgnoreCase': 'String? String?',
        truncate: 'String? int',
        replace: 'String? String? String? | String? String? String? int',
        replaceOnce: 'String? String? String?',
        replaceChars: 'String? String? String? | String? char char',
        replaceEach: 'String? Object[]? Object[]?',
        'upperCase lowerCase': 'String? | String? object',
        repeat: 'String? int | char int | String? String? int',
        abbreviate: 'String? int | String? String? int | String? int int',
        joinWith: 'String? any...',
    };
    static construct = null;
    static EMPTY = '';
    static SPACE = ' ';
    static LF = '\n';
    static CR = '\r';
}
define(StringUtils, {
    isEmpty,
    isBlank,
    isNotEmpty: (value) => !isEmpty(value),
    isNotBlank: (value) => !isBlank(value),
    isAnyBlank: (...values) => values.some(isBlank),
    isAnyEmpty: (...values) => values.some(isEmpty),
    isNoneBlank: (...values) => !values.some(isBlank),
    isAllBlank: (...values) => values.every(isBlank),
    isNumeric: (value) => !isEmpty(value) && /^\p{Nd}+$/u.test(String(value)),
    isNumericSpace: (value) => !absent(value) && /^[\p{Nd} ]*$/u.test(String(value)),
    isAlpha: (value) => !isEmpty(value) && /^\p{L}+$/u.test(String(value)),
    isAlphanumeric: (value) => !isEmpty(value) && /^[\p{L}\p{Nd}]+$/u.test(String(value)),
    isAllUpperCase: (value) => !isEmpty(value) && /^\p{Lu}+$/u.test(String(value)),
    isAllLowerCase: (value) => !isEmpty(value) && /^\p{Ll}+$/u.test(String(value)),
    isWhitespace: (value) => !absent(value) && isBlank(value),
    defaultString: (value, fallback) =>
        (absent(value) ? (fallback === undefined ? '' : text(fallback)) : String(value)),
    defaultIfEmpty: (value, fallback) => sequence(isEmpty(value) ? fallback : value),
    defaultIfBlank: (value, fallback) => sequence(isBlank(value) ? fallback : value),
    trim: onText(trimmed),
    trimToEmpty: (value) => trimmed(value ?? ''),
    trimToNull: (value) => (absent(value) ? null : trimmed(value) || null),
    strip: onText((value, set) => stripped(value, set, true, true)),
    stripStart: onText((value, set) => stripped(value, set, true, false)),
    stripEnd: onText((value, set) => stripped(value, set, false, true)),
    leftPad: onText((value, size, fill) => pad(value, int(size), fill) + value),
    rightPad: onText((value, size, fill) => value + pad(value, int(size), fill)),
    center: onText((value, size, fill) => {
        const left = value.length + Math.floor(Math.max(0, int(size) - value.length) / 2);
        const padded = pad(value, left, fill) + value;
        return padded + pad(padded, int(size), fill);
    }),
    left: onText((value, length) => value.slice(0, Math.max(0, int(length)))),
    right: onText((value, length) => (int(length) <= 0 ? '' : value.slice(-int(length)))),
    mid: onText((value, from, length) => value.slice(
                    Math.max(0, int(from)), Math.max(0, int(from)) + Math.max(0, int(length)))),
    substring: onText((value, from, to) => {
        const at = (i) => Math.max(0, i < 0 ? value.length + i : i);
        return value.slice(at(int(from)), to === undefined ? undefined : at(int(to)));
    }),
    substringBefore: onText((value, part) => (isEmpty(part) ? (absent(part) ? value : '')
                                                  : value.includes(String(part))
                                                  ? value.slice(0, value.indexOf(String(part)))
                                                  : value)),
    substringAfter: onText(
        (value, part) => (absent(part) || !value.includes(String(part))
                              ? ''
                              : value.slice(value.indexOf(String(part)) + String(part).length))),
    substringBeforeLast:
        onText((value, part) => (isEmpty(part) || !value.includes(String(part))
                                     ? value
                                     : value.slice(0, value.lastIndexOf(String(part))))),
    substringAfterLast: onText((value, part) => (isEmpty(part) || !value.includes(String(part))
                                                     ? ''
                                                     : value.slice(value.lastIndexOf(String(part))
                                                                   + String(part).length))),
    substringBetween: onText((value, open, close) => {
        if (open === null || close === null)
            return null;
        const start = value.indexOf(String(open)),
              end = value.indexOf(String(close === undefined ? open : close),
                                  start + String(open).length);
        return start < 0 || end < 0 ? null : value.slice(start + String(open).length, end);
    }),
    contains: (value, part) => !absent(value) && !absent(part) && value.includes(part),
    containsIgnoreCase: (value, part) =>
        !absent(value) && !absent(part) && foldCase(value).includes(foldCase(part)),
    containsAny(value, ...parts) {
        const one = parts.length === 1 ? parts[0] : parts;
        const wanted = one instanceof kit.JavaChars ? String.fromCharCode(...one) : one ?? [];
        return !isEmpty(value)
            && Array.from(wanted).some((part) => !absent(part) && value.includes(String(part)));
    },
    startsWith: onBoth((value, part) => value.startsWith(part)),
    endsWith: onBoth((value, part) => value.endsWith(part)),
    startsWithIgnoreCase: onBoth((value, part) => foldCase(value).startsWith(foldCase(part))),
    indexOf: (value, part, from) =>
        (absent(value) || absent(part) ? -1 : value.indexOf(part, from)),
    lastIndexOf: (value, part, from) =>
        (absent(value) || absent(part) || from < 0 ? -1 : value.lastIndexOf(part, from)),
    ordinalIndexOf: (value, part, which) => {
        if (absent(value) || absent(part) || which <= 0)
            return -1;
        if (part === '')
            return 0;
        let at = -1;
        for (let i = 0; i < int(which); ++i) {
            at = String(value).indexOf(String(part), at + 1);
            if (at < 0)
                return -1;
        }
        return at;
    },
    countMatches: findAll,
    equals: onBoth((a, b) => a === b),
    equalsIgnoreCase: onBoth((a, b) => foldCase(a) === foldCase(b)),
    equalsAny: (value, ...others) =>
        others.some((other) => (absent(value) ? absent(other)
                                              : !absent(other) && String(value) === String(other))),
    equalsAnyIgnoreCase: (value, ...others) =>
        others.some((other) => StringUtils.equalsIgnoreCase(value, other)),
    startsWithAny: (value, ...parts) =>
        !isEmpty(value) && parts.some((part) => StringUtils.startsWith(value, part)),
    endsWithAny: (value, ...parts) =>
        !isEmpty(value) && parts.some((part) => StringUtils.endsWith(value, part)),
    containsAnyIgnoreCase: (value, ...parts) =>
        !isEmpty(value) && parts.some((part) => StringUtils.containsIgnoreCase(value, part)),
    endsWithIgnoreCase: onBoth((value, part) => foldCase(value).endsWith(foldCase(part))),
    indexOfIgnoreCase: (value, part) =>
        (absent(value) || absent(part) ? -1 : foldCase(value).indexOf(foldCase(part))),
    compareIgnoreCase: (a, b) => StringUtils.compare(a && foldCase(a), b && foldCase(b)),
    removeStartIgnoreCase: onText(
        (value, part) =>
            (StringUtils.startsWithIgnoreCase(value, part) ? value.slice(part.length) : value)),
    removeEndIgnoreCase: onText((value, part) => (StringUtils.endsWithIgnoreCase(value, part)
                                                      ? value.slice(0, value.length - part.length)
                                                      : value)),
    appendIfMissing:
        onText((value, part) => (absent(part) || value.endsWith(part) ? value : value + part)),
    prependIfMissing:
        onText((value, part) => (absent(part) || value.startsWith(part) ? value : part + value)),
    isAllEmpty: (...values) => values.every(isEmpty),
    isNoneEmpty: (...values) => !values.some(isEmpty),
    firstNonBlank: (...values) => sequence(values.find((value) => !isBlank(value))),
    firstNonEmpty: (...values) => sequence(values.find((value) => !isEmpty(value))),
    isAlphaSpace: (value) => !absent(value) && /^[\p{L} ]*$/u.test(value),
    isAlphanumericSpace: (value) => !absent(value) && /^[\p{L}\p{Nd} ]*$/u.test(value),
    isAsciiPrintable: (value) => !absent(value) && /^[ -~]*$/.test(value),
    containsWhitespace: (value) => !absent(value) && Array.from(value).some(isWhitespace),
    stripToEmpty: (value) => stripEnd(stripStart(value ?? '')),
    stripToNull: (value) => StringUtils.stripToEmpty(value) || null,
    truncate: (value, width) =>
        (width < 0 ? fail('java.lang.IllegalArgumentException', 'maxWith cannot be negative')
                   : value?.slice(0, width) ?? null),
    compare: (a, b) => (absent(a) || absent(b) ? absent(b) - absent(a) : compareTexts(a, b)),
    replace: onText((value, part, by, most = -1) =>
                        (isEmpty(part) || absent(by)
                             ? value
                             : value.replaceAll(part, () => (most === 0 ? part : (--most, by))))),
    replaceOnce: (value, part, by) => StringUtils.replace(value, part, by, 1),
    replaceChars: onText((value, from, to) => value.replace(/./gs,
                                                            (c) => {
                                                                const at = (from ?? '').indexOf(c);
                                                                return at < 0
                                                                    ? c
                                                                    : (to ?? '').charAt(at);
                                                            })),
    // Replaces in one pass, so that a replacement is not searched again.
    replaceEach: onText((value, from, to) => {
        if (value === '' || !from?.length || !to?.length)
            return value;
        if (from.length !== to.length)
            fail('java.lang.IllegalArgumentException',
                 "Search and Replace array lengths don't match: " + from.length + ' vs '
                     + to.length);
        const pairs = Array.from(from, (part, i) => [text(part), text(to[i])])
                          .filter(([part, by]) => part && by !== null);
        const pattern =
            pairs.map(([part]) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|');
        return pattern === '' ? value
                              : value.replace(new RegExp(pattern, 'g'),
                                              (found) => pairs.find(([part]) => part === found)[1]);
    }),
    remove: onText((value, part) => (isEmpty(part) ? value : value.split(String(part)).join(''))),
    removeStart: onText((value, part) => (!isEmpty(part) && value.startsWith(String(part))
                                              ? value.slice(String(part).length)
                                              : value)),
    removeEnd: onText((value, part) => (!isEmpty(part) && value.endsWith(String(part))
                                            ? value.slice(0, value.length - String(part).length)
                                            : value)),
    deleteWhitespace: onText((value) => value.replace(spaces, '')),
    upperCase: changeCase('upperCase', 'toUpperCase'),
    lowerCase: changeCase('lowerCase', 'toLowerCase'),
    capitalize: changeFirst(upperChar),
    uncapitalize: changeFirst(lowerChar),
    swapCase: onText(
        (value) =>
            Array.from(value, (c) => (c === lowerChar(c) ? upperChar(c) : lowerChar(c))).join('')),
    reverse: onText((value) => Array.from(value).reverse().join('')),
    repeat: (value, ...rest) =>
        (absent(value) ? null
             : rest.length === 2
             ? new Array(Math.max(0, int(rest[1]))).fill(String(value)).join(rest[0] ?? '')
             : String(value).repeat(Math.max(0, int(rest[0])))),
    chomp: onText((value, end) => (end === undefined ? value.replace(/(\r\n|\n|\r)$/, '')
                                                     : StringUtils.removeEnd(value, end))),
    chop: onText((value) => value.replace(/(\r\n|[\s\S])$/, '')),
    normalizeSpace: onText((value) => trimmed(value.replace(spaces, ' ').replace(/\u00a0/g, ' '))),
    abbreviate: onText((value, first, width) =>
                           (width === undefined ? abbreviated(value, '...', first)
                                : typeof first === 'number'
                                ? unsupported(stringUtils + '.abbreviate', [value, first, width])
                                : abbreviated(value, first, width))),
    length: (value) => (absent(value) ? 0 : String(value).length),
    split: onText((value, separators) => separated(value, separators, false)),
    splitPreserveAllTokens: onText((value, separators) => separated(value, separators, true)),
    splitByWholeSeparator: onText(
        (value, separator) =>
            (isEmpty(separator) || value === ''
                 ? separated(value, null, false)
                 : java.array(value.split(separator)
                                  .filter((part, i, all) => part !== '' || i === all.length - 1)
                                  .map(java.text)))),
    // The arguments are either a collection and a separator, or the items themselves.
    join(...args) {
        const [first, separator, from, to] = args;
        if (first === null && args.length <= 2)
            return args.length === 1 ? null : kit.calls.ambiguous(stringUtils + '.join', args);
        if (typeof first !== 'object' || first === null || native.isJava(first) || kit.isXml(first)
            || typeof first[kit.builtIns.Symbol.iterator] !== 'function')
            return args.map((item) => (absent(item) ? '' : javaText(item))).join('');
        if (separator === null
            && (args.length === 2 || (args.length === 4 && first instanceof kit.JavaList)))
            kit.calls.ambiguous(stringUtils + '.join', args);
        if (args.length === 3 || args.length > 4
            || (args.length === 1 && kit.builtIns.ArrayBuffer.isView(first)))
            unsupported(stringUtils + '.join', args);
        return joined(first,
                      java.isNumber(separator) ? String.fromCharCode(separator) : text(separator),
                      from && int(from), to && int(to));
    },
    joinWith: (separator, ...items) =>
        (items.length === 1 && items[0] === null
             ? fail('java.lang.IllegalArgumentException', 'Object varargs must not be null')
             : items)
            .map((item) => (absent(item) ? '' : javaText(item)))
            .join(separator ?? ''),
    stripAccents: onText((value) => value.normalize('NFD')
                                        .replace(/[\u0300-\u036f]/g, '')
                                        .replace(/\u0141/g, 'L')
                                        .replace(/\u0142/g, 'l')),
    difference: (a, b) => {
        if (absent(a) || absent(b))
            return a ?? b;
        let i = 0;
        while (i < String(a).length && String(a)[i] === String(b)[i])
            ++i;
        return String(b).slice(i);
    },
    getDigits: onText((value) => value.replace(/\P{Nd}/gu, '')),
    wrap: onText((value, by) =>
                     (value === '' || isEmpty(by) || by === '\0' ? value : by + value + by)),
    rotate: onText((value, by) => {
        const n = value.length, shift = n ? ((int(by) % n) + n) % n : 0;
        return value.slice(n - shift) + value.slice(0, n - shift);
    }),
});
const stripped = (value, set, start, end) => {
    const inSet = absent(set) ? isWhitespace : (c) => set.includes(c);
    const rest = start ? stripStart(value, inSet) : value;
    return end ? stripEnd(rest, inSet) : rest;
};

const thrown = (value) => (value instanceof JavaThrowable     ? value
                               : value && value.javaException ? value.javaException
                                                              : value);
const trace = (value) => {
    const at = thrown(value);
    return String(at) + (value && value.stack ? '\n' + value.stack : '\n')
        + (at && at.cause ? 'Caused by: ' + trace(at.cause) : '');
};
const root = (value) => {
    let at = thrown(value);
    while (at && at.cause)
        at = thrown(at.cause);
    return at;
};
class ExceptionUtils {
    static construct = null;
}
define(ExceptionUtils, {
    getStackTrace: (value) => trace(value),
    getMessage: (value) => {
        const at = thrown(value);
        return at instanceof JavaThrowable
            ? at.className.slice(at.className.lastIndexOf('.') + 1) + ': ' + at.message
            : String(at);
    },
    getRootCause: (value) => {
        const at = root(value);
        return at === thrown(value) ? null : at;
    },
    getRootCauseMessage: (value) => String(ExceptionUtils.getMessage(root(value))),
});

const entities = {
    quot: '"',
    amp: '&',
    lt: '<',
    gt: '>',
    nbsp: '\u00a0',
    iexcl: '\u00a1',
    cent: '\u00a2',
    pound: '\u00a3',
    curren: '\u00a4',
    yen: '\u00a5',
    brvbar: '\u00a6',
    sect: '\u00a7',
    uml: '\u00a8',
    copy: '\u00a9',
    ordf: '\u00aa',
    laquo: '\u00ab',
    not: '\u00ac',
    shy: '\u00ad',
    reg: '\u00ae',
    macr: '\u00af',
    deg: '\u00b0',
    plusmn: '\u00b1',
    sup2: '\u00b2',
    sup3: '\u00b3',
    acute: '\u00b4',
    micro: '\u00b5',
    para: '\u00b6',
    middot: '\u00b7',
    cedil: '\u00b8',
    sup1: '\u00b9',
    ordm: '\u00ba',
    raquo: '\u00bb',
    frac14: '\u00bc',
    frac12: '\u00bd',
    frac34: '\u00be',
    iquest: '\u00bf',
    times: '\u00d7',
    divide: '\u00f7',
    szlig: '\u00df',
    euro: '\u20ac',
    hellip: '\u2026',
    ndash: '\u2013',
    mdash: '\u2014',
    lsquo: '\u2018',
    rsquo: '\u2019',
    ldquo: '\u201c',
    rdquo: '\u201d',
    bull: '\u2022',
    trade: '\u2122'
};
'Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml . Oslash Ugrave Uacute Ucirc Uuml Yacute THORN'
    .split(' ')
    .forEach((name, i) => {
        if (name !== '.') {
            entities[name] = String.fromCharCode(0xc0 + i);
            entities[name === 'AElig'       ? 'aelig'
                         : name === 'ETH'   ? 'eth'
                         : name === 'THORN' ? 'thorn'
                                            : name[0].toLowerCase() + name.slice(1)] =
                String.fromCharCode(0xe0 + i);
        }
    });
entities.yuml = '\u00ff';
const unescaped = (value) =>
    value.replace(/&(?:#(\d+)|#[xX]([0-9a-fA-F]+)|(\w+));/g,
                  (all, decimal, hex, name) => (decimal   ? String.fromCodePoint(Number(decimal))
                                                    : hex ? String.fromCodePoint(Number('0x' + hex))
                                                    : Object.hasOwn(entities, name) ? entities[name]
                                                                                    : all));
const xmlEscaped = (value) => native.escapeXml(value, '&<>"\'');
const controlsEscaped = (value) => value.replace(/[\x01-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f]/g,
                                                 (c) => '&#' + c.charCodeAt(0) + ';');
// Only the common entities of HTML 4 are built in.
const knownHtml = (method, value, unknown) => (
    unknown ? unsupported('org.apache.commons.lang3.StringEscapeUtils.' + method, [value]) : value);
const names =
    Object.fromEntries(Object.entries(entities).map(([name, c]) => [c, '&' + name + ';']));
const unicode = (value) => value.replace(
    /[^\x20-\x7f]/g, (c) => '\\u' + c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0'));
const backslashed = (value, also) => unicode(value.replace(
    new RegExp('[\\\\"\\b\\f\\n\\r\\t' + also + ']', 'g'),
    (c) => ({'\b': '\\b', '\f': '\\f', '\n': '\\n', '\r': '\\r', '\t': '\\t'}[c] || '\\' + c)));
class StringEscapeUtils {
    static construct = null;
}
define(StringEscapeUtils, {
    escapeXml: onText(xmlEscaped),
    escapeXml10: onText((value) => controlsEscaped(xmlEscaped(
                            value.replace(/[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff]/g, '')))),
    escapeXml11:
        onText((value) => controlsEscaped(xmlEscaped(value.replace(/[\0\ufffe\uffff]/g, '')))),
    unescapeXml:
        onText((value) => value.replace(/&(amp|lt|gt|quot|apos|#\d+|#[xX][0-9a-fA-F]+);/g,
                                        (all, name) => (name === 'apos' ? "'" : unescaped(all)))),
    escapeHtml4: onText(
        (value) => value.replace(
            /[&<>"\u00a0-\u00ff\u0152\u0153\u0160\u0161\u0178\u0192\u02c6\u02dc\u0391-\u03d6\u2002-\u2666]/g,
            (c) => names[c] || knownHtml('escapeHtml4', c, true))),
    escapeHtml3: onText((value) => value.replace(/[&<>"\u00a0-\u00ff]/g, (c) => names[c] || c)),
    unescapeHtml4: onText((value) => unescaped(knownHtml(
                              'unescapeHtml4', value,
                              (value.match(/&[a-zA-Z]\w+;/g) ?? [])
                                  .some((name) => name !== '&apos;'
                                            && !Object.hasOwn(entities, name.slice(1, -1)))))),
    unescapeHtml3:
        onText((value) => value.replace(
                   /&#?\w+;/g,
                   (all) => (all[1] === '#' || unescaped(all) <= '\u00ff' ? unescaped(all) : all))),
    escapeCsv:
        onText((value) => (/[,"\r\n]/.test(value) ? '"' + value.replace(/"/g, '""') + '"' : value)),
    unescapeCsv:
        onText((value) => (/^".*[,"\r\n].*"$/s.test(value) ? value.slice(1, -1).replace(/""/g, '"')
                                                           : value)),
    escapeJava: onText((value) => backslashed(value, '')),
    escapeJson: onText((value) => backslashed(value, '/')),
    escapeEcmaScript: onText((value) => backslashed(value, "/'")),
    unescapeJava: onText(
        (value) => value.replace(
            /\\(?:u+([0-9a-fA-F]{4})|([0-3][0-7]{2}|[0-7]{1,2})|([bfnrt\\]))?/g,
            (all, code, octal, c = '') =>
                (code || octal ? String.fromCharCode(Number(code ? '0x' + code : '0o' + octal))
                               : {b: '\b', f: '\f', n: '\n', r: '\r', t: '\t'}[c] || c))),
});
StringEscapeUtils.signatures = {
    [Object.getOwnPropertyNames(StringEscapeUtils).join(' ')]: 'String?'
};

java.define({
    'org.apache.commons.lang3.StringUtils': StringUtils,
    'org.apache.commons.lang3.exception.ExceptionUtils': ExceptionUtils,
    'org.apache.commons.lang3.StringEscapeUtils': StringEscapeUtils,
});
})
