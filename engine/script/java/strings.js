// SPDX-License-Identifier: GPL-3.0-or-later
// The classes of java.util that encode, split and join text. See classes.js.
(function(kit) {
'use strict';

const {native, java, javaText} = kit;
const {javaString} = kit.native;
const {RegExp, String} = kit.builtIns;
const {fail} = java;
const {checked} = kit.calls;

// Base64 of java.util: plain, for URLs, and in lines.
const encoder = (alphabet, lines, padding) => checked('java.util.Base64.Encoder', {
    encode: (bytes) =>
        native.bytes(native.base64(java.bytes(bytes), alphabet, lines, padding), 'ISO-8859-1'),
    encodeToString: (bytes) =>
        javaString(native.base64(java.bytes(bytes), alphabet, lines, padding)),
    withoutPadding: () => encoder(alphabet, lines, false),
});
const decoder = (alphabet, lenient) => checked('java.util.Base64.Decoder', {
    decode(source) {
        const text = java.isString(source) ? String(source)
                                           : native.textOfBytes(java.bytes(source), 'ISO-8859-1');
        const wrong = lenient
            ? null
            : (alphabet === 'url' ? /[^A-Za-z0-9_=-]/ : /[^A-Za-z0-9+/=]/).exec(text);
        if (wrong)
            fail('java.lang.IllegalArgumentException',
                 'Illegal base64 character ' + text.charCodeAt(wrong.index).toString(16));
        const units = lenient ? text.replace(/[^A-Za-z0-9+\/=]/g, '') : text;
        const end = units.indexOf('='), left = (end < 0 ? units.length : end) % 4;
        if (left === 1)
            fail('java.lang.IllegalArgumentException', 'Last unit does not have enough valid bits');
        if (end >= 0 && (left === 0 || units.slice(end) !== '='.repeat(4 - left)))
            fail('java.lang.IllegalArgumentException',
                 'Input byte array has wrong 4-byte ending unit');
        return native.bytesOfBase64(units);
    },
});
class Base64 {
    static construct = null;
    static getEncoder() { return encoder('plain', 0, true); }
    static getUrlEncoder() { return encoder('url', 0, true); }
    static getMimeEncoder() { return encoder('plain', 76, true); }
    static getDecoder() { return decoder('plain', false); }
    static getUrlDecoder() { return decoder('url', false); }
    static getMimeDecoder() { return decoder('plain', true); }
}

class StringTokenizer {
    static signatures = {new: 'String | String String | String String boolean'};
    #tokens;
    constructor(text, separators = ' \t\n\r\f', returnsSeparators = false) {
        const set = separators.replace(/[\\\]^-]/g, '\\$&');
        this.#tokens =
            text.match(new RegExp(`[^${set}]+` + (returnsSeparators ? `|[${set}]` : ''), 'gu')) ??
            [];
    }
    hasMoreTokens() { return this.#tokens.length > 0; }
    hasMoreElements() { return this.hasMoreTokens(); }
    countTokens() { return this.#tokens.length; }
    nextToken() {
        return this.#tokens.length ? this.#tokens.shift()
                                   : fail('java.util.NoSuchElementException', null);
    }
    nextElement() { return this.nextToken(); }
}
class StringJoiner {
    static signatures = {
        new: 'String | String String String',
        add: 'String?',
    };
    #parts = [];
    #separator;
    #around;
    constructor(separator, before = '', after = '') {
        this.#separator = String(separator);
        this.#around = [String(before), String(after)];
    }
    add(value) {
        this.#parts.push(javaText(value));
        return this;
    }
    length() { return this.toString().length(); }
    toString() { return this.#around[0] + this.#parts.join(this.#separator) + this.#around[1]; }
}
class Formatter {
    #text = '';
    format(pattern, ...args) {
        this.#text += java.use('java.lang.String').format(pattern, ...args);
        return this;
    }
    close() {}
    toString() { return this.#text; }
}
class Scanner {
    static signatures = {
        useDelimiter: 'String',
    };
    #reader;
    #delimiter = null;
    #left = null;
    constructor(source, charset) {
        this.#reader = java.isString(source) ? null : source;
        this.#left = java.isString(source)
            ? String(source)
            : String(java.use('org.apache.commons.io.IOUtils').toString(source, charset));
    }
    useDelimiter(pattern) {
        this.#delimiter = String(pattern);
        return this;
    }
    hasNextLine() { return this.#left !== ''; }
    nextLine() {
        if (this.#left === '')
            fail('java.util.NoSuchElementException', 'No line found');
        const [line] = /^[^\r\n]*(\r\n|\r|\n)?/.exec(this.#left);
        this.#left = this.#left.slice(line.length);
        return line.replace(/\r\n$|\r$|\n$/, '');
    }
    #token(take) {
        if (this.#delimiter === '\\A') { // the whole rest
            const rest = this.#left;
            this.#left = take ? '' : rest;
            return rest === '' ? null : rest;
        }
        const parts =
            native.regexSplit(this.#left, this.#delimiter === null ? '\\s+' : this.#delimiter, 0)
                .filter((part) => part !== '');
        if (parts.length > 0 && take)
            this.#left = this.#left.slice(this.#left.indexOf(parts[0]) + parts[0].length);
        return parts.length > 0 ? parts[0] : null;
    }
    hasNext() { return this.#token(false) !== null; }
    next() {
        const token = this.#token(true);
        return token === null ? fail('java.util.NoSuchElementException', null) : token;
    }
    hasNextInt() {
        const token = this.#token(false);
        return token !== null && /^[+-]?\d+$/.test(token);
    }
    #number(pattern) {
        if (this.hasNext() && !pattern.test(this.#token(false)))
            fail('java.util.InputMismatchException', null);
        return this.next();
    }
    nextInt() { return java.use('java.lang.Integer').parseInt(this.#number(/^[+-]?\d+$/)); }
    nextDouble() {
        return java.use('java.lang.Double').parseDouble(this.#number(/^[+-]?[\d.]+(e[+-]?\d+)?$/i));
    }
    close() {
        if (this.#reader !== null)
            this.#reader.close();
    }
}

java.define({
    'java.util.Base64': Base64,
    'java.util.StringTokenizer': StringTokenizer,
    'java.util.StringJoiner': StringJoiner,
    'java.util.Formatter': Formatter,
    'java.util.Scanner': Scanner,
});
})
