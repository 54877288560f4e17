// SPDX-License-Identifier: GPL-3.0-or-later
// The number formats of java.text, loaded by text.js. See classes.js.
(function(kit) {
'use strict';

const {native, java, define} = kit;
const {BigInt, Math, Number, Object, RegExp, String} = kit.builtIns;
const {fail} = java;
const {refuse, declared, simpleName, isNumber} = kit.calls;
const defaultLocale = () => java.use('java.util.Locale').US;
const unlimited = 2147483647;

class DecimalFormatSymbols {
    static construct = (locale = defaultLocale()) =>
        new DecimalFormatSymbols(...locale.data_().numberSymbols);
    constructor(point, group, currency, code) {
        define(this, {values_: {point, group, currency, code}});
    }
    static getInstance(...locale) { return DecimalFormatSymbols.construct(...locale); }
    setDecimalSeparator(c) { this.values_.point = c; }
    setGroupingSeparator(c) { this.values_.group = c; }
    getDecimalSeparator() { return this.values_.point.charCodeAt(0); }
    getGroupingSeparator() { return this.values_.group.charCodeAt(0); }
    getCurrencySymbol() { return this.values_.currency; }
    equals(other) {
        return other instanceof DecimalFormatSymbols && other.values_ === this.values_
            || (other instanceof DecimalFormatSymbols && refuse('symbols cannot be compared'));
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
}

// Parses a pattern into the settings of a format. The affixes keep their quotes.
const affix = "((?:[^#0,.;']|'[^']*')*)";
const subpattern = affix + '([#0,.]*)(E0*)?' + affix;
const wholePattern = new RegExp('^' + subpattern + '(?:;' + subpattern + ')?$');
const settingsOf = (pattern) => {
    const malformed = () =>
        fail('java.lang.IllegalArgumentException', 'Malformed pattern "' + pattern + '"');
    const found = wholePattern.exec(pattern) || refuse('the pattern has an unusual form');
    const [, prefix, number, exponent, suffix, negativePrefix, negative, , negativeSuffix] = found;
    const [whole, fraction = '', excess] = number.split('.');
    const digits = (whole + fraction).replaceAll(',', '');
    if (excess !== undefined || !/^#*0*#*$/.test(digits) || /,$/.test(whole) || exponent === 'E')
        malformed();
    if (fraction.includes(',') || (digits === '' && pattern !== '') || negative === '')
        refuse('the pattern has an unusual form');
    let integer = whole.replaceAll(',', ''), decimals = fraction;
    if (!digits.includes('0') && number.includes('.')) { // #.## means 0.##, and .## means .0#.
        if (integer === '')
            decimals = '0' + decimals.slice(1);
        else
            integer = integer.slice(1) + '0';
    }
    if (!/^#*0*$/.test(integer) || !/^0*#*$/.test(decimals))
        malformed();
    const signs = (prefix + suffix).replace(/'[^']*'/g, '').match(/[%\u2030]/g) || [];
    if (signs.length > 1)
        fail('java.lang.IllegalArgumentException',
             'Too many percent/per mille characters in pattern "' + pattern + '"');
    const zeros = (text) => text.replaceAll('#', '').length;
    const hasNegative =
        negative !== undefined && (negativePrefix !== prefix || negativeSuffix !== suffix);
    return {
        positive: [prefix, suffix],
        negative: hasNegative ? [negativePrefix, negativeSuffix] : ['-' + prefix, suffix],
        minInteger: zeros(integer),
        maxInteger: exponent ? integer.length : unlimited,
        minFraction: zeros(decimals),
        maxFraction: pattern === '' ? unlimited : decimals.length,
        exponentDigits: exponent ? exponent.length - 1 : 0,
        isGrouped: whole.includes(',') || pattern === '',
        groupSize: whole.includes(',') ? whole.length - whole.lastIndexOf(',') - 1
            : pattern === ''           ? 3
                                       : 0,
        showsPoint: number.includes('.') && (integer === '' || decimals === ''),
        multiplier: signs.length === 0 ? 1
            : signs[0] === '%'         ? 100
                                       : 1000,
    };
};

// A magnitude is 0.<digits> times 10 to the power of `point`. Its digits have no outer zeros.
const magnitudeOf = (text) => {
    const [, whole, fraction = '', exponent = 0] = /(\d+)(?:\.(\d+))?(?:e(.+))?/i.exec(text);
    const digits = (whole + fraction).replace(/^0+/, '');
    return {
        digits: digits.replace(/0+$/, ''),
        point: digits === '' ? 0 : digits.length - fraction.length + Number(exponent)
    };
};
// Returns the sign of the difference between a double and its shortest digits. Java counts the
// digits of a whole number as too small.
const errorOf = (number, {digits}) => {
    const exact = magnitudeOf(number.toExponential(99)).digits;
    return Number.isInteger(number) && number < 2 ** 63 ? 1
        : exact === digits                              ? 0
        : exact > digits                                ? 1
                                                        : -1;
};
const roundsUp = (digits, kept, mode, isNegative, error) => {
    const rest = digits.slice(kept);
    switch (mode) {
    case 'UP': return true;
    case 'DOWN': return false;
    case 'CEILING': return !isNegative;
    case 'FLOOR': return isNegative;
    case 'UNNECESSARY':
        return fail('java.lang.ArithmeticException',
                    'Rounding needed with the rounding mode being set to RoundingMode.UNNECESSARY');
    default:
        if (rest !== '5' || error() !== 0)
            return rest === '5' ? error() > 0 : rest > '5';
        return mode === 'HALF_UP' || (mode === 'HALF_EVEN' && Number(digits[kept - 1]) % 2 === 1);
    }
};
const rounded = (magnitude, kept, ...rounding) => {
    const {digits, point} = magnitude;
    if (kept >= digits.length)
        return magnitude;
    // Java drops a number that is too small for the first hidden place, whatever the mode.
    const isUp = kept >= 0 && roundsUp(digits, kept, ...rounding);
    return magnitudeOf((BigInt(digits.slice(0, Math.max(0, kept))) + (isUp ? 1n : 0n)) + 'e'
                       + (point - kept));
};

class DecimalFormat {
    #settings;
    #symbols;
    #rounding = 'HALF_EVEN';
    #isIntegerOnly = false;
    static construct = (pattern = '#,##0.###', symbols = DecimalFormatSymbols.construct()) =>
        new DecimalFormat(pattern, symbols);
    constructor(pattern, symbols) {
        this.#settings = settingsOf(pattern);
        this.#symbols = {...symbols.values_};
    }
    #affixes(isNegative) {
        const {currency, code} = this.#symbols;
        return this.#settings[isNegative ? 'negative' : 'positive'].map(
            (text) => text.replace(/''|'((?:[^']|'')*)'|\u00a4\u00a4?/g, (all, quoted) => {
                if (all[0] !== "'")
                    return all.length === 1 ? currency : code;
                return quoted === undefined ? "'" : quoted.replaceAll("''", "'");
            }));
    }
    #fixed({digits, point},
           {minInteger, maxInteger, minFraction, isGrouped, groupSize, showsPoint}) {
        let whole =
            digits.slice(0, Math.max(0, point)).padEnd(point, '0').padStart(minInteger, '0');
        whole = whole.slice(Math.max(0, whole.length - maxInteger));
        const fraction = ('0'.repeat(Math.max(0, -point)) + digits.slice(Math.max(0, point)))
                             .padEnd(minFraction, '0');
        if (isGrouped && groupSize > 0)
            whole = whole.replace(new RegExp('\\B(?=(\\d{' + groupSize + '})+$)', 'g'),
                                  () => this.#symbols.group);
        return (whole === '' && fraction === '' ? '0' : whole)
            + (fraction !== '' || showsPoint ? this.#symbols.point : '') + fraction;
    }
    #scientific({digits, point},
                {minInteger, maxInteger, minFraction, exponentDigits, showsPoint}) {
        // With optional integer digits, the exponent is a multiple of their number.
        const isEngineering = maxInteger > 1 && maxInteger > minInteger;
        const exponent = digits === '' ? 0
            : isEngineering            ? Math.floor((point - 1) / maxInteger) * maxInteger
                                       : point - minInteger;
        const wholeDigits = digits === '' ? (isEngineering ? 1 : minInteger) : point - exponent;
        const all = digits.padEnd(Math.max(minInteger + minFraction, wholeDigits), '0');
        return all.slice(0, wholeDigits)
            + (all.length > wholeDigits || showsPoint ? this.#symbols.point : '')
            + all.slice(wholeDigits) + (exponent < 0 ? 'E-' : 'E')
            + String(Math.abs(exponent)).padStart(exponentDigits, '0');
    }
    format(value) {
        const isExact = /^Big(Decimal|Integer)$/.test(simpleName(value)) ||
            ['Integer', 'Long'].includes(native.kindOfJava(value));
        if (!isExact && !isNumber(value))
            fail('java.lang.IllegalArgumentException', 'Cannot format given Object as a Number');
        const settings = {...this.#settings};
        const number = Number(value) * settings.multiplier;
        if (Number.isNaN(number))
            return 'NaN';
        const isNegative = isExact ? String(value)[0] === '-' : number < 0 || Object.is(number, -0);
        const [prefix, suffix] = this.#affixes(isNegative);
        if (!isExact && !Number.isFinite(number))
            return prefix + '\u221e' + suffix;
        if (!isExact && Math.abs(number) >= 1e22)
            refuse('Java 17 has its own digits for numbers of this size');
        const magnitude = magnitudeOf(String(isExact ? value : number));
        if (isExact && magnitude.digits !== '')
            magnitude.point += String(settings.multiplier).length - 1;
        if (settings.minInteger > 309 || settings.minFraction > 340)
            refuse('the format has too many digits');
        const kept = settings.maxFraction
            + (settings.exponentDigits > 0 ? settings.maxInteger : magnitude.point);
        const result = rounded(magnitude, kept, this.#rounding, isNegative,
                               () => (isExact ? 0 : errorOf(Math.abs(number), magnitude)));
        return prefix
            + (settings.exponentDigits > 0 ? this.#scientific(result, settings)
                                           : this.#fixed(result, settings))
            + suffix;
    }
    // Returns the number at `start` and its end, or null.
    #read(text, start) {
        if (text.startsWith('NaN', start))
            return [native.javaDouble(NaN), start + 3];
        const longest = (signs, part, at) => {
            const matching = signs.filter((sign) => text.startsWith(this.#affixes(sign)[part], at));
            const length = Math.max(...matching.map((sign) => this.#affixes(sign)[part].length));
            return [
                matching.filter((sign) => this.#affixes(sign)[part].length === length), at + length
            ];
        };
        const [signs, from] = longest([false, true], 0, start);
        if (signs.length === 0)
            return null;
        const code = (c) => '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0');
        const group = this.#settings.isGrouped ? code(this.#symbols.group) + '*' : '';
        const fraction =
            this.#isIntegerOnly ? '()' : '(?:' + code(this.#symbols.point) + '(\\d*))?';
        const [all, whole, decimals = '', exponent = '0'] =
            new RegExp('^(?:\u221e|((?:' + group + '\\d)*)' + fraction + '(?:E(-?\\d+))?)')
                .exec(text.slice(from));
        if (/^\p{Nd}/u.test(text.slice(from + all.length)))
            refuse('the text has digits other than 0 to 9');
        const [sign, end] = longest(signs, 1, from + all.length);
        if (sign.length !== 1 || whole + decimals === '')
            return null;
        const digits = (whole ?? '').replace(/\D/g, '');
        const size =
            whole === undefined ? Infinity : Number(digits + '.' + decimals + 'e' + exponent);
        const value = (sign[0] ? -size : size) / this.#settings.multiplier;
        if (Math.abs(value) > Number.MAX_SAFE_INTEGER && Math.abs(value) <= 2 ** 63)
            refuse('the number has more than 53 bits');
        const isLong =
            Number.isSafeInteger(value) && (this.#isIntegerOnly || !Object.is(value, -0));
        return [isLong ? native.javaLong(value + 0) : native.javaDouble(value), end];
    }
    parse(text) {
        return (this.#read(text, 0)
                || fail('java.text.ParseException', 'Unparseable number: "' + text + '"'))[0];
    }
    applyPattern(pattern) { this.#settings = settingsOf(pattern); }
    toPattern() {
        const {
            positive,
            negative,
            minInteger,
            maxInteger,
            minFraction,
            maxFraction,
            exponentDigits,
            isGrouped,
            groupSize,
            showsPoint
        } = this.#settings;
        if (maxFraction > 340 || (exponentDigits > 0 && maxInteger > 309)
            || /'/.test(positive.join('') + negative.join('')))
            refuse('the pattern cannot be restored');
        let number = '';
        const count = exponentDigits > 0 ? maxInteger : Math.max(groupSize, minInteger) + 1;
        for (let i = count; i > 0; --i)
            number += (i !== count && isGrouped && i % groupSize === 0 ? ',' : '')
                + (i <= minInteger ? '0' : '#');
        if (maxFraction > 0 || showsPoint)
            number += '.' +
                '0'.repeat(minFraction).padEnd(maxFraction, '#');
        if (exponentDigits > 0)
            number += 'E' +
                '0'.repeat(exponentDigits);
        const isImplied = negative[0] === '-' + positive[0] && negative[1] === positive[1];
        return positive.join(number) + (isImplied ? '' : ';' + negative.join(number));
    }
    // Sets one limit of a number of digits, and moves the other one if they would cross.
    #limit(part, limit, count) {
        const value = Math.max(0, count), settings = this.#settings;
        settings['min' + part] = limit === 'min' ? value : Math.min(settings['min' + part], value);
        settings['max' + part] = limit === 'max' ? value : Math.max(settings['max' + part], value);
    }
    setMinimumFractionDigits(count) { this.#limit('Fraction', 'min', count); }
    setMaximumFractionDigits(count) { this.#limit('Fraction', 'max', count); }
    setMinimumIntegerDigits(count) { this.#limit('Integer', 'min', count); }
    setMaximumIntegerDigits(count) { this.#limit('Integer', 'max', count); }
    getMinimumFractionDigits() { return this.#settings.minFraction; }
    getMaximumFractionDigits() { return this.#settings.maxFraction; }
    setRoundingMode(mode) { this.#rounding = String(mode); }
    setGroupingUsed(isUsed) { this.#settings.isGrouped = isUsed; }
    setGroupingSize(size) {
        if (size < 0 || size > 127)
            fail('java.lang.IllegalArgumentException',
                 'newValue is out of valid range. value: ' + size);
        this.#settings.groupSize = size;
    }
    setDecimalSeparatorAlwaysShown(isShown) { this.#settings.showsPoint = isShown; }
    setParseIntegerOnly(isIntegerOnly) { this.#isIntegerOnly = isIntegerOnly; }
    setDecimalFormatSymbols(symbols) { this.#symbols = {...symbols.values_}; }
    getDecimalFormatSymbols() { return new DecimalFormatSymbols(...Object.values(this.#symbols)); }
    equals(other) {
        return other instanceof DecimalFormat
            && (other === this || refuse('formats cannot be compared'));
    }
    hashCode() { return refuse('it depends on the internals of the JDK'); }
}

const localFormat = (index, locale = defaultLocale()) =>
    new DecimalFormat(locale.data_().numberPatterns[index], DecimalFormatSymbols.construct(locale));
const factories = {
    getInstance: (locale) => localFormat(0, locale),
    getNumberInstance: (locale) => localFormat(0, locale),
    getCurrencyInstance: (locale) => localFormat(1, locale),
    getPercentInstance: (locale) => localFormat(2, locale),
    getIntegerInstance(locale) {
        const format = localFormat(0, locale);
        format.setMaximumFractionDigits(0);
        format.setParseIntegerOnly(true);
        return format;
    },
};
class NumberFormat {
    static construct = null;
    static isInstance = (value) => value instanceof DecimalFormat;
}
define(NumberFormat, factories);
define(DecimalFormat, factories);

const factorySignatures = {
    [Object.keys(factories).join(' ')]: '| Locale'
};
java.define({
    'java.text.DecimalFormatSymbols': declared(DecimalFormatSymbols, {
        'new getInstance': '| Locale',
        'setDecimalSeparator setGroupingSeparator': 'char',
    }),
    'java.text.NumberFormat': declared(NumberFormat, factorySignatures),
    'java.text.DecimalFormat': declared(DecimalFormat, {
        ...factorySignatures,
        new: '| String | String DecimalFormatSymbols',
        format: 'any',
        'parse applyPattern': 'String',
        ['setMinimumFractionDigits setMaximumFractionDigits setMinimumIntegerDigits ' +
         'setMaximumIntegerDigits setGroupingSize']: 'int',
        'setGroupingUsed setDecimalSeparatorAlwaysShown setParseIntegerOnly': 'boolean',
        setRoundingMode: 'RoundingMode',
        setDecimalFormatSymbols: 'DecimalFormatSymbols',
    }),
});
})
