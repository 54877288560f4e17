// SPDX-License-Identifier: GPL-3.0-or-later
// java.util.Base64. See classes.js.
(function(kit) {
'use strict';

const {native, java} = kit;
const {javaString} = kit.native;
const {Object, String} = kit.builtIns;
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
// Each is made on first use. As in Java, there is only one.
const once = (make, ...settings) => {
    let made = null;
    return () => made ??= Object.freeze(make(...settings));
};
class Base64 {
    static construct = null;
    static getEncoder = once(encoder, 'plain', 0, true);
    static getUrlEncoder = once(encoder, 'url', 0, true);
    static getMimeEncoder = once(encoder, 'plain', 76, true);
    static getDecoder = once(decoder, 'plain', false);
    static getUrlDecoder = once(decoder, 'url', false);
    static getMimeDecoder = once(decoder, 'plain', true);
}

java.define({'java.util.Base64': Base64});
})
