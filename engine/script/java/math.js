// SPDX-License-Identifier: GPL-3.0-or-later
// java.math: BigInteger, BigDecimal, RoundingMode, MathContext. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaBytes, define} = kit;
const {Array, BigInt, DataView, Float64Array, Map, Math, Number, String, Symbol} = kit.builtIns;
const {fail, int, unsupported} = java;

const absolute = (value) => (value < 0n ? -value : value);
const smallPowers = Array.from({length: 19}, (unused, exponent) => 10n ** BigInt(exponent));
const power = (exponent) => smallPowers[exponent] ?? 10n ** BigInt(exponent);
const digitCount = (value) => (value === 0n ? 1 : absolute(value).toString().length);

const modes =
    ['UP', 'DOWN', 'CEILING', 'FLOOR', 'HALF_UP', 'HALF_DOWN', 'HALF_EVEN', 'UNNECESSARY'];
const RoundingMode = java.enumeration('java.math.RoundingMode', modes);
const modesOfConstants = new Map(modes.map((name) => [RoundingMode[name], name]));
const modeOf = (mode) => modesOfConstants.get(mode)
    ?? modes[java.isNumber(mode) ? int(mode) : modes.indexOf(String(mode))]
    ?? fail('java.lang.IllegalArgumentException', 'Invalid rounding mode');
// Hashes the 32-bit words of the magnitude, most significant first.
const magnitudeHash = (value) => {
    const rest = absolute(value) >> 32n, word = Number(absolute(value) & 0xffffffffn);
    return Math.imul(Math.imul(31, rest === 0n ? 0 : magnitudeHash(rest)) + word | 0,
                     value < 0n ? -1 : 1);
};

// value / divisor, rounded.
const divided = (value, divisor, mode) => {
    const quotient = value / divisor, rest = value % divisor;
    if (rest === 0n)
        return quotient;
    const away = (value < 0n) !== (divisor < 0n) ? -1n : 1n;
    const twice = rest * (rest < 0n ? -2n : 2n), half = divisor < 0n ? -divisor : divisor;
    switch (mode) {
    case 'HALF_UP': return twice >= half ? quotient + away : quotient;
    case 'UP': return quotient + away;
    case 'DOWN': return quotient;
    case 'CEILING': return away > 0n ? quotient + 1n : quotient;
    case 'FLOOR': return away < 0n ? quotient - 1n : quotient;
    case 'HALF_DOWN': return twice > half ? quotient + away : quotient;
    case 'HALF_EVEN':
        return twice > half || (twice === half && quotient % 2n !== 0n) ? quotient + away
                                                                        : quotient;
    default: return fail('java.lang.ArithmeticException', 'Rounding necessary');
    }
};

const fromBytes = (bytes) => {
    let value = 0n;
    for (const byte of bytes)
        value = value << 8n | BigInt(byte & 0xff);
    return value;
};
// Java reads the digits of all writing systems.
const asciiDigits = (text, radix) => String(text).replace(/[^\0-\x7f]/g, (c) => {
    const digit = Number(java.use('java.lang.Character').digit(c, radix));
    return digit < 0 ? '?' : digit.toString(radix);
});
const fromDigits = (text, radix) => {
    if (radix < 2 || radix > 36)
        fail('java.lang.NumberFormatException', 'Radix out of range');
    const digits = asciiDigits(text, radix).toLowerCase().replace(/^[+-]/, '');
    const base = BigInt(radix);
    let value = 0n;
    if (digits === '')
        fail('java.lang.NumberFormatException', 'Zero length BigInteger');
    for (const digit of digits) {
        const number = '0123456789abcdefghijklmnopqrstuvwxyz'.indexOf(digit);
        if (number < 0 || number >= radix)
            fail('java.lang.NumberFormatException', 'For input string: "' + text + '"');
        value = value * base + BigInt(number);
    }
    return String(text)[0] === '-' ? -value : value;
};

// Converts to a number in arithmetic and to exact digits in strings.
const toPrimitive =
    (text) => function(hint) { return hint === 'string' ? text(this) : Number(text(this)); };

class BigInteger {
    static signatures = {
        new: 'String | String int | byte[] | int byte[]',
        valueOf: 'long',
        'pow shiftLeft shiftRight testBit': 'int',
    };
    static implements = ['java.lang.Number', 'java.lang.Comparable'];
    #value;
    constructor(first, second) {
        if (typeof first === 'bigint')
            this.#value = first;
        else if (java.isString(first))
            this.#value = fromDigits(first, second === undefined ? 10 : int(second));
        else if (second !== undefined) {
            const magnitude = fromBytes(java.bytes(second));
            if (Math.abs(first) > 1 || (first === 0 && magnitude !== 0n))
                fail('java.lang.NumberFormatException', 'Invalid signum value');
            this.#value = BigInt(first) * magnitude;
        } else if (first.length === 0)
            fail('java.lang.NumberFormatException', 'Zero length BigInteger');
        else
            this.#value = BigInt.asIntN(8 * first.length, fromBytes(java.bytes(first)));
    }
    static of(value) { return value instanceof BigInteger ? value.#value : BigInt(String(value)); }
    static valueOf(value) { return new BigInteger(BigInt(Math.trunc(Number(value)))); }
    add(other) { return new BigInteger(this.#value + BigInteger.of(other)); }
    subtract(other) { return new BigInteger(this.#value - BigInteger.of(other)); }
    multiply(other) { return new BigInteger(this.#value * BigInteger.of(other)); }
    divide(other) { return new BigInteger(this.#value / this.#divisor(other)); }
    remainder(other) { return new BigInteger(this.#value % this.#divisor(other)); }
    mod(other) {
        const m = BigInteger.of(other);
        if (m <= 0n)
            fail('java.lang.ArithmeticException', 'BigInteger: modulus not positive');
        return new BigInteger((this.#value % m + m) % m);
    }
    #divisor(other) {
        const value = BigInteger.of(other);
        return value === 0n ? fail('java.lang.ArithmeticException', 'BigInteger divide by zero')
                            : value;
    }
    modPow(exponent, modulus) {
        let base = this.mod(modulus).#value, left = BigInteger.of(exponent), result = 1n;
        const m = BigInteger.of(modulus);
        if (left < 0n)
            unsupported('java.math.BigInteger.modPow', [exponent, modulus]);
        for (result %= m; left > 0n; left >>= 1n, base = base * base % m) {
            if (left & 1n)
                result = result * base % m;
        }
        return new BigInteger(result);
    }
    pow(exponent) {
        if (exponent < 0)
            fail('java.lang.ArithmeticException', 'Negative exponent');
        return new BigInteger(this.#value ** BigInt(int(exponent)));
    }
    gcd(other) {
        let a = absolute(this.#value), b = absolute(BigInteger.of(other));
        while (b !== 0n)
            [a, b] = [b, a % b];
        return new BigInteger(a);
    }
    negate() { return new BigInteger(-this.#value); }
    abs() { return new BigInteger(absolute(this.#value)); }
    signum() { return this.#value > 0n ? 1 : this.#value < 0n ? -1 : 0; }
    and(other) { return new BigInteger(this.#value & BigInteger.of(other)); }
    or(other) { return new BigInteger(this.#value | BigInteger.of(other)); }
    xor(other) { return new BigInteger(this.#value ^ BigInteger.of(other)); }
    not() { return new BigInteger(~this.#value); }
    shiftLeft(bits) { return new BigInteger(this.#value << BigInt(int(bits))); }
    shiftRight(bits) { return new BigInteger(this.#value >> BigInt(int(bits))); }
    testBit(bit) {
        if (bit < 0)
            fail('java.lang.ArithmeticException', 'Negative bit address');
        return (this.#value >> BigInt(int(bit)) & 1n) === 1n;
    }
    bitLength() {
        return kit.digitsOf(this.#value < 0n ? ~this.#value : this.#value, 2)
            .replace(/^0$/, '')
            .length;
    }
    max(other) { return this.compareTo(other) >= 0 ? this : other; }
    min(other) { return this.compareTo(other) <= 0 ? this : other; }
    compareTo(other) {
        const b = BigInteger.of(other);
        return this.#value < b ? -1 : this.#value > b ? 1 : 0;
    }
    equals(other) { return other instanceof BigInteger && other.#value === this.#value; }
    hashCode() { return magnitudeHash(this.#value); }
    intValue() { return Number(BigInt.asIntN(32, this.#value)); }
    longValue() { return Number(BigInt.asIntN(64, this.#value)); }
    doubleValue() { return Number(this.#value); }
    toByteArray() {
        const length = Math.floor(kit.digitsOf(this.#value < 0n ? ~this.#value : this.#value, 2)
                                      .replace(/^0$/, '')
                                      .length
                                  / 8)
            + 1;
        let rest = kit.unsignedOf(this.#value, 8 * length);
        const bytes = new JavaBytes(length);
        for (let i = length - 1; i >= 0; --i, rest >>= 8n)
            bytes[i] = Number(rest & 0xffn);
        return bytes;
    }
    toString(radix) {
        return kit.digitsOf(this.#value, radix >= 2 && radix < 37 ? int(radix) : 10);
    }
    valueOf() { return Number(this.#value); }
    // Text keeps the digits that a number would round.
    toJSON() { return Number.isSafeInteger(this.valueOf()) ? this.valueOf() : String(this); }
    static ZERO = new BigInteger(0n);
    static ONE = new BigInteger(1n);
    static TWO = new BigInteger(2n);
    static TEN = new BigInteger(10n);
}
define(BigInteger.prototype,
       {[Symbol.toPrimitive]: toPrimitive((value) => BigInteger.of(value).toString())});

// Every double has an exact decimal expansion.
const exactDouble = (number) => {
    if (!Number.isFinite(number))
        fail('java.lang.NumberFormatException', 'Infinite or NaN');
    const bits = new DataView(new Float64Array([number]).buffer).getBigUint64(0, true);
    const biased = Number(bits >> 52n & 0x7ffn);
    const fraction = bits & 0xfffffffffffffn | (biased === 0 ? 0n : 1n << 52n);
    let exponent = (biased || 1) - 1075, value = bits >> 63n ? -fraction : fraction;
    while (exponent < 0 && value !== 0n && value % 2n === 0n) {
        value /= 2n;
        ++exponent;
    }
    if (value === 0n)
        return [0n, 0];
    return exponent >= 0 ? [value << BigInt(exponent), 0]
                         : [value * 5n ** BigInt(-exponent), -exponent];
};
const parsed = (text) => {
    const found = /^([+-]?)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/.exec(asciiDigits(text, 10));
    if (!found || (found[2] === '' && !found[3]))
        fail(
            'java.lang.NumberFormatException',
            'Character ' + (/[^0-9.+-]/.exec(text) || ['array'])[0]
                + ' is neither a decimal digit number, decimal point, nor "e" notation exponential mark.');
    const [, sign, whole, fraction = '', exponent = '0'] = found;
    if (Math.abs(Number(exponent)) > 100000)
        fail('java.lang.NumberFormatException', 'Too large an exponent');
    return [BigInt(sign + whole + fraction), fraction.length - Number(exponent)];
};
const stripped = (value, scale, least) => {
    while (value !== 0n && scale > least && value % 10n === 0n) {
        value /= 10n;
        --scale;
    }
    return value === 0n ? [0n, Math.max(0, least)] : [value, scale];
};

class MathContext {
    static signatures = {
        new: 'Object | int object',
    };
    constructor(precision, mode) {
        if (!java.isNumber(precision))
            unsupported('new java.math.MathContext', [precision]);
        if (precision < 0)
            fail('java.lang.IllegalArgumentException', 'Digits < 0');
        define(this, {digits: int(precision), mode: mode === undefined ? 'HALF_UP' : modeOf(mode)});
    }
    equals(other) {
        return other instanceof MathContext && other.digits === this.digits
            && other.mode === this.mode;
    }
    getPrecision() { return this.digits; }
    getRoundingMode() { return java.use('java.math.RoundingMode')[this.mode]; }
    toString() { return 'precision=' + this.digits + ' roundingMode=' + this.mode; }
    static DECIMAL32 = new MathContext(7, 'HALF_EVEN');
    static DECIMAL64 = new MathContext(16, 'HALF_EVEN');
    static DECIMAL128 = new MathContext(34, 'HALF_EVEN');
    static UNLIMITED = new MathContext(0, 'HALF_UP');
}

class BigDecimal {
    static signatures = {
        new:
            'String | double | object | char[] | char[] object | String object | double object | object object | object int',
        valueOf: 'double | long int',
        'pow movePointLeft movePointRight': 'int',
        setScale: 'int | int any',
    };
    static implements = ['java.lang.Number', 'java.lang.Comparable'];
    #value; // unscaled
    #scale;
    constructor(value, scale) {
        this.#value = value;
        this.#scale = scale;
    }
    static construct = (first, second) => {
        const small = typeof first === 'string' ? native.smallUnscaled(first) : null;
        let made;
        if (small !== null) {
            const point = first.indexOf('.');
            made = new BigDecimal(small, point < 0 ? 0 : first.length - point - 1);
        } else if (first instanceof BigInteger) {
            made = new BigDecimal(BigInteger.of(first), java.isNumber(second) ? int(second) : 0);
        } else if (java.isNumber(first)) {
            made = new BigDecimal(...exactDouble(Number(first)));
        } else {
            made = new BigDecimal(...parsed(
                first instanceof kit.JavaChars ? String.fromCharCode(...first) : String(first)));
        }
        return second && second instanceof MathContext ? made.round(second) : made;
    };
    static of(value) {
        return value instanceof BigDecimal
            ? value
            : BigDecimal.construct(java.isNumber(value) ? String(Number(value)) : value);
    }
    static valueOf(value, scale) {
        if (scale !== undefined)
            return new BigDecimal(BigInt(Math.trunc(value)), int(scale));
        return BigDecimal.construct(native.javaNumberText(Number(value)));
    }
    // These are static because a private method would add a property to each object.
    static #valueAt(decimal, scale) {
        return scale > decimal.#scale ? decimal.#value * power(scale - decimal.#scale)
                                      : decimal.#value;
    }
    static #made(value, scale, context) {
        const made = new BigDecimal(value, scale);
        return context ? made.round(context) : made;
    }
    static #sum(a, b, sign, context) {
        const scale = Math.max(a.#scale, b.#scale);
        return BigDecimal.#made(
            BigDecimal.#valueAt(a, scale) + sign * BigDecimal.#valueAt(b, scale), scale, context);
    }
    add(other, context) { return BigDecimal.#sum(this, BigDecimal.of(other), 1n, context); }
    subtract(other, context) { return BigDecimal.#sum(this, BigDecimal.of(other), -1n, context); }
    multiply(other, context) {
        const by = BigDecimal.of(other);
        return BigDecimal.#made(this.#value * by.#value, this.#scale + by.#scale, context);
    }
    divide(other, second, third) {
        const by = BigDecimal.of(other);
        const mode =
            second === undefined || second instanceof MathContext ? null : modeOf(third ?? second);
        if (by.#value === 0n)
            fail('java.lang.ArithmeticException',
                 this.#value === 0n ? 'Division undefined' : 'Division by zero');
        if (second instanceof MathContext && second.digits > 0) {
            const extra = second.digits + 3 + digitCount(by.#value) - digitCount(this.#value);
            const shift = Math.max(0, extra);
            // An extra digit records a nonzero remainder so that rounding is correct.
            const shifted = this.#value * power(shift);
            const quotient = shifted / by.#value * 10n
                + (shifted % by.#value === 0n                ? 0n
                       : (shifted < 0n) === (by.#value < 0n) ? 1n
                                                             : -1n);
            const result =
                new BigDecimal(quotient, this.#scale - by.#scale + shift + 1).round(second);
            if (result.multiply(by).compareTo(this) !== 0) // Only an exact result loses its zeros.
                return result;
            const [value, scale] = stripped(result.#value, result.#scale, this.#scale - by.#scale);
            return new BigDecimal(value, value === 0n ? this.#scale - by.#scale : scale);
        }
        if (mode !== null) {
            const scale = third === undefined ? this.#scale : int(second);
            const shift = scale - this.#scale + by.#scale;
            return new BigDecimal(shift >= 0
                                      ? divided(this.#value * power(shift), by.#value, mode)
                                      : divided(this.#value, by.#value * power(-shift), mode),
                                  scale);
        }
        // The quotient terminates only if the reduced divisor has no prime factors other than 2
        // and 5.
        const preferred = this.#scale - by.#scale;
        let rest = absolute(by.#value), digits = 0;
        for (const factor of [2n, 5n]) {
            let count = 0;
            for (; rest % factor === 0n; rest /= factor)
                ++count;
            digits = Math.max(digits, count);
        }
        const shifted = this.#value * power(digits);
        if (shifted % by.#value !== 0n)
            fail('java.lang.ArithmeticException',
                 'Non-terminating decimal expansion; no exact representable decimal result.');
        const [value, scale] = stripped(shifted / by.#value, preferred + digits, preferred);
        return scale < preferred ? new BigDecimal(value * power(preferred - scale), preferred)
                                 : new BigDecimal(value, value === 0n ? preferred : scale);
    }
    divideToIntegralValue(other) {
        const preferred = this.#scale - BigDecimal.of(other).#scale;
        const value = this.divide(other, 0, 'DOWN').#value;
        return preferred >= 0 || value === 0n
            ? new BigDecimal(value * power(Math.max(0, preferred)), preferred)
            : new BigDecimal(...stripped(value, 0, preferred));
    }
    remainder(other) { return this.subtract(this.divideToIntegralValue(other).multiply(other)); }
    pow(exponent) {
        if (exponent < 0)
            fail('java.lang.ArithmeticException', 'Invalid operation');
        return new BigDecimal(this.#value ** BigInt(int(exponent)), this.#scale * int(exponent));
    }
    negate() { return new BigDecimal(-this.#value, this.#scale); }
    abs() { return new BigDecimal(absolute(this.#value), this.#scale); }
    round(context) {
        const excess = context.digits > 0 ? digitCount(this.#value) - context.digits : 0;
        if (excess <= 0)
            return this;
        return new BigDecimal(divided(this.#value, power(excess), context.mode),
                              this.#scale - excess)
            .round(context);
    }
    setScale(scale, mode) {
        const shift = scale - this.#scale;
        const rounding = mode === undefined ? 'UNNECESSARY' : modeOf(mode);
        if (shift > 100000 || shift < -100000)
            fail('java.lang.ArithmeticException', 'Overflow');
        return new BigDecimal(shift >= 0 ? this.#value * power(shift)
                                         : divided(this.#value, power(-shift), rounding),
                              scale);
    }
    stripTrailingZeros() { return new BigDecimal(...stripped(this.#value, this.#scale, -100000)); }
    movePointLeft(places) { return this.movePointRight(-places); }
    movePointRight(places) {
        if (places === 0)
            return this;
        const scale = this.#scale - int(places);
        return scale >= 0 ? new BigDecimal(this.#value, scale)
                          : new BigDecimal(this.#value * power(-scale), 0);
    }
    scale() { return this.#scale; }
    precision() { return digitCount(this.#value); }
    unscaledValue() { return new BigInteger(this.#value); }
    signum() { return this.#value > 0n ? 1 : this.#value < 0n ? -1 : 0; }
    compareTo(other) {
        const to = BigDecimal.of(other);
        const a = BigDecimal.#valueAt(this, to.#scale), b = BigDecimal.#valueAt(to, this.#scale);
        return a < b ? -1 : a > b ? 1 : 0;
    }
    max(other) { return this.compareTo(other) >= 0 ? this : other; }
    min(other) { return this.compareTo(other) <= 0 ? this : other; }
    equals(other) {
        return other instanceof BigDecimal && other.#value === this.#value
            && other.#scale === this.#scale;
    }
    hashCode() { return Math.imul(31, magnitudeHash(this.#value)) + this.#scale | 0; }
    toBigInteger() { return new BigInteger(this.setScale(0, 'DOWN').#value); }
    intValue() { return Number(BigInt.asIntN(32, this.setScale(0, 'DOWN').#value)); }
    longValue() { return Number(BigInt.asIntN(64, this.setScale(0, 'DOWN').#value)); }
    doubleValue() { return Number(BigDecimal.text(this)); }
    floatValue() { return Math.fround(Number(BigDecimal.text(this))); }
    intValueExact() {
        const value = this.setScale(0).#value;
        return value === BigInt.asIntN(32, value)
            ? Number(value)
            : fail('java.lang.ArithmeticException', 'Overflow');
    }
    static text(decimal) { return native.decimalText(decimal.#value, decimal.#scale, false); }
    toPlainString() { return native.decimalText(this.#value, this.#scale, true); }
    toString() { return native.decimalText(this.#value, this.#scale, false); }
    valueOf() { return Number(BigDecimal.text(this)); }
    toJSON() { return this.valueOf(); }
    static ZERO = new BigDecimal(0n, 0);
    static ONE = new BigDecimal(1n, 0);
    static TEN = new BigDecimal(10n, 0);
    static ROUND_UP = 0;
    static ROUND_DOWN = 1;
    static ROUND_CEILING = 2;
    static ROUND_FLOOR = 3;
    static ROUND_HALF_UP = 4;
    static ROUND_HALF_DOWN = 5;
    static ROUND_HALF_EVEN = 6;
    static ROUND_UNNECESSARY = 7;
}
define(BigDecimal.prototype, {[Symbol.toPrimitive]: toPrimitive(BigDecimal.text)});

java.define({
    'java.math.BigInteger': BigInteger,
    'java.math.BigDecimal': BigDecimal,
    'java.math.MathContext': MathContext
});
})
