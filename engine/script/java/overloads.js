// SPDX-License-Identifier: GPL-3.0-or-later
// Checks and converts the arguments of the date and text classes against lists of overloads, so
// that a call which a class does not implement fails by name. See classes.js.
(function(kit) {
'use strict';

const {native, java, define, javaTag, JavaDate} = kit;
const {Array, Date, Math, Number, Object, String} = kit.builtIns;

const unsupportedClass = 'java.lang.UnsupportedOperationException';
// Rejects the current call. Its wrapper adds the class, method and arguments.
const unsupported = (reason) => java.fail(unsupportedClass, reason);

const temporals =
    ['LocalDate', 'LocalTime', 'LocalDateTime', 'Instant', 'OffsetDateTime', 'ZonedDateTime'];
const subtypes = {
    __proto__: null,
    Temporal: temporals,
    TemporalAccessor: [...temporals, 'Parsed'],
    ZoneId: ['ZoneId', 'ZoneOffset'],
    TemporalAmount: ['Duration', 'Period'],
    Calendar: ['GregorianCalendar'],
};
const simpleName = (value) => {
    const name = typeof value === 'object' && value !== null ? value[javaTag] : undefined;
    return typeof name !== 'string'
        ? ''
        : (name.startsWith('org.joda') ? 'Joda' : '') + name.slice(name.lastIndexOf('.') + 1);
};
const isNumeric = (value) => java.isNumber(value) || value instanceof Number;
const isBoolean = (value) => typeof value === 'boolean' || native.kindOfJava(value) === 'Boolean';
// Like Rhino, this converts between texts and numbers only if no overload fits as it is.
const fits = (value, type, converts) => {
    switch (type) {
    case 'int':
    case 'long':
        return isNumeric(value)
            || (converts && value !== null && simpleName(value) === '' && !isBoolean(value));
    case 'boolean': return isBoolean(value);
    case 'char': return isNumeric(value) || java.isString(value);
    case 'Object': return true;
    case 'String': return java.isString(value) || converts;
    case 'Date': return JavaDate.is(value) || value instanceof Date || (converts && value === null);
    default:
        return (subtypes[type] || [type]).includes(simpleName(value))
            || (converts && value === null);
    }
};
const converted = (value, type) => {
    if (type === 'Object')
        return value;
    if (value === null)
        java.fail('java.lang.NullPointerException', null);
    switch (type) {
    case 'int': return java.int(value) + 0;
    case 'long':
        return Math.abs(java.long(value)) <= Number.MAX_SAFE_INTEGER
            ? java.long(value) + 0
            : unsupported('the number has more than 53 bits');
    case 'boolean': return value.valueOf();
    case 'char': return String.fromCharCode(java.char(value));
    case 'String': return String(value);
    case 'Date': return JavaDate.is(value) ? value : new JavaDate(value.getTime());
    default: return value;
    }
};
// Errors name the types of the arguments, since their values may be patient data.
const argumentText = (value) =>
    (value === null ? 'null' : simpleName(value) || native.kindOfJava(value) || typeof value);

const checked = (name, method, signatures) => {
    let overloads;
    return function(...args) {
        overloads ??= signatures.split('|').map((list) => list.match(/\w+/g) || []);
        try {
            const select = (converts) =>
                overloads.find((types) => types.length === args.length
                                   && types.every((type, i) => fits(args[i], type, converts)));
            const types = select(false) || select(true)
                || unsupported('no built-in overload takes these arguments');
            const result = method.apply(this, args.map((value, i) => converted(value, types[i])));
            return result === 0 ? 0 : result; // Java's integers have no -0.
        } catch (error) {
            if (!error.javaException || error.javaException.className !== unsupportedClass)
                throw error;
            const reason = String(error.javaException.getMessage()).split(' is not supported: ');
            return unsupported(name + '(' + args.map(argumentText).join(', ')
                               + ') is not supported: ' + reason.at(-1));
        }
    };
};

// Wraps the own and inherited methods of `type`. `signatures` has the overloads of each, such as
// '| int | String, Locale', where the first takes no arguments. That is also the default. `new`
// stands for `construct`. Methods whose names end in _ are internal.
const check = (name, type, signatures = {}) => {
    const wrap = (holder, from) => {
        for (const key of Object.getOwnPropertyNames(from)) {
            const {value} = Object.getOwnPropertyDescriptor(from, key);
            if (typeof value !== 'function' || /_$|^(constructor|toJSON|isInstance)$/.test(key)
                || (holder !== from && Object.hasOwn(holder, key)))
                continue;
            const label = key === 'construct' ? 'new' : key;
            const list = Object.hasOwn(signatures, label) ? signatures[label]
                : key === 'equals'                        ? 'Object'
                                                          : '';
            define(
                holder,
                {[key]: checked(label === 'new' ? 'new ' + name : name + '.' + key, value, list)});
        }
    };
    wrap(type, type);
    for (let at = type.prototype; at !== Object.prototype; at = Object.getPrototypeOf(at))
        wrap(type.prototype, at);
    return type;
};

return {
    check,
    unsupported,
    simpleName,
    isNumeric,
    // Gives each of the methods in `names` the same overloads.
    each: (names, list) =>
        Object.fromEntries(Array.from(names.match(/\w+/g), (key) => [key, list])),
    // Registers classes, given as {name: [type, signatures]}.
    define(table) {
        for (const [name, [type, signatures]] of Object.entries(table))
            java.define({[name]: check(name, type, signatures)});
    },
};
})
