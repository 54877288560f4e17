// SPDX-License-Identifier: GPL-3.0-or-later
// java.security and javax.crypto, on OpenSSL (crypto_natives.cpp). See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaBytes} = kit;
const {Array, String} = kit.builtIns;
const {fail, int} = java;
const {refuse, checked} = kit.calls;

java.throwables({
    'java.security.GeneralSecurityException': 'java.lang.Exception',
    'java.security.NoSuchAlgorithmException': 'java.security.GeneralSecurityException',
    'java.security.InvalidKeyException': 'java.security.GeneralSecurityException',
    'javax.crypto.BadPaddingException': 'java.security.GeneralSecurityException',
    'javax.crypto.NoSuchPaddingException': 'java.security.GeneralSecurityException',
    'javax.crypto.IllegalBlockSizeException': 'java.security.GeneralSecurityException',
});

// Accumulates the data passed to update().
class Collected {
    static construct = null;
    #pieces = java.use('java.io.ByteArrayOutputStream')();
    static piecesOf(collected) { return collected.#pieces; }
    update(first, offset, length) {
        if (offset === undefined)
            return this.#pieces.write(first);
        if (offset < 0 && length > 0 && offset + length <= first.length)
            return java.fail('java.lang.ArrayIndexOutOfBoundsException', null);
        return offset < 0 || length < 0 || offset + length > first.length
            ? java.fail('java.lang.IllegalArgumentException', 'Bad arguments')
            : this.#pieces.write(first, offset, length);
    }
    reset() { this.#pieces.reset(); }
}
checked('java.security.MessageDigest', Collected.prototype,
        {update: 'int | byte[] | byte[] int int'});
const finished = (collected, last) => {
    const pieces = Collected.piecesOf(collected);
    if (last !== undefined)
        pieces.write(java.bytes(last));
    const all = pieces.toByteArray();
    pieces.reset();
    return all;
};
class MessageDigest extends Collected {
    static signatures = {getInstance: 'String', digest: ' | byte[]', isEqual: 'byte[] byte[]'};
    static construct = null;
    #algorithm;
    constructor(algorithm) {
        super();
        this.#algorithm = algorithm;
    }
    static getInstance(algorithm) {
        native.digest(String(algorithm), new JavaBytes(0)); // Throws for an unknown algorithm.
        return new MessageDigest(String(algorithm));
    }
    static isEqual(a, b) {
        return a.length === b.length && Array.from(a).every((byte, i) => byte === b[i]);
    }
    digest(last) { return native.digest(this.#algorithm, finished(this, last)); }
    getAlgorithm() { return this.#algorithm; }
    getDigestLength() { return native.digest(this.#algorithm, new JavaBytes(0)).length; }
}
class Mac extends Collected {
    static signatures = {getInstance: 'String', init: 'SecretKeySpec', doFinal: ' | byte[]'};
    static construct = null;
    #algorithm;
    #key = null;
    constructor(algorithm) {
        super();
        this.#algorithm = algorithm;
    }
    static getInstance(algorithm) {
        const name = String(algorithm);
        if (!/^Hmac/i.test(name))
            fail('java.security.NoSuchAlgorithmException', 'Algorithm ' + name + ' not available');
        native.hmac(name.slice(4), new JavaBytes(1), new JavaBytes(0));
        return new Mac(name);
    }
    init(key) {
        this.#key = key.getEncoded();
        this.reset();
    }
    doFinal(last) {
        if (this.#key === null)
            fail('java.lang.IllegalStateException', 'MAC not initialized');
        return native.hmac(this.#algorithm.slice(4), this.#key, finished(this, last));
    }
    getAlgorithm() { return this.#algorithm; }
    getMacLength() {
        return native.hmac(this.#algorithm.slice(4), new JavaBytes(1), new JavaBytes(0)).length;
    }
}
class SecretKeySpec {
    static signatures = {new: 'byte[] String | byte[] int int String'};
    #bytes;
    #algorithm;
    constructor(bytes, ...rest) { // (bytes, algorithm) or (bytes, offset, length, algorithm)
        const all = java.bytes(bytes);
        this.#bytes =
            rest.length === 3 ? all.slice(int(rest[0]), int(rest[0]) + int(rest[1])) : all.slice();
        if (this.#bytes.length === 0)
            fail('java.lang.IllegalArgumentException', 'Empty key');
        this.#algorithm = String(rest.at(-1));
    }
    getEncoded() { return new JavaBytes(this.#bytes); }
    getAlgorithm() { return this.#algorithm; }
    getFormat() { return 'RAW'; }
}
class IvParameterSpec {
    #iv;
    constructor(iv) { this.#iv = java.bytes(iv).slice(); }
    getIV() { return new JavaBytes(this.#iv); }
}
class Cipher {
    static signatures = {
        getInstance: 'String',
        init: 'int SecretKeySpec | int SecretKeySpec IvParameterSpec?',
        doFinal: ' | byte[]'
    };
    static construct = null;
    #transformation;
    #encrypts = true;
    #key = null;
    #iv = new JavaBytes(0);
    constructor(transformation) { this.#transformation = transformation; }
    static getInstance(transformation) {
        const [algorithm, mode = 'ECB', padding = 'PKCS5Padding'] =
            String(transformation).split('/');
        if (!/^(AES|DES|DESede)$/i.test(algorithm) || !/^(ECB|CBC|CTR|CFB|OFB)$/i.test(mode)
            || !/^(PKCS5Padding|NoPadding)$/i.test(padding))
            refuse('the transformation is not built in');
        return new Cipher([algorithm, mode, padding].join('/'));
    }
    init(mode, key, parameters) {
        if (mode !== Cipher.ENCRYPT_MODE && mode !== Cipher.DECRYPT_MODE)
            refuse('the mode neither encrypts nor decrypts');
        this.#encrypts = int(mode) === Cipher.ENCRYPT_MODE;
        this.#key = key.getEncoded();
        const [algorithm, kind] = this.#transformation.toUpperCase().split('/');
        const size = algorithm === 'AES' ? 16 : 8;
        if (algorithm === 'AES' && ![16, 24, 32].includes(this.#key.length))
            fail('java.security.InvalidKeyException',
                 `Invalid AES key length: ${this.#key.length} bytes`);
        if (parameters !== undefined && parameters !== null)
            this.#iv = parameters.getIV();
        else if (kind === 'ECB')
            this.#iv = new JavaBytes(0);
        else if (this.#encrypts)
            this.#iv = native.randomBytes(size);
        else
            fail('java.security.InvalidKeyException', 'Parameters missing');
    }
    getIV() { return this.#iv.length > 0 ? new JavaBytes(this.#iv) : null; }
    getBlockSize() { return /^AES/i.test(this.#transformation) ? 16 : 8; }
    getAlgorithm() { return this.#transformation; }
    doFinal(last) {
        if (this.#key === null)
            fail('java.lang.IllegalStateException', 'Cipher not initialized');
        return native.cipher(this.#encrypts, this.#transformation, this.#key, this.#iv,
                             last === undefined ? new JavaBytes(0) : java.bytes(last));
    }
    static ENCRYPT_MODE = 1;
    static DECRYPT_MODE = 2;
}

const Random = java.type('java.util.Random');
class SecureRandom extends Random {
    static construct = (seed) => new SecureRandom();
    static getInstance(algorithm) {
        return String(algorithm) === 'NativePRNG' ? new SecureRandom()
                                                  : refuse('the algorithm is not built in');
    }
    static getInstanceStrong() { return new SecureRandom(); }
    next(bits) {
        return native.randomBytes(4).reduce((sum, byte) => sum << 8 | byte & 0xff, 0) >> 32 - bits
            & (bits === 32 ? -1 : 2 ** bits - 1);
    }
    nextBytes(bytes) { bytes.set(native.randomBytes(bytes.length)); }
    generateSeed(count) { return native.randomBytes(int(count)); }
    getAlgorithm() { return 'NativePRNG'; }
}

java.define({
    'java.security.MessageDigest': MessageDigest,
    'java.security.SecureRandom': SecureRandom,
    'javax.crypto.Mac': Mac,
    'javax.crypto.Cipher': Cipher,
    'javax.crypto.spec.SecretKeySpec': SecretKeySpec,
    'javax.crypto.spec.IvParameterSpec': IvParameterSpec,
});
})
