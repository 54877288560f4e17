// SPDX-License-Identifier: GPL-3.0-or-later
// java.util.Random and UUID. See classes.js.
(function(kit) {
'use strict';

const {native, java} = kit;
const {Array, BigInt, Math, Number, String} = kit.builtIns;
const {fail, int} = java;

const dashed = (hex) => hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
class Uuid {
    static signatures = {new: 'long long', fromString: 'String'};
    #text;
    constructor(text) { this.#text = text; }
    static construct = (high, low) => new Uuid(dashed(
        [high, low]
            .map((half) => kit.digitsOf(kit.unsignedOf(BigInt(half), 64), 16).padStart(16, '0'))
            .join('')));
    static randomUUID() { return new Uuid(native.uuid()); }
    static fromString(text) {
        if (!/^[0-9a-fA-F]{1,8}(-[0-9a-fA-F]{1,4}){3}-[0-9a-fA-F]{1,12}$/.test(String(text)))
            fail('java.lang.IllegalArgumentException', 'Invalid UUID string: ' + text);
        return new Uuid(String(text)
                            .toLowerCase()
                            .split('-')
                            .map((part, i) => part.padStart([8, 4, 4, 4, 12][i], '0'))
                            .join('-'));
    }
    static nameUUIDFromBytes(bytes) {
        const hash = Array.from(native.digest('MD5', java.bytes(bytes)), (byte) => byte & 0xff);
        hash[6] = hash[6] & 0x0f | 0x30;
        hash[8] = hash[8] & 0x3f | 0x80;
        return new Uuid(dashed(hash.map((byte) => byte.toString(16).padStart(2, '0')).join('')));
    }
    // The four signed 32-bit words.
    #words() {
        return this.#text.replace(/-/g, '').match(/.{8}/g).map((word) => parseInt16(word) | 0);
    }
    version() { return parseInt16(this.#text[14]); }
    equals(other) { return other instanceof Uuid && other.#text === this.#text; }
    compareTo(other) {
        const a = this.#words(), b = other.#words(), i = a.findIndex((word, k) => word !== b[k]);
        return i < 0 ? 0 : Math.sign(i % 2 === 0 ? a[i] - b[i] : (a[i] >>> 0) - (b[i] >>> 0));
    }
    hashCode() { return this.#words().reduce((hash, word) => hash ^ word); }
    toString() { return this.#text; }
    toJSON() { return this.#text; }
}
const parseInt16 = (digit) => Number('0x' + digit);

class Random {
    #seed;
    constructor(seed) {
        this.setSeed(seed === undefined ? Math.floor(Math.random() * 2 ** 48) : seed);
    }
    setSeed(seed) {
        this.#seed = (BigInt(Math.trunc(Number(seed))) ^ 0x5deece66dn) & (1n << 48n) - 1n;
    }
    next(bits) {
        this.#seed = this.#seed * 0x5deece66dn + 0xbn & (1n << 48n) - 1n;
        return Number(BigInt.asIntN(32, this.#seed >> BigInt(48 - bits)));
    }
    nextInt(first, second) {
        if (first === undefined)
            return this.next(32);
        const [low, high] = second === undefined ? [0, int(first)] : [int(first), int(second)];
        const bound = high - low;
        if (bound <= 0)
            fail('java.lang.IllegalArgumentException', 'bound must be positive');
        if (second !== undefined && (bound & -bound) === bound)
            return low + (this.next(32) & bound - 1);
        if ((bound & -bound) === bound)
            return low + Number(BigInt(bound) * BigInt(this.next(31)) >> 31n);
        for (;;) {
            const bits = this.next(31), value = bits % bound;
            if (bits - value + (bound - 1) <= 0x7fffffff)
                return low + value;
        }
    }
    nextLong() { return Number((BigInt(this.next(32)) << 32n) + BigInt(this.next(32))); }
    nextDouble() {
        return Number((BigInt(this.next(26)) << 27n) + BigInt(this.next(27))) / 2 ** 53;
    }
    nextFloat() { return this.next(24) / 2 ** 24; }
    nextBoolean() { return this.next(1) !== 0; }
    nextBytes(bytes) {
        for (let i = 0; i < bytes.length;)
            for (let rnd = this.next(32), n = Math.min(bytes.length - i, 4); n-- > 0; rnd >>= 8)
                bytes[i++] = rnd;
    }
}

java.define({
    'java.util.Random': Random,
    'java.util.UUID': Uuid,
});
})
