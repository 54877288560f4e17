// SPDX-License-Identifier: GPL-3.0-or-later
// java.lang and java.lang.reflect. See classes.js.
(function(kit) {
'use strict';

const {native, java, JavaThrowable, JavaArray, JavaChars, JavaList, javaTag, define, javaText} =
    kit;
const {javaString, javaDouble, javaInteger, javaLong, javaBoolean, kindOfJava, isJava} = native;
const {
    Array,
    BigInt,
    Boolean,
    Float32Array,
    Int32Array,
    Math,
    Number,
    Object,
    Proxy,
    RegExp,
    String
} = kit.builtIns;
const {fail, int, char, string, unsupported} = java;
const {isWhitespace, upperChar, lowerChar, foldCase, compareTexts} = kit.texts;

const format = java.part('javaFormat');

// Numbers

const numberFormat = (message) => fail('java.lang.NumberFormatException', message);
// Returns the value of a decimal digit of any script or of a Latin letter, or -1.
const digitOf = (c) => {
    if (/^[0-9a-zA-Z\uff21-\uff3a\uff41-\uff5a]$/.test(c))
        return Number.parseInt(c.normalize('NFKC'), 36);
    let run = 0;
    while (/\p{Nd}/u.test(String.fromCodePoint(c.codePointAt(0) - run)))
        ++run;
    return run === 0 ? -1 : (run - 1) % 10;
};
const isRadix = (radix) => radix >= 2 && radix <= 36;
// Parses an integer as a BigInt, which can hold every Java integer type.
const parseWhole = (text, radix, low, high) => {
    if (text === null)
        numberFormat('Cannot parse null string: null');
    if (!isRadix(radix))
        numberFormat(
            'radix ' + radix
            + (radix < 2 ? ' less than Character.MIN_RADIX' : ' greater than Character.MAX_RADIX'));
    const plain = radix === 10 && /^-?\d{1,18}$/.test(text) ? BigInt(text) : null;
    if (plain !== null && plain >= low && plain <= high)
        return plain;
    const digits = text.replace(/^[+-]/, '').split('').map(digitOf);
    const value = digits.reduce((sum, digit) => sum * BigInt(radix) + BigInt(digit), 0n)
        * (text[0] === '-' ? -1n : 1n);
    if (digits.length === 0 || digits.some((digit) => digit < 0 || digit >= radix) || value < low
        || value > high)
        numberFormat('For input string: "' + text + '"'
                     + (radix !== 10 ? ' under radix ' + radix : ''));
    return value;
};
const parseReal = (text) => {
    if (text === null || text === undefined)
        fail('java.lang.NullPointerException', null);
    const digits = String(text).replace(/^[\0- ]+|[\0- ]+$/g, '');
    if (/^[+-]?0x([\da-f]+\.?|[\da-f]*\.[\da-f]+)p[+-]?\d+[df]?$/i.test(digits))
        unsupported('java.lang.Double.parseDouble', [text]);
    if (digits === '')
        numberFormat('empty String');
    if (!/^[+-]?(NaN|Infinity|([0-9]+\.?[0-9]*|\.[0-9]+)([eE][+-]?[0-9]+)?[dDfF]?)$/.test(digits))
        numberFormat('For input string: "' + digits + '"');
    return Number(digits.replace(/[dDfF]$/, ''));
};
// Long.MAX_VALUE has no exact JavaScript number, so it needs special handling.
const exact = (value) => {
    const number = Math.trunc(Number(value));
    return number >= 9223372036854775807 ? 9223372036854775807n : BigInt(number);
};
const unsigned = (value, bits) => kit.unsignedOf(exact(value), bits);
// Short, Byte and Float use the boxes of Integer and Double, with the methods that differ.
const boxAs = (name, box, members) =>
    define(box, {getClass: () => kit.javaClassOf(name), ...members});
const smallBox = (name) => (value) =>
    boxAs(name, javaInteger(value), {compareTo: (other) => value - other});
const wholeType = (name, bits, box, parseName) => {
    const low = -(1n << BigInt(bits - 1)), high = (1n << BigInt(bits - 1)) - 1n;
    const type = bits === 64 ? 'long' : 'int';
    // A box holds a script number, which would change the last digits of a larger value.
    const boxOfText = (text, radix = 10) => {
        const value = parseWhole(text, radix, low, high);
        return value >= -(2n ** 53n) && value <= 2n ** 53n ? box(Number(value))
                                                           : unsupported(name + '.valueOf', [text]);
    };
    const convert = (value) => {
        const number = Math.trunc(Number(value));
        return number >= Number(low) && number <= Number(high)
            ? number
            : java.cannotConvert(value, name.slice(10).toLowerCase());
    };
    const boxOf = (value, radix) =>
        (typeof value === 'number' ? box(convert(value)) : boxOfText(value, radix));
    const kind = name.slice(name.lastIndexOf('.') + 1);
    const base = (power) => (value) => (convert(value), kit.digitsOf(unsigned(value, bits), power));
    return class {
        static signatures = {
            new: `${type} | String?`,
            valueOf: `${type} | String? | String? int`,
            [parseName]: 'String? | String? int',
            decode: 'String',
            toString: `${type} | ${type} int`,
            'toHexString toBinaryString toOctalString signum bitCount hashCode': type,
            'compare max min sum': `${type} ${type}`,
        };
        static construct = boxOf;
        static isInstance = (value) => kindOfJava(value) === kind;
        static[parseName] = (text, radix = 10) => Number(parseWhole(text, radix, low, high));
        static valueOf = boxOf;
        static decode(text) {
            const [, sign, prefix, digits] = /^([+-]?)(0x|0X|#|0(?=.))?(.*)$/s.exec(text);
            if (/^[+-]/.test(digits))
                numberFormat('Sign character in wrong position');
            return boxOfText(sign + digits, prefix === undefined ? 10 : prefix === '0' ? 8 : 16);
        }
        static toString(value, radix) {
            return kit.digitsOf(exact(convert(value)), isRadix(radix) ? radix : 10);
        }
        static toHexString = base(16);
        static toBinaryString = base(2);
        static toOctalString = base(8);
        static compare(a, b) { return bits < 32 ? a - b : Math.sign(a - b); }
        static signum(value) { return Math.sign(value); }
        static bitCount(value) {
            return unsigned(value, bits).toString(2).replace(/0/g, '').length;
        }
        static max(a, b) { return Math.max(convert(a), convert(b)); }
        static min(a, b) { return Math.min(convert(a), convert(b)); }
        static sum(a, b) { return Number(BigInt.asIntN(bits, exact(a) + exact(b))); }
        static hashCode(value) {
            return Number(
                BigInt.asIntN(32, exact(value) ^ (bits === 64 ? exact(value) >> 32n : 0n)));
        }
        static MAX_VALUE = Number(high);
        static MIN_VALUE = Number(low);
        static SIZE = bits;
        static BYTES = bits / 8;
        static TYPE = primitive({8: 'byte', 16: 'short', 32: 'int', 64: 'long'}[bits]);
    };
};
const primitive = (name) => Object.freeze({
    getName: () => javaString(name),
    getSimpleName: () => javaString(name),
    isPrimitive: () => true,
    toString: () => name,
    arrayType: kit.primitiveArrays[name]
});
// Prints the fewest digits that round to the same float.
const floatText = (value) => {
    const power = Math.floor(Math.log2(Math.abs(value)));
    if (power >= 24 && power < 63) { // Java 17 drops only a few digits of a whole number.
        const unit = 10n ** BigInt(Math.max(0, Math.floor((power - 25) * Math.log10(2))));
        const kept = (BigInt(Math.abs(value)) + unit / 2n) / unit;
        return native.javaNumberText(Math.sign(value) * Number(kept * unit));
    }
    let digits = 1;
    while (digits < 9 && Math.fround(value.toPrecision(digits)) !== value)
        ++digits;
    return native.javaNumberText(value && Number(value.toPrecision(digits)) || value);
};
const floatBox = (value) => boxAs('java.lang.Float', javaDouble(value), {
    toString: () => javaString(floatText(value)),
    [kit.builtIns.Symbol.toPrimitive]: (hint) => (hint === 'string' ? floatText(value) : value),
    hashCode: () => new Int32Array(Float32Array.of(value).buffer)[0],
});
const realType = (name, type, round, box) => class {
    static signatures = {
        'new valueOf': `${type} | String`,
        ['parse' + name]: 'String',
        'toString isNaN isInfinite isFinite': type,
        'compare max min sum': `${type} ${type}`,
    };
    static construct = (value) => box(round(typeof value === 'string' ? parseReal(value) : value));
    static isInstance = (value) => name === 'Double' && kindOfJava(value) === name;
    static['parse' + name] = (text) => round(parseReal(text));
    static valueOf = this.construct;
    static toString(value) { return String(box(value)); }
    static isNaN(value) { return Number.isNaN(Number(value)); }
    static isInfinite(value) { return Math.abs(Number(value)) === Infinity; }
    static isFinite(value) { return Number.isFinite(Number(value)); }
    static compare = kit.compareNumbers;
    static max(a, b) { return Math.max(a, b); }
    static min(a, b) { return Math.min(a, b); }
    static sum(a, b) { return round(Number(a) + Number(b)); }
    static MAX_VALUE = name === 'Float' ? 3.4028234663852886e38 : Number.MAX_VALUE;
    static MIN_VALUE = name === 'Float' ? 1.401298464324817e-45 : Number.MIN_VALUE;
    static POSITIVE_INFINITY = Infinity;
    static NEGATIVE_INFINITY = -Infinity;
    static NaN = NaN;
    static TYPE = primitive(name.toLowerCase());
};

class JavaBooleanType {
    static construct = (value) => javaBoolean(String(value).toLowerCase() === 'true');
    static isInstance = (value) => kindOfJava(value) === 'Boolean';
    static TRUE = javaBoolean(true);
    static FALSE = javaBoolean(false);
    static parseBoolean(value) { return String(value).toLowerCase() === 'true'; }
    static valueOf(value) { return javaBoolean(String(value).toLowerCase() === 'true'); }
    static toString(value) { return String(value); }
    static logicalAnd(a, b) { return Boolean(a && b); }
    static logicalOr(a, b) { return Boolean(a || b); }
    static TYPE = primitive('boolean');
}

const isCodePoint = (value) => typeof value === 'string' || (value >= 0 && value <= 0x10ffff);
const charText = (value) =>
    (typeof value === 'string' ? value
         : isCodePoint(value)
         ? String.fromCodePoint(value)
         : fail('java.lang.IllegalArgumentException',
                'Not a valid Unicode code point: 0x' + (value >>> 0).toString(16).toUpperCase()));
const charTest = (pattern) => (value) => isCodePoint(value) && pattern.test(charText(value));
const changedCase = (change) => (value) =>
    (isCodePoint(value) ? change(charText(value)).codePointAt(0) : value);
class Character {
    static signatures = {
        'isDigit isLetter isLetterOrDigit isAlphabetic isUpperCase isLowerCase isWhitespace':
            'char | int',
        'isSpaceChar isISOControl toUpperCase toLowerCase getNumericValue toChars': 'char | int',
        toString: ' | char | int',
        digit: 'char int | int int',
        forDigit: 'int int',
        'new valueOf': 'char',
        compare: 'char char',
    };
    static implements = ['java.lang.Comparable'];
    #code;
    constructor(value) { this.#code = char(value); }
    charValue() { return this.#code; }
    valueOf() { return String.fromCharCode(this.#code); }
    toString() { return String.fromCharCode(this.#code); }
    equals(other) { return other instanceof Character && other.charValue() === this.#code; }
    compareTo(other) { return this.#code - char(other); }
    hashCode() { return this.#code; }
    static isDigit = charTest(/^\p{Nd}$/u);
    static isLetter = charTest(/^\p{L}$/u);
    static isLetterOrDigit = charTest(/^[\p{L}\p{Nd}]$/u);
    static isAlphabetic = charTest(/^\p{Alphabetic}$/u);
    static isUpperCase = charTest(/^\p{Uppercase}$/u);
    static isLowerCase = charTest(/^\p{Lowercase}$/u);
    static isWhitespace = charTest({test: isWhitespace});
    static isSpaceChar = charTest(/^[\p{Zs}\u2028\u2029]$/u);
    static isISOControl = charTest(/^[\0-\x1f\x7f-\x9f]$/);
    static toUpperCase = changedCase(upperChar);
    static toLowerCase = changedCase(lowerChar);
    static getNumericValue(value) {
        if (isCodePoint(value) && /[\p{Nl}\p{No}]/u.test(charText(value)))
            unsupported('java.lang.Character.getNumericValue', [value]);
        return Character.digit(value, 36);
    }
    static digit(value, radix) {
        const digit = isCodePoint(value) && isRadix(radix) ? digitOf(charText(value)) : -1;
        return digit < radix ? digit : -1;
    }
    static forDigit(digit, radix) {
        return isRadix(radix) && digit >= 0 && digit < radix ? digit.toString(36).charCodeAt(0) : 0;
    }
    // As in Java, there is one object for each ASCII character, which makes == true for them.
    static #ascii = [];
    static valueOf(value) {
        const code = char(value);
        return code < 128 ? Character.#ascii[code] ??= new Character(code) : new Character(code);
    }
    static toString(value) { return charText(value); }
    static toChars(value) { return java.chars(charText(value)); }
    static compare(a, b) { return char(a) - char(b); }
    static MAX_VALUE = 0xffff;
    static MIN_VALUE = 0;
    static TYPE = primitive('char');
}

// Strings

const textOfChars = (chars) => Array.from(chars, (code) => String.fromCharCode(code)).join('');
const checkRange = (exception, start, end, length) => {
    if (start < 0 || start > end || end > length)
        fail('java.lang.' + exception, 'start ' + start + ', end ' + end + ', length ' + length);
};
const rangeOf = (array, offset = 0, count = array.length) => {
    checkRange('StringIndexOutOfBoundsException', offset, offset + count, array.length);
    return count === array.length ? array : array.slice(offset, offset + count);
};
const newString = (value = '', ...rest) => {
    if (typeof value === 'string')
        return javaString(value);
    if (rest.length === 3)
        native.bytes('', rest[2]); // Java looks up the character set first.
    const range = rest.length >= 2 ? rangeOf(value, rest[0], rest[1]) : value;
    return javaString(value instanceof JavaChars
                          ? textOfChars(range)
                          : native.textOfBytes(range, rest.length === 1 ? rest[0] : rest[2]));
};
const joined = (separator, parts) => {
    const items = parts.length === 1 && typeof parts[0] === 'object' && parts[0] !== null
        ? Array.from(parts[0])
        : parts;
    const wrong = items.find((item) => isJava(item) && !java.isString(item));
    if (wrong !== undefined)
        fail('java.lang.ClassCastException',
             'class java.lang.' + kindOfJava(wrong)
                 + ' cannot be cast to class java.lang.CharSequence');
    return items.map(String).join(separator);
};
// Java's deprecated constructors take a number where the others take a character set.
const charsetName = (args) =>
    (args.length % 2 === 0 && args.length > 0 && typeof args.at(-1) === 'number'
         ? unsupported('new java.lang.String', args)
         : args);
class JavaStringType {
    static signatures = {
        new:
            ' | String | char[] | char[] int int | byte[] | byte[] String | byte[] int | byte[] int int | byte[] int int String | byte[] int int int',
        valueOf: 'any! | char[] int int',
        copyValueOf: 'char[] | char[] int int',
        join: 'CharSequence Iterable! | CharSequence String?...',
        format: 'String any... | object any...',
    };
    static construct = (...args) =>
        (args.length === 1 && typeof args[0] === 'string' ? javaString(args[0])
                                                          : newString(...charsetName(args)));
    static isInstance = (value) => kindOfJava(value) === 'String';
    static valueOf(value, offset, count) {
        return value instanceof JavaChars ? textOfChars(rangeOf(value, offset, count))
                                          : javaText(value);
    }
    static copyValueOf(value, offset, count) { return textOfChars(rangeOf(value, offset, count)); }
    static join(separator, ...parts) { return joined(separator, parts); }
    static format(first, ...args) {
        if (typeof first === 'string')
            return format(first, args);
        if (typeof first.getLanguage !== 'function')
            return format(String(first), args);
        return /^(en(_US|_GB|_CA)?)?$/.test(String(first))
            ? format(args[0], args.slice(1))
            : unsupported('java.lang.String.format', [first, ...args]);
    }
    static CASE_INSENSITIVE_ORDER =
        Object.freeze({compare: (a, b) => compareTexts(foldCase(String(a)), foldCase(String(b)))});
}

// Keeps the text in pieces so that appending does not copy it.
class StringBuilder {
    static signatures = {
        new: ' | String | int',
        append: 'any! | char[] int int | CharSequence! int int',
        insert: 'int any!',
        'appendCodePoint ensureCapacity setLength charAt deleteCharAt': 'int',
        setCharAt: 'int char',
        'delete subSequence': 'int int',
        replace: 'int int String?',
        'indexOf lastIndexOf': 'String | String int',
        substring: 'int | int int',
        compareTo: 'object',
    };
    static implements = ['java.lang.CharSequence', 'java.lang.Appendable'];
    #pieces = [];
    #length = 0;
    constructor(text) {
        if (typeof text === 'number' && text < 0)
            fail('java.lang.NegativeArraySizeException', String(text));
        this.#set(typeof text === 'string' ? text : '');
    }
    #set(text) {
        this.#pieces = [text];
        this.#length = text.length;
        return this;
    }
    #text() {
        if (this.#pieces.length > 1)
            this.#pieces = [this.#pieces.join('')];
        return this.#pieces[0];
    }
    append(value, start, end) {
        let text = typeof value === 'string' ? value : JavaStringType.valueOf(value);
        if (end !== undefined) {
            const last = value instanceof JavaChars ? start + end : end;
            checkRange('IndexOutOfBoundsException', start, last, text.length);
            text = text.slice(start, last);
        }
        this.#pieces.push(text);
        this.#length += text.length;
        return this;
    }
    appendCodePoint(code) { return this.append(charText(code)); }
    insert(index, value) {
        this.#check(index, this.#length);
        const text = this.#text();
        return this.#set(text.slice(0, index) + JavaStringType.valueOf(value) + text.slice(index));
    }
    #check(index, limit) {
        if (!(index >= 0 && index <= limit))
            fail('java.lang.StringIndexOutOfBoundsException',
                 'index ' + index + ',length ' + this.#length);
    }
    reverse() { return this.#set(Array.from(this.#text()).reverse().join('')); }
    length() { return this.#length; }
    ensureCapacity(capacity) {}
    trimToSize() {}
    setLength(length) {
        this.#check(length, Infinity);
        this.#set(this.#text().slice(0, length).padEnd(length, '\0'));
    }
    charAt(index) {
        this.#check(index, this.#length - 1);
        return this.#text().charCodeAt(index);
    }
    setCharAt(index, c) {
        this.#check(index, this.#length - 1);
        const text = this.#text();
        this.#set(text.slice(0, index) + String.fromCharCode(char(c))
                  + text.slice(Number(index) + 1));
    }
    deleteCharAt(index) {
        this.#check(index, this.#length - 1);
        return this.delete(index, Number(index) + 1);
    }
    delete(start, end) { return this.replace(start, end, ''); }
    replace(start, end, value) {
        checkRange('StringIndexOutOfBoundsException', start, Math.min(end, this.#length),
                   this.#length);
        if (value === null)
            fail('java.lang.NullPointerException', null);
        return this.#set(this.#text().slice(0, start) + value + this.#text().slice(end));
    }
    indexOf(part, from) { return this.#text().indexOf(String(part), from); }
    lastIndexOf(part, from) { return from < 0 ? -1 : this.#text().lastIndexOf(part, from); }
    substring(start, end) {
        const last = end === undefined ? this.#length : Number(end);
        checkRange('StringIndexOutOfBoundsException', start, last, this.#length);
        return this.#text().slice(start, last);
    }
    subSequence(start, end) { return this.substring(start, end); }
    isEmpty() { return this.#length === 0; }
    compareTo(other) { return compareTexts(this.#text(), String(other)); }
    toString() { return this.#text(); }
}
class StringBuffer extends StringBuilder {
    static signatures = StringBuilder.signatures;
}

// The system

const exactly = (operation) => (a, b) => {
    const result = operation(exact(a), exact(b));
    return result === BigInt.asIntN(64, result)
        ? Number(result)
        : fail('java.lang.ArithmeticException', 'long overflow');
};
const floorMod = (a, b) =>
    (b === 0n ? fail('java.lang.ArithmeticException', '/ by zero') : (a % b + b) % b);
const javaMath = {
    random: Math.random,
    PI: Math.PI,
    E: Math.E,
    round: (x) => kit.saturated(Math.round(x), 2 ** 63),
    rint: (x) => {
        const r = Math.round(x);
        return Math.abs(x % 1) === 0.5 && r % 2 !== 0 ? r - 1 : r;
    },
    floorMod: exactly(floorMod),
    floorDiv: exactly((a, b) => (a - floorMod(a, b)) / b),
    signum: Math.sign,
    // The arithmetic operators round correctly, which the C library's pow() does not always do.
    pow: (x, y) => (y === 2        ? x * x
                        : y === -1 ? 1 / x
                                   : x ** y),
    toRadians: (x) => x * (Math.PI / 180),
    toDegrees: (x) => x * (180 / Math.PI),
    addExact: exactly((a, b) => a + b),
    subtractExact: exactly((a, b) => a - b),
    multiplyExact: exactly((a, b) => a * b),
    toIntExact: (a) =>
        (a === (a | 0) ? a : fail('java.lang.ArithmeticException', 'integer overflow')),
};
// The trigonometric functions are left out, because the C library's often differ in the last digit.
const unary = 'abs floor ceil sqrt exp log log10';
const binary = 'max min';
for (const name of (unary + ' ' + binary).split(' '))
    javaMath[name] = Math[name];
class JavaMath {
    static signatures = {
        random: '',
        [unary + ' round rint signum toRadians toDegrees']: 'double',
        [binary + ' pow']: 'double double',
        'floorMod floorDiv addExact subtractExact multiplyExact': 'long long',
        toIntExact: 'long',
    };
    static construct = null;
}
define(JavaMath, javaMath);

const printed = (level) => Object.freeze({
    println: (value) => native.log(level, value === undefined ? '' : javaText(value)),
    print: (value) => native.log(level, javaText(value)),
    printf: (pattern, ...args) => native.log(level, format(pattern, args)),
    flush() {},
});
const properties = () => ({
    'file.separator': '/',
    'path.separator': ':',
    'line.separator': '\n',
    'file.encoding': 'UTF-8',
    'os.name': 'Linux',
    'java.io.tmpdir': '/tmp',
    'user.dir': native.workingDirectory(),
    'user.home': native.environment('HOME') || '/',
    'user.name': native.environment('USER') || '',
    'user.timezone': native.localZone(),
});
class System {
    static construct = null;
    static currentTimeMillis() { return native.uniqueTime(); }
    static nanoTime() { return native.nanoTime(); }
    static getenv(name) {
        if (name === undefined)
            return java.use('java.util.HashMap')(native.environmentAll());
        return native.environment(String(name));
    }
    static getProperty(name, fallback) {
        if (name === null || name === undefined)
            fail('java.lang.NullPointerException', "key can't be null");
        const found = properties()[String(name)];
        return found !== undefined ? found : fallback === undefined ? null : string(fallback);
    }
    static lineSeparator() { return '\n'; }
    static identityHashCode(value) { return value === null ? 0 : java.identityHash(value); }
    static arraycopy(from, start, to, at, count) {
        if (start < 0 || at < 0 || start + count > from.length || at + count > to.length)
            fail('java.lang.ArrayIndexOutOfBoundsException',
                 'arraycopy: last source index ' + (start + count) + ' out of bounds for length '
                     + from.length);
        const part = Array.prototype.slice.call(from, start, start + count);
        part.forEach((item, i) => { to[at + i] = item; });
    }
    static gc() {}
    static exit(status) { fail('java.lang.SecurityException', 'A script may not end the program'); }
    static out = printed(1);
    static err = printed(3);
}

const interruption = (millis) => {
    if (millis < 0)
        fail('java.lang.IllegalArgumentException', 'timeout value is negative');
    native.sleep(millis);
};
// Represents the current thread. Scripts cannot start threads.
class Thread {
    static construct = (...args) => kit.calls.refuse('a script cannot start threads');
    static sleep(millis, nanos) {
        interruption(Number(millis) + (nanos === undefined ? 0 : nanos / 1e6));
    }
    static currentThread() { return new Thread(); }
    static interrupted() { return false; }
    static yield() {}
    getName() { return native.threadName(); }
    getId() { return 1; }
    getPriority() { return 5; }
    isInterrupted() { return false; }
    isAlive() { return true; }
    isDaemon() { return false; }
    interrupt() {}
    getStackTrace() { return java.array([]); }
    toString() { return 'Thread[' + native.threadName() + ',5,main]'; }
    static MIN_PRIORITY = 1;
    static NORM_PRIORITY = 5;
    static MAX_PRIORITY = 10;
}

class JavaObject {
    static isInstance = (value) => isJava(value)
        || (value !== null && typeof value === 'object'
            && (value[javaTag] !== undefined || value instanceof JavaList
                || value instanceof JavaThrowable || value.isJavaMap === true));
    toString() { return 'java.lang.Object@' + java.identityHash(this).toString(16); }
}
class Class {
    static construct = null;
    static forName(name) {
        const type = java.use(String(name));
        if (!type && kit.native.isStandardClass(String(name)))
            kit.warnOnce('Class.forName() did not find a class. If OIE has it, set Java to JVM.');
        return type ? kit.javaClassOf(String(name))
                    : fail('java.lang.ClassNotFoundException', String(name));
    }
}

// int[] is a typed array; an array of objects converts what is put into it.
const elementOf = (name) => {
    if (name === 'java.lang.String')
        return (value) =>
                   (value === null || value === undefined ? null : javaString(String(value)));
    if (/^java\.lang\.(Integer|Long|Short|Byte|Float|Character)$/.test(name))
        return (value) => (value === null ? null : java.use(name)(value));
    return java.boxed;
};
const objectArray = (name, length) => {
    const convert = elementOf(name);
    const inRange = (array, key) => typeof key === 'string' && /^\d+$/.test(key);
    return new Proxy(
        define(new JavaArray(new Array(int(length)).fill(null)), {elementClass_: name}), {
            __proto__: null,
            set(array, key, value) {
                if (inRange(array, key) && Number(key) >= array.length)
                    fail('java.lang.ArrayIndexOutOfBoundsException',
                         'Index ' + key + ' out of bounds for length ' + array.length);
                array[key] = inRange(array, key) ? array.checkElement_(convert(value)) : value;
                return true;
            },
        });
};
class ReflectArray {
    static construct = null;
    static newInstance(type, ...lengths) {
        const name = type.arrayType ? '' : java.nameOf(type) || String(type.getName());
        if (lengths.length > 1)
            return java.array(
                Array.from({length: int(lengths[0])},
                           () => ReflectArray.newInstance(type, ...lengths.slice(1))));
        if (name !== '')
            return objectArray(name, lengths[0]);
        return new type.arrayType(int(lengths[0]));
    }
    static getLength(array) { return array.length; }
    static get(array, index) { return array[index]; }
    static set(array, index, value) { array[index] = value; }
}

// Processes (process_natives.cpp). They are killed if the run is halted.
const words = (command) =>
    (java.isString(command) ? String(command).trim().split(/\s+/) : Array.from(command, String));
const started = (command, environment, directory) => {
    const id = native.startProcess(command, environment, directory);
    const {fileStreams} = java.type('java.io.FileInputStream');
    return new Process(id, fileStreams(id));
};
class Process {
    static construct = null;
    #id;
    #streams;
    constructor(id, streams) {
        this.#id = id;
        this.#streams = streams;
    }
    getInputStream() { return this.#streams.output(); }
    getErrorStream() { return this.#streams.error(); }
    getOutputStream() { return this.#streams.input(); }
    waitFor(timeout, unit) {
        const status =
            native.waitForProcess(this.#id, timeout === undefined ? -1 : unit.toMillis(timeout));
        return timeout === undefined ? status : status !== null;
    }
    exitValue() {
        const status = native.waitForProcess(this.#id, 0);
        return status === null
            ? fail('java.lang.IllegalThreadStateException', 'process has not exited')
            : status;
    }
    isAlive() { return native.waitForProcess(this.#id, 0) === null; }
    destroy() { native.killProcess(this.#id); }
    destroyForcibly() {
        native.killProcess(this.#id);
        return this;
    }
}
class Runtime {
    static construct = null;
    static getRuntime() { return new Runtime(); }
    exec(command, environment, directory) {
        return started(words(command), environment ? Array.from(environment, String) : null,
                       directory ? String(directory) : null);
    }
    availableProcessors() { return native.processorCount(); }
    totalMemory() { return native.memoryLimit(); }
    maxMemory() { return native.memoryLimit(); }
    freeMemory() { return native.memoryLeft(); }
    gc() {}
}

java.throwables({
    'java.lang.Throwable': '',
    'java.lang.Exception': 'java.lang.Throwable',
    'java.lang.Error': 'java.lang.Throwable',
    'java.lang.RuntimeException': 'java.lang.Exception',
    'java.lang.IllegalArgumentException': 'java.lang.RuntimeException',
    'java.lang.IllegalStateException': 'java.lang.RuntimeException',
    'java.lang.NullPointerException': 'java.lang.RuntimeException',
    'java.lang.UnsupportedOperationException': 'java.lang.RuntimeException',
    'java.lang.NumberFormatException': 'java.lang.IllegalArgumentException',
    'java.lang.IndexOutOfBoundsException': 'java.lang.RuntimeException',
    'java.lang.StringIndexOutOfBoundsException': 'java.lang.IndexOutOfBoundsException',
    'java.lang.ArrayIndexOutOfBoundsException': 'java.lang.IndexOutOfBoundsException',
    'java.lang.NegativeArraySizeException': 'java.lang.RuntimeException',
    'java.lang.ArithmeticException': 'java.lang.RuntimeException',
    'java.lang.ArrayStoreException': 'java.lang.RuntimeException',
    'java.lang.ClassCastException': 'java.lang.RuntimeException',
    'java.lang.ClassNotFoundException': 'java.lang.Exception',
    'java.lang.InterruptedException': 'java.lang.Exception',
    'java.lang.SecurityException': 'java.lang.RuntimeException',
    'java.lang.CloneNotSupportedException': 'java.lang.Exception',
    'java.lang.OutOfMemoryError': 'java.lang.Error',
    'java.lang.IllegalThreadStateException': 'java.lang.IllegalArgumentException',
});
java.interfaces({
    'java.lang.Runnable': {method: 'run'},
    'java.lang.Comparable': {method: 'compareTo', isInstance: isJava},
    'java.lang.Iterable': {method: 'iterator', isInstance: (value) => value instanceof JavaList},
    'java.lang.CharSequence': {isInstance: (value) => kindOfJava(value) === 'String'},
    'java.lang.Appendable': {},
    'java.lang.AutoCloseable': {method: 'close'},
    'java.lang.Number': {
        isInstance: (value) => ['Integer', 'Long', 'Double'].includes(kindOfJava(value))
            || java.implementsInterface(value, 'java.lang.Number')
    },
});
java.define({
    'java.lang.Object': JavaObject,
    'java.lang.Class': Class,
    'java.lang.String': JavaStringType,
    'java.lang.StringBuilder': StringBuilder,
    'java.lang.StringBuffer': StringBuffer,
    'java.lang.Integer': wholeType('java.lang.Integer', 32, javaInteger, 'parseInt'),
    'java.lang.Long': wholeType('java.lang.Long', 64, javaLong, 'parseLong'),
    'java.lang.Short': wholeType('java.lang.Short', 16, smallBox('java.lang.Short'), 'parseShort'),
    'java.lang.Byte': wholeType('java.lang.Byte', 8, smallBox('java.lang.Byte'), 'parseByte'),
    'java.lang.Double': realType('Double', 'double', Number, javaDouble),
    'java.lang.Float': realType('Float', 'float', Math.fround, floatBox),
    'java.lang.Boolean': JavaBooleanType,
    'java.lang.Character': Character,
    'java.lang.Math': JavaMath,
    'java.lang.System': System,
    'java.lang.Thread': Thread,
    'java.lang.Runtime': Runtime,
    'java.lang.Process': Process,
    'java.lang.reflect.Array': ReflectArray,
});
})
