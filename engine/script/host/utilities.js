// SPDX-License-Identifier: GPL-3.0-or-later
// FileUtil, HashUtil, HTTPUtil, NCPDPUtil and other utilities. Loaded on first use by runtime.js.
(function(kit) {
'use strict';

const {native, api, text, listOf} = kit;
const {Array, Map, Math, Number, Object, String, Symbol, TypeError} = kit.builtIns;
const {javaString} = native;
const {textArgument, flagArgument} = api;

const isArray = (value) => Array.isArray(value) || value instanceof kit.JavaArray;
const bytesOf = (value, charset) => {
    if (native.isBytes(value))
        return value;
    if (isArray(value))
        return native.bytes(native.textOfBytes(Array.from(value, Number), 'ISO-8859-1'),
                            'ISO-8859-1');
    return native.bytes(textArgument(value), charset);
};
// A java.io.File or a path.
const pathOf = (file) => String(
    file !== null && typeof file === 'object' && typeof file.getPath === 'function' ? file.getPath()
                                                                                    : file);
const javaClass = (name) => kit.java().use(name);
const allBytes = (path) => javaClass('java.nio.file.Files')
                               .readAllBytes(javaClass('java.nio.file.Paths').get(pathOf(path)));

const FileUtil = Object.freeze({
    write(path, append, content) {
        javaClass('org.apache.commons.io.FileUtils')
            .writeByteArrayToFile(javaClass('java.io.File')(pathOf(path)), bytesOf(content),
                                  flagArgument(append));
    },
    read: (path) => javaString(native.textOfBytes(allBytes(path))),
    readBytes: allBytes,
    deleteFile: (file) => javaClass('java.io.File')(pathOf(file)).delete(),
    encode(data) {
        if (!native.isBytes(data) && !isArray(data))
            throw new TypeError('FileUtil.encode takes a byte array');
        return javaString(native.base64Lines(bytesOf(data)));
    },
    decode: (data) => native.bytesOfBase64(textArgument(data)),
    rtfToPlainText: (source, lineBreak) => {
        const plain = native.rtfText(textArgument(source));
        return text(lineBreak === undefined || lineBreak === null
                        ? plain
                        : native.regexReplace(plain, '\n', String(lineBreak), true));
    },
});

const HashUtil = Object.freeze({
    // generate(data), (data, algorithm) of bytes, (text, charset, algorithm)
    generate(data, second, third) {
        const isObject = second === undefined && !native.isBytes(data);
        const bytes =
            bytesOf(isObject ? kit.javaText(data) : data, third === undefined ? undefined : second);
        const digest = native.digest(String(third ?? second ?? 'SHA-256'), bytes);
        return javaString(
            Array.from(digest, (byte) => (byte & 255).toString(16).padStart(2, '0')).join(''));
    },
});

// Encrypted data has a header such as "{alg=AES/GCM/NoPadding,iv=...}". It precedes Base64 text
// and is kept separately for bytes.
const cipherName = 'AES/GCM/NoPadding';
const encryptionError = (message) => {
    throw kit.javaException('com.mirth.commons.encryption.EncryptionException', message);
};
const plainBase64 = (bytes) => native.base64(bytes, 'plain', 0, true);
const encrypted = (bytes) => {
    const iv = native.randomBytes(12);
    return [
        '{alg=' + cipherName + ',iv=' + plainBase64(iv) + '}',
        native.cipher(true, cipherName, native.encryptionKey(), iv, bytes)
    ];
};
const decrypted = (header, bytes) => {
    const found = /^\{alg=([^,}]*),iv=([^,}]*)\}$/.exec(header);
    if (!found || found[1] !== cipherName)
        encryptionError('The data was not encrypted in this workspace');
    return native.cipher(false, cipherName, native.encryptionKey(), native.bytesOfBase64(found[2]),
                         bytes);
};
class EncryptedData {
    #header;
    #bytes;
    constructor(header, bytes) {
        this.#header = text(header);
        this.#bytes = bytes;
    }
    getHeader() { return this.#header; }
    getEncryptedData() { return this.#bytes; }
}
Object.freeze(api.addProperties(api.checkMethods('EncryptedData', EncryptedData.prototype)));
const EncryptionUtil = Object.freeze({
    // Returns a string for a string, and EncryptedData for bytes.
    encrypt(data) {
        if (data === null)
            return null;
        const [header, bytes] = encrypted(bytesOf(data, 'UTF-8'));
        return native.isBytes(data) ? new EncryptedData(header, bytes)
                                    : javaString(header + plainBase64(bytes));
    },
    // (text) or (header, bytes)
    decrypt(data, bytes) {
        if (data === null && bytes === undefined)
            return null;
        if (bytes !== undefined)
            return decrypted(String(data), bytesOf(bytes));
        const [, header, rest] = /^(\{[^}]*\})([A-Za-z0-9+/=]*)$/.exec(String(data))
            || encryptionError('The data was not encrypted in this workspace');
        return javaString(
            native.textOfBytes(decrypted(header, native.bytesOfBase64(rest)), 'UTF-8'));
    },
});

const javaMapOf = (pairs) => {
    const map = kit.java().Maps.map();
    for (const [key, value] of pairs)
        map.put(key, value);
    return map;
};
// Returns the names and values before the first blank line.
const headersIn = (block) => {
    const lines = block.replace(/\r?\n[ \t]+(?=\S)/g, ' ').split(/\r\n|\r|\n/);
    const end = lines.findIndex((line) => line.trim() === '');
    return lines.slice(0, end < 0 ? lines.length : end).map((line, index) => {
        const colon = line.indexOf(':');
        if (colon < 0)
            throw kit.javaException('org.apache.commons.httpclient.ProtocolException',
                                    `Unable to parse header: line ${index + 1} has no colon`);
        return [line.slice(0, colon).trim(), line.slice(colon + 1).trim()];
    });
};
// "text/plain; charset=utf-8": the type, and its parameters by lower-case name.
const mediaType = (header) => {
    const parameters = {};
    for (const [, name, quoted, plain] of String(header).matchAll(
             /;\s*([^=;\s]+)\s*=\s*(?:"([^"]*)"|([^;\s]*))/g))
        parameters[name.toLowerCase()] = quoted === undefined ? plain : quoted;
    return {type: String(header).split(';')[0].trim().toLowerCase(), parameters};
};
const isBinaryType = (type) => /^(application|image|video|audio)\//.test(type);
const escapeXml = (part) => native.escapeXml(part, '&<>"\r');
const xmlElement = (name, content) => '<' + name + '>' + escapeXml(content) + '</' + name + '>';
// Splits a multipart body into its preamble and parts.
const multipart = (body, boundary) => {
    const mark = /[\\^$.*+?()[\]{}|]/g;
    const pieces = body.split(new RegExp('(?:^|\\r?\\n)--' + boundary.replace(mark, '\\$&')
                                         + '(?:--[^]*|[ \\t]*(?:\\r?\\n|$))'));
    return {preamble: pieces[0], parts: pieces.slice(1, -1)};
};
const transferDecoded = (content, encoding) => {
    if (/^base64$/i.test(encoding))
        return native.textOfBytes(native.bytesOfBase64(content), 'ISO-8859-1');
    if (!/^quoted-printable$/i.test(encoding))
        return content;
    return content.replace(/=(?:\r?\n|([0-9A-F]{2}))/gi,
                           (all, hex) => (hex ? String.fromCharCode(Number('0x' + hex)) : ''));
};
const partXml = (part) => {
    const [, head, content] = /^(?:([^]*?)\r?\n)??\r?\n([^]*)$/.exec(part) || ['', part, ''];
    const headers = headersIn(head || '');
    const header = (wanted) => headers.find(([name]) => name.toLowerCase() === wanted)?.[1];
    return '<Part><Headers>' + headers.map(([name, value]) => xmlElement(name, value)).join('')
        + '</Headers>'
        + contentXml(transferDecoded(content, header('content-transfer-encoding')),
                     header('content-type') ?? 'text/plain')
        + '</Part>';
};
// `body` has a character for each byte. A `charset` overrides that of the content type.
const contentXml = (body, header, charset) => {
    const {type, parameters} = mediaType(header);
    if (type.startsWith('multipart/') && parameters.boundary) {
        const {preamble, parts} = multipart(body, parameters.boundary);
        return '<Content boundary="' + escapeXml(parameters.boundary) + '" multipart="yes">'
            + (preamble === '' ? '' : xmlElement('Preamble', preamble.replaceAll('\r', '') + '\n'))
            + parts.map(partXml).join('') + '</Content>';
    }
    const bytes = native.bytes(body, 'ISO-8859-1');
    if (isBinaryType(type))
        return '<Content encoding="Base64" multipart="no">' + escapeXml(native.base64Lines(bytes))
            + '</Content>';
    return '<Content multipart="no">'
        + escapeXml(native.textOfBytes(bytes, charset ?? parameters.charset ?? 'ISO-8859-1'))
        + '</Content>';
};
const HTTPUtil = Object.freeze({
    parseHeaders: (headers) => javaMapOf(headersIn(textArgument(headers))),
    // A body, as text or java.io.InputStream, as the HTTP Listener hands it to channels.
    httpBodyToXml(body, contentType) {
        const {type, parameters} = mediaType(contentType);
        const isStream =
            body !== null && typeof body === 'object' && typeof body.read === 'function';
        // Text that stays text must not lose the characters that its charset lacks.
        const staysText = !isStream && !isBinaryType(type) && !type.startsWith('multipart/');
        const charset = staysText ? 'UTF-8' : parameters.charset ?? 'ISO-8859-1';
        const bytes = isStream ? javaClass('org.apache.commons.io.IOUtils').toByteArray(body)
                               : native.bytes(String(body), charset);
        return javaString(native.xmlJsonUtil(
            'XmlUtil.prettyPrint',
            contentXml(native.textOfBytes(bytes, 'ISO-8859-1'), contentType, charset)));
    },
});

// The headers or parameters of an HTTP message, with several values per name. In a variable map it
// becomes the MultiMap of engine/model/values/multi_map.h.
class MultiMap {
    #lists = new Map();
    #keyOf;
    constructor(map, keyOf) {
        this.#keyOf = keyOf;
        if (map === null || map === undefined)
            return;
        const entries = typeof map.entrySet === 'function'
            ? Array.from(map.entrySet(), (entry) => [entry.getKey(), entry.getValue()])
            : Object.entries(map);
        for (const [name, value] of entries) {
            const isList = value !== null && typeof value === 'object'
                && typeof value[Symbol.iterator] === 'function' && !native.isJava(value);
            this.#lists.set(keyOf(name), Array.from(isList ? value : [value], text));
        }
    }
    get(name) { return this.#lists.get(this.#keyOf(name))?.[0] ?? null; }
    list(name) {
        const found = this.#lists.get(this.#keyOf(name));
        return found?.length ? javaClass('java.util.Collections').unmodifiableList(listOf(found))
                             : null;
    }
    contains(name) { return this.#lists.has(this.#keyOf(name)); }
    getKeys() {
        return javaClass('java.util.LinkedHashSet')(listOf(Array.from(this.#lists.keys(), text)));
    }
    get keys() { return this.getKeys(); }
    flat() { return Array.from(this.#lists).flat(); }
    toString() { return text(this[Symbol.toPrimitive]()); }
    [Symbol.toPrimitive]() {
        const groups = Array.from(this.#lists, ([name, list]) => `${name}=[${list.join(', ')}]`);
        return '{' + groups.join(', ') + '}';
    }
}
class MessageHeaders extends MultiMap {
    constructor(map) { super(map, (name) => String(name).toLowerCase()); }
    getHeader(name) { return this.get(name); }
    getHeaderList(name) { return this.list(name); }
}
class MessageParameters extends MultiMap {
    constructor(map) { super(map, String); }
    getParameter(name) { return this.get(name); }
    getParameterList(name) { return this.list(name); }
}
kit.define(MessageHeaders.prototype, {[kit.multiMapKind]: 'Headers'});
kit.define(MessageParameters.prototype, {[kit.multiMapKind]: 'Parameters'});

api.checkMethods('MessageHeaders', MessageHeaders.prototype);
api.checkMethods('MessageParameters', MessageParameters.prototype);

const AuthStatus = api.enumeration('AuthStatus', 'CHALLENGED SUCCESS FAILURE');

// What the authentication script of a listener returns.
class AuthenticationResult {
    constructor(status) {
        this.setStatus(status);
        this.setUsername(null);
        this.setRealm(null);
        this.setResponseHeaders(null);
    }
    static Success(username, realm) {
        const result = new AuthenticationResult(AuthStatus.SUCCESS);
        result.setUsername(username);
        result.setRealm(realm);
        return result;
    }
    static Challenged(header) {
        const result = new AuthenticationResult(AuthStatus.CHALLENGED);
        result.addResponseHeader('WWW-Authenticate', String(header ?? '').trim());
        return result;
    }
    static Failure() { return new AuthenticationResult(AuthStatus.FAILURE); }
    getStatus() { return this.status; }
    setStatus(status) {
        if (!AuthStatus.isInstance(status))
            throw kit.javaException('java.lang.IllegalArgumentException', 'Not an AuthStatus');
        this.status = status;
    }
    getUsername() { return this.username; }
    setUsername(username) { this.username = text(username); }
    getRealm() { return this.realm; }
    setRealm(realm) { this.realm = text(realm); }
    getResponseHeaders() { return this.responseHeaders; }
    setResponseHeaders(map) {
        this.responseHeaders = map ?? javaClass('java.util.LinkedHashMap')();
    }
    addResponseHeader(name, value) {
        if (!this.responseHeaders.containsKey(name))
            this.responseHeaders.put(name, listOf([]));
        this.responseHeaders.get(name).add(String(value));
    }
}
api.checkMethods('AuthenticationResult', AuthenticationResult.prototype);

// Returns whether a script's result accepts the request, and the headers for the response.
const verdictOf = (result) => {
    if (result instanceof AuthenticationResult)
        return [result.status === AuthStatus.SUCCESS, result.responseHeaders];
    return [(native.isJava(result) ? result.valueOf() : result) === true, null];
};

// A number whose last digit carries the sign: { A … I are 0 to 9, } J … R are -0 to -9.
const NCPDPUtil = Object.freeze({
    formatNCPDPNumber(number, decimals) {
        let digits = String(number ?? ''), sign = '';
        const last = digits.slice(-1), positive = '{ABCDEFGHI'.indexOf(last),
              negative = '}JKLMNOPQR'.indexOf(last);
        if (last && positive >= 0)
            digits = digits.slice(0, -1) + positive;
        if (last && negative >= 0) {
            digits = digits.slice(0, -1) + negative;
            sign = '-';
        }
        const places = Number(decimals);
        if (places > 0 && digits !== '') {
            const whole = digits.slice(0, Math.max(0, digits.length - places));
            if (whole === '')
                kit.noteDifference?.('oie-utility-result/decimal-point');
            digits = whole + '.' + digits.slice(whole.length).padStart(places, '0');
        }
        return javaString(sign + digits);
    },
});

const contextFactory = Object.freeze(api.addProperties(api.checkMethods('ContextFactory', {
    getResourceIds: () => javaClass('java.util.HashSet')(),
    getClassLoader: () => (native.usesJvm() ? kit.jvm().classLoader()
                                            : api.unsupported('ContextFactory.getClassLoader', [],
                                                              'it needs the JVM')),
})));

return {
    contextFactory,
    EncryptionUtil,
    EncryptedData,
    FileUtil,
    HashUtil,
    HTTPUtil,
    NCPDPUtil,
    MessageHeaders,
    MessageParameters,
    AuthenticationResult,
    AuthStatus,
    verdictOf
};
})
