// SPDX-License-Identifier: GPL-3.0-or-later
// java.net. See classes.js; requests are made by http_natives.cpp.
(function(kit) {
'use strict';

const {native, java, JavaBytes} = kit;
const {Array, Number, String} = kit.builtIns;
const {fail, int} = java;
const {refuse} = kit.calls;
const use = (name) => java.use(name);

java.throwables({
    'java.net.MalformedURLException': 'java.io.IOException',
    'java.net.URISyntaxException': 'java.lang.Exception',
    'java.net.UnknownHostException': 'java.io.IOException',
    'java.net.ConnectException': 'java.net.SocketException',
    'java.net.SocketException': 'java.io.IOException',
    'java.net.SocketTimeoutException': 'java.io.IOException',
    'java.net.ProtocolException': 'java.io.IOException',
});

// Escapes what `unsafe`, a global pattern, matches.
const encoded = (text, charset, unsafe) => text.replace(
    unsafe,
    (run) => Array
                 .from(native.bytes(run, charset),
                       (byte) => '%' + (byte & 0xff).toString(16).toUpperCase().padStart(2, '0'))
                 .join(''));
const knownCharset = (name = 'UTF-8') =>
    native.charsetName(name) ?? fail('java.io.UnsupportedEncodingException', name);
const decoded = (text, charset, plus) => {
    const pieces = [];
    const source = plus ? String(text).replace(/\+/g, ' ') : String(text);
    for (const [part] of source.matchAll(/(?:%[0-9a-fA-F]{2})+|%|[^%]+/g)) {
        if (part === '%')
            fail('java.lang.IllegalArgumentException',
                 'URLDecoder: Illegal hex characters in escape (%) pattern');
        pieces.push(part[0] !== '%'
                        ? part
                        : native.textOfBytes(new JavaBytes(part.split('%').slice(1).map(
                                                 (hex) => Number('0x' + hex))),
                                             charset === undefined ? 'UTF-8' : String(charset)));
    }
    return pieces.join('');
};
class URLEncoder {
    static construct = null;
    static signatures = {encode: 'String | String CharSequence!'};
    static encode(text, charset) {
        return encoded(text, knownCharset(charset), /[^\w.* -]+/g).replace(/ /g, '+');
    }
}
class URLDecoder {
    static construct = null;
    static signatures = {decode: 'String | String CharSequence!'};
    static decode(text, charset) { return decoded(text, knownCharset(charset), true); }
}

const uriForm = /^(?:([^:\/?#]*):)?((?:\/\/([^\/?#]*))?([^?#]*)(?:\?([^#]*))?)(?:#(.*))?$/s;
const serverForm =
    /^(?:([^@]*)@)?(\[[\da-f:.]+\]|\d+(?:\.\d+){3}|[a-z\d](?:[a-z\d-]*[a-z\d])?\.?|(?:[a-z\d](?:[a-z\d-]*[a-z\d])?\.)+[a-z](?:[a-z\d-]*[a-z\d])?\.?)(?::(\d*))?$/i;
const uriText = ({scheme, authority, path, query, fragment}) =>
    (scheme === null ? '' : scheme + ':') + (authority === null ? '' : '//' + authority) + path
    + (query === null ? '' : '?' + query) + (fragment === null ? '' : '#' + fragment);
// Removes the dot segments, except those that lead out of the path.
const withoutDots = (path) => {
    const names = [];
    for (const name of path.split('/')) {
        if (name === '..' && names.length > 0 && names.at(-1) !== '..')
            names.pop();
        else if (name !== '.' && name !== '')
            names.push(name);
    }
    const isFolder =
        names.length > 0 && (names.at(-1) === '..' ? /\/\.?$/ : /(^|\/)\.{0,2}$/).test(path);
    return (path.startsWith('/') ? '/' : '') + names.join('/') + (isFolder ? '/' : '');
};
// Builds the text for the constructors with several parts.
const joinedUri = (given) => {
    const [scheme, fragment] = [given[0], given.at(-1)];
    let [, authority, path, query = null] = given.slice(0, -1);
    if (given.length === 7) {
        const [, user, host, port] = given;
        [path, query] = given.slice(4);
        authority = host === null
            ? null
            : (user === null ? '' : user + '@') + host + (port === -1 ? '' : ':' + port);
    }
    if (!/^[a-z]+$/i.test(scheme) || given.some((part) => /%|[^ -~]/.test(part))
        || (authority !== null && !serverForm.test(authority)) || /[^\w@:.-]/.test(authority)
        || (path && !path.startsWith('/')) || (given.length === 4 && /[@:]/.test(authority)))
        refuse('a part has an unusual form');
    const quoted = (part) => part && encoded(part, 'UTF-8', /[ "#<>\\^`{|}]/g);
    return uriText({
        scheme,
        authority,
        path: encoded(quoted(path) ?? '', 'UTF-8', /[?[\]]/g),
        query: quoted(query),
        fragment: quoted(fragment)
    });
};
class URI {
    static signatures = {
        new:
            'String | String? String? String? String? | String? String? String? String? String? | String? String? String? int String? String? String?',
        create: 'String',
        resolve: 'String!',
    };
    #text;
    #parts;
    constructor(...given) {
        const text = this.#text = given.length === 1 ? given[0] : joinedUri(given);
        const wrong = (problem, index) =>
            fail('java.net.URISyntaxException', problem + ' at index ' + index + ': ' + text);
        const [, scheme = null, specific, authority, path, query = null, fragment = null] =
            uriForm.exec(text);
        const isOpaque = scheme !== null && !specific.startsWith('/');
        const at = text.search(/[\0- "<>\\^`{|}\x7f-\xa0\p{Z}]|%(?![0-9a-fA-F]{2})|(?<=#.*)#/u);
        if (at >= 0)
            wrong('Illegal character in '
                      + (text.lastIndexOf('#', at - 1) >= 0   ? 'fragment'
                             : text.lastIndexOf('?', at) >= 0 ? 'query'
                                                              : 'path'),
                  at);
        if (scheme !== null && !/^[a-z][a-z\d+.-]*$/i.test(scheme))
            wrong('Illegal character in scheme name', 0);
        if ((scheme !== null && specific === '') || (specific === '//' && fragment === null))
            wrong(specific === '' ? 'Expected scheme-specific part' : 'Expected authority',
                  text.length);
        const [, user = null, host = null, port] = serverForm.exec(authority ?? '') ?? [];
        if (!isOpaque && /[[\]]/.test(host === null ? authority + path : path))
            wrong('Illegal character in path', text.search(/[[\]]/));
        this.#parts = {
            scheme,
            specific,
            authority: authority || null,
            path: isOpaque ? null : path,
            query: isOpaque ? null : query,
            fragment,
            user,
            host,
            port: port ? Number(port) : -1
        };
    }
    static create(text) {
        try {
            return new URI(text);
        } catch (error) {
            return fail('java.lang.IllegalArgumentException', error.javaException.message);
        }
    }
    #plain(name) { return this.#parts[name] && decoded(this.#parts[name], 'UTF-8', false); }
    getScheme() { return this.#parts.scheme; }
    getSchemeSpecificPart() { return this.#plain('specific'); }
    getAuthority() { return this.#plain('authority'); }
    getUserInfo() { return this.#plain('user'); }
    getHost() { return this.#parts.host; }
    getPort() { return this.#parts.port; }
    getPath() { return this.#plain('path'); }
    getRawPath() { return this.#parts.path; }
    getQuery() { return this.#plain('query'); }
    getRawQuery() { return this.#parts.query; }
    getFragment() { return this.#plain('fragment'); }
    isAbsolute() { return this.#parts.scheme !== null; }
    isOpaque() { return this.#parts.path === null; }
    toURL() {
        return this.isAbsolute()
            ? new URL(this.#text)
            : fail('java.lang.IllegalArgumentException', 'URI is not absolute');
    }
    resolve(text) {
        const other = URI.create(text), child = other.#parts;
        const base = {...this.#parts, authority: this.#parts.authority?.replace(/:$/, '') ?? null};
        if (this.isOpaque() || other.isAbsolute())
            return other;
        if (text.startsWith('#'))
            return new URI(uriText({...base, fragment: child.fragment}));
        if (child.authority !== null)
            return new URI(uriText({...child, scheme: base.scheme}));
        if (base.path === '' && base.authority !== null && /^[^\/]/.test(child.path))
            refuse('the base has no path');
        const path = child.path.startsWith('/')
            ? child.path
            : withoutDots(base.path.replace(/[^\/]*$/, '') + child.path);
        return new URI(uriText({...child, scheme: base.scheme, authority: base.authority, path}));
    }
    toASCIIString() { return encoded(this.#text.normalize('NFC'), 'UTF-8', /[^\0-\x7f]+/g); }
    equals(other) {
        if (!(other instanceof URI) || other.#text === this.#text)
            return other instanceof URI;
        const letters = (uri) => uri.#text.toLowerCase().replace(/[:\/]/g, '');
        return letters(other) === letters(this) && refuse('the texts differ only in form');
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
    toString() { return this.#text; }
}

const defaultPorts = {
    __proto__: null,
    http: 80,
    https: 443,
    ftp: 21,
    file: -1
};
class URL {
    static signatures = {new: 'String? | URL? String?'};
    #parts;
    constructor(...given) {
        const malformed = (problem) => fail('java.net.MalformedURLException', problem);
        let text = (given.at(-1) ?? malformed(null)).replace(/^[\0- ]+|[\0- ]+$/g, '');
        if (given.length === 2 && given[0] !== null) {
            if (!/^(\/?\w[\w.\/-]*(\?[\w=&]*)?|https?:\/\/\w.*)$/.test(text)
                || /\/\.|[^:]\/\//.test(given[0] + ' ' + text))
                refuse('the reference has an unusual form');
            text = text.includes('://') ? text : uriText({
                ...given[0].#parts,
                path:
                    (text.startsWith('/') ? '' : given[0].#parts.path.replace(/[^\/]*$/, '') || '/')
                    + text,
                query: null,
                fragment: null
            });
        }
        const [, name = '', , authority = null, path, query = null, fragment = null] =
            uriForm.exec(text);
        const scheme = name.toLowerCase();
        if (!/^[a-z][a-z\d+.-]*$/.test(scheme))
            malformed('no protocol: ' + text);
        if (/^(jar|jrt|jmod|mailto|url)$/.test(scheme) || /@.*@/.test(authority))
            refuse('the URL has an unusual form');
        if (!(scheme in defaultPorts))
            malformed('unknown protocol: ' + scheme);
        const [, user = null, host, port] =
            /^(?:([^@]*)@)?(\[[^\]]*\]|[^:]*)(?::(\d*))?$/.exec(authority ?? '')
            ?? malformed('Invalid port number');
        this.#parts =
            {scheme, authority, path, query, fragment, user, host, port: port ? Number(port) : -1};
    }
    getProtocol() { return this.#parts.scheme; }
    getUserInfo() { return this.#parts.user; }
    getHost() { return this.#parts.host; }
    getPort() { return this.#parts.port; }
    getDefaultPort() { return defaultPorts[this.#parts.scheme]; }
    getAuthority() { return this.#parts.authority; }
    getPath() { return this.#parts.path; }
    getQuery() { return this.#parts.query; }
    getRef() { return this.#parts.fragment; }
    getFile() { return uriText({...this.#parts, scheme: null, authority: null, fragment: null}); }
    toURI() { return new URI(String(this)); }
    toExternalForm() { return String(this); }
    openConnection() {
        return this.#parts.scheme.startsWith('http') ? new HttpURLConnection(String(this))
                                                     : refuse('the protocol is not http or https');
    }
    openStream() {
        return this.#parts.scheme === 'file'
            ? use('java.io.FileInputStream')(decoded(this.#parts.path, 'UTF-8', false))
            : this.openConnection().getInputStream();
    }
    equals(other) {
        return other instanceof URL
            && (String(other) === String(this)
                || refuse('Java compares the addresses of the hosts'));
    }
    hashCode() { return refuse('it depends on the address of the host'); }
    toString() { return uriText({...this.#parts, authority: this.#parts.authority || null}); }
}

class HttpURLConnection {
    static construct = null;
    #request;
    #headers = []; // As [name, value].
    #fixedLength = null;
    #out = null;
    #answer = null;
    constructor(url) {
        this.#request = {
            method: 'GET',
            url,
            followsRedirects: true,
            connectTimeout: 0,
            readTimeout: 0,
            doesOutput: false
        };
    }
    setRequestMethod(method) {
        if (!/^(GET|POST|HEAD|OPTIONS|PUT|DELETE|TRACE)$/.test(String(method)))
            fail('java.net.ProtocolException', 'Invalid HTTP method: ' + method);
        this.#request.method = String(method);
    }
    // Clean-up code often calls close(), which Java lacks too. That error can be caught.
    get close() { return undefined; }
    getRequestMethod() { return this.#request.method; }
    #named(name) {
        return this.#headers.findLast(([key]) => key.toLowerCase() === String(name).toLowerCase());
    }
    setRequestProperty(name, value) {
        const old = this.#named(name);
        this.addRequestProperty(name, value);
        this.#headers = this.#headers.filter((header) => header !== old);
    }
    addRequestProperty(name, value) {
        if (this.#answer !== null)
            fail('java.lang.IllegalStateException', 'Already connected');
        this.#headers.push([String(name), String(value ?? '')]);
    }
    getRequestProperty(name) { return this.#named(name)?.[1] ?? null; }
    setDoOutput(does) { this.#request.doesOutput = Boolean(does.valueOf()); }
    setDoInput(does) {
        if (!does.valueOf())
            refuse('the response is always read');
    }
    setUseCaches(uses) {} // As in OIE, there is no cache.
    setInstanceFollowRedirects(follow) {
        this.#request.followsRedirects = Boolean(follow.valueOf());
    }
    setConnectTimeout(millis) { this.#request.connectTimeout = int(millis); }
    setReadTimeout(millis) { this.#request.readTimeout = int(millis); }
    setFixedLengthStreamingMode(length) { this.#fixedLength = java.long(length); }
    getURL() { return new URL(this.#request.url); }
    getOutputStream() {
        if (!this.#request.doesOutput)
            fail('java.net.ProtocolException',
                 'cannot write to a URLConnection if doOutput=false - call setDoOutput(true)');
        if (this.#request.method === 'GET')
            this.#request.method = 'POST';
        return this.#out || (this.#out = use('java.io.ByteArrayOutputStream')());
    }
    connect() {}
    #send() {
        if (this.#answer === null) {
            const headers = this.#headers.map(([name, value]) => name + ': ' + value);
            if (this.#out !== null && (this.#fixedLength ?? this.#out.size()) !== this.#out.size())
                fail('java.io.IOException', 'The body does not have the declared length');
            if (this.#out !== null && !this.#named('Content-Type'))
                headers.push('Content-Type: application/x-www-form-urlencoded');
            const [lines, body] = native.httpRequest({
                ...this.#request,
                headers,
                body: this.#out === null ? null : this.#out.toByteArray()
            });
            this.#answer = {lines, body, code: Number(lines[0].split(' ')[1])};
        }
        return this.#answer;
    }
    getResponseCode() { return this.#send().code; }
    getResponseMessage() { return this.#send().lines[0].split(' ').slice(2).join(' ') || null; }
    getHeaderField(name) {
        const {lines} = this.#send();
        if (java.isNumber(name))
            return lines[int(name)] === undefined ? null
                : int(name) === 0                 ? lines[0]
                                                  : lines[int(name)].replace(/^[^:]*:\s*/, '');
        const found = lines.slice(1)
                          .filter((line) => line.slice(0, line.indexOf(':')).toLowerCase()
                                      === String(name).toLowerCase())
                          .at(-1);
        return found === undefined ? null : found.slice(found.indexOf(':') + 1).trim();
    }
    getHeaderFields() {
        const map = use('java.util.LinkedHashMap')();
        map.put(null, java.list([this.#send().lines[0]]));
        for (const line of this.#send().lines.slice(1))
            map.computeIfAbsent(line.slice(0, line.indexOf(':')), () => java.list([]))
                .add(line.slice(line.indexOf(':') + 1).trim());
        return map;
    }
    getContentType() { return this.getHeaderField('Content-Type'); }
    getContentLength() { return Number(this.getHeaderField('Content-Length') ?? -1); }
    getContentEncoding() { return this.getHeaderField('Content-Encoding'); }
    getInputStream() {
        const {code, body} = this.#send();
        if (code >= 400)
            fail(code === 404 || code === 410 ? 'java.io.FileNotFoundException'
                                              : 'java.io.IOException',
                 code === 404 || code === 410 ? this.#request.url
                                              : 'Server returned HTTP response code: ' + code
                         + ' for URL: ' + this.#request.url);
        return use('java.io.ByteArrayInputStream')(body);
    }
    getErrorStream() {
        const {code, body} = this.#send();
        return code >= 400 ? use('java.io.ByteArrayInputStream')(body) : null;
    }
    disconnect() {}
    static HTTP_OK = 200;
    static HTTP_CREATED = 201;
    static HTTP_NOT_FOUND = 404;
    static HTTP_INTERNAL_ERROR = 500;
}

java.define({
    'java.net.URLEncoder': URLEncoder,
    'java.net.URLDecoder': URLDecoder,
    'java.net.URI': URI,
    'java.net.URL': URL,
    'java.net.HttpURLConnection': HttpURLConnection,
});
})
