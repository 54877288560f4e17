// SPDX-License-Identifier: GPL-3.0-or-later
// java.util.Objects and Optional. See classes.js.
(function(kit) {
'use strict';

const {java, listOf, boxed, javaText, same, hashOf, call} = kit;
const {Array, Number} = kit.builtIns;
const {fail} = java;

class Objects {
    static construct = null;
    static signatures = {requireNonNull: 'any | any String!'};
    static equals(a, b) { return same(boxed(a), boxed(b)); }
    static hash(...values) {
        if (values.length === 1 && values[0] === null)
            return 0; // Rhino passes it as the array.
        return listOf(values.length === 1 && typeof values[0] === 'object' && values[0] !== null
                              && typeof values[0].length === 'number'
                          ? Array.from(values[0])
                          : values)
            .hashCode();
    }
    static hashCode(value) { return hashOf(value); }
    static toString(value, fallback) {
        return (value === null || value === undefined) && fallback !== undefined
            ? java.text(fallback)
            : javaText(value);
    }
    static isNull(value) { return value === null || value === undefined; }
    static nonNull(value) { return value !== null && value !== undefined; }
    static requireNonNull(value, message) {
        return value === null || value === undefined
            ? fail('java.lang.NullPointerException', message === undefined ? null : message)
            : boxed(value);
    }
    static requireNonNullElse(value, other) { return Objects.requireNonNull(value ?? other); }
}
class Optional {
    static construct = null;
    #value;
    #kind; // Int, Long or Double for the result of a stream of numbers.
    constructor(value, kind = '') {
        this.#value = value;
        this.#kind = kind;
    }
    static make(value) { return new Optional(value === undefined ? null : boxed(value)); }
    static of(value) { return Optional.make(Objects.requireNonNull(value)); }
    static ofNullable(value) { return Optional.make(value); }
    static empty() { return Optional.make(null); }
    isPresent() { return this.#value !== null; }
    isEmpty() { return this.#value === null; }
    get() {
        return this.#value === null ? fail('java.util.NoSuchElementException', 'No value present')
                                    : this.#value;
    }
    getAsInt() { return Number(this.get()); }
    getAsDouble() { return Number(this.get()); }
    getAsLong() { return Number(this.get()); }
    orElse(other) {
        return this.#kind ? Number(this.#value ?? other) : this.#value ?? boxed(other);
    }
    orElseGet(make) { return this.#value === null ? boxed(call(make, 'get')()) : this.#value; }
    orElseThrow(make) {
        if (this.#value === null && make !== undefined) {
            const made = call(make, 'get')();
            throw made instanceof kit.JavaThrowable
                ? kit.javaExceptionOf(made)
                : kit.javaException('java.lang.ClassCastException',
                                    'The supplier did not return a Throwable');
        }
        return this.get();
    }
    ifPresent(action) {
        if (this.#value !== null)
            call(action, 'accept')(this.#value);
    }
    map(f) { return this.#value === null ? this : Optional.make(call(f, 'apply')(this.#value)); }
    filter(test) {
        return this.#value !== null && call(test, 'test')(this.#value) ? this : Optional.make(null);
    }
    hashCode() { return hashOf(this.#value); }
    equals(other) { return other instanceof Optional && same(other.#value, this.#value); }
    toString() {
        return 'Optional' + this.#kind
            + (this.#value === null ? '.empty' : '[' + javaText(this.#value) + ']');
    }
}

java.define({
    'java.util.Objects': Objects,
    'java.util.Optional': Optional,
});
})
