// SPDX-License-Identifier: GPL-3.0-or-later
// The registry of built-in Java classes. The classes are defined with java.define() in the other
// files of this folder, each loaded when a script first uses one of its packages. runtime.js loads
// this file on first use of `java`, `Packages` or a similar global.
(function(kit) {
'use strict';

const {
    native,
    define,
    javaException,
    javaTag,
    JavaThrowable,
    JavaArray,
    JavaBytes,
    JavaChars,
    listOf,
    boxed,
    javaText,
    javaClassOf
} = kit;
const {javaString, isJava, kindOfJava} = native;
const {unsupported, cannotConvert, int, long, char, isNumber, guarded, signaturesOf} = kit.calls;
const {Array, Map, Math, Number, Object, Proxy, Reflect, Set, String, Symbol, TypeError} =
    kit.builtIns;

// Maps each package to the file that defines its classes.
const files = new Map(
    Object
        .entries({
            oiePackages: [
                'com.mirth.connect.userutil', 'com.mirth.connect.server.userutil',
                'com.mirth.connect.plugins.httpauth.userutil',
                'com.mirth.connect.plugins.dynamiclookup.server.userutil',
                'com.mirth.connect.server.controllers', 'org.apache.log4j',
                'org.apache.logging.log4j'
            ],
            javaLang: ['java.lang', 'java.lang.reflect'],
            javaMath: ['java.math'],
            javaUtil: ['java.util', 'java.util.regex'],
            javaConcurrent: ['java.util.concurrent', 'java.util.concurrent.atomic'],
            javaStream: ['java.util.stream'],
            javaText: ['java.text'],
            javaTime: ['java.time', 'java.time.format', 'java.time.temporal', 'java.time.zone'],
            javaJoda: ['org.joda.time', 'org.joda.time.format'],
            javaIo: ['java.io', 'java.nio.charset'],
            javaNio: ['java.nio.file', 'java.nio.file.attribute'],
            javaZip: ['java.util.zip'],
            javaSql: [
                'java.sql', 'org.postgresql', 'org.postgresql.util', 'org.sqlite', 'com.mysql.jdbc',
                'com.mysql.cj.jdbc', 'org.mariadb.jdbc', 'com.microsoft.sqlserver.jdbc',
                'net.sourceforge.jtds.jdbc', 'oracle.jdbc', 'oracle.jdbc.driver'
            ],
            javaSecurity: ['java.security', 'javax.crypto', 'javax.crypto.spec'],
            javaNet: ['java.net'],
            javaHttp: [
                'org.apache.http', 'org.apache.http.client', 'org.apache.http.client.methods',
                'org.apache.http.entity', 'org.apache.http.impl.client', 'org.apache.http.message',
                'org.apache.http.util'
            ],
            javaXml: [
                'javax.xml', 'javax.xml.transform', 'javax.xml.transform.stream',
                'javax.xml.validation', 'org.xml.sax'
            ],
            javaDom: [
                'javax.xml.transform.dom', 'javax.xml.parsers', 'javax.xml.namespace',
                'javax.xml.xpath', 'org.w3c.dom', 'org.jdom2', 'org.jdom2.input'
            ],
            javaCommons: [
                'org.apache.commons.codec.binary', 'org.apache.commons.codec.digest',
                'org.apache.commons.codec', 'org.apache.commons.io', 'com.google.common.hash'
            ],
            javaCommonsLang: ['org.apache.commons.lang3', 'org.apache.commons.lang3.exception'],
        })
        .flatMap(([file, packages]) => packages.map((name) => [name, file])));

const classes = new Map(); // Script-visible facades by qualified name.
const types = new Map(); // Implementing classes by qualified name.
const names = new Map(); // Qualified names by facade.
const constructors = new Map(); // By facade.
const loaded = new Map(); // The exports of the loaded files.
const part = (file) => {
    if (!loaded.has(file)) {
        loaded.set(file, undefined);
        loaded.set(file, native.part(file)({...kit, java}));
    }
    return loaded.get(file);
};
const load = (packageName) => {
    if (files.has(packageName))
        part(files.get(packageName));
};
const packageOfClass = (name) => name.slice(0, Math.max(0, name.search(/\.[A-Z]/)));
const find = (name) => {
    if (!classes.has(name))
        load(packageOfClass(name));
    return classes.get(name);
};

// In JVM mode, only OIE's own classes stay built in. The API still uses find() internally.
const jvm = native.usesJvm() ? kit.jvm() : null;
const isFromJvm = (packageName) => jvm !== null && files.get(packageName) !== 'oiePackages';
const visibleClass = (packageName, simpleName) => {
    const name = packageName === '' ? simpleName : packageName + '.' + simpleName;
    if (isFromJvm(packageName)) {
        // The built-in Joda-Time takes and returns only values that can be copied to the JVM.
        const mayBeBuiltIn = files.get(packageName) === 'javaJoda' && native.missingLibrary(name);
        return jvm.findClass(name) ?? (mayBeBuiltIn ? find(name) : null);
    }
    return /^[A-Z]/.test(simpleName) ? find(name) : undefined;
};
const adviceFor = (name) => {
    if (name.startsWith('com.mirth.'))
        return '';
    const library = native.missingLibrary(name);
    if (jvm === null && !native.isStandardClass(name))
        return '; add its JAR file to one of the channel\'s resources';
    if (jvm === null)
        return '; it needs the JVM' + (library ? ' and the package ' + library : '');
    return library ? '; install the package ' + library
                   : '; it is in none of the channel\'s resources';
};

// Whether OIE may have a class that was not found here. Any other needs the user's JAR there too.
const mayBeInOie = (name) => /^(com\.mirth|ca\.uhn|org\.dcm4che2|software\.amazon)\./.test(name)
    || (jvm === null ? native.isStandardClass(name) : native.missingLibrary(name) !== null);

const fail = (className, message) => { throw javaException(className, message); };

// Argument conversions that follow Java's rules.
const string = (value) => (value === null || value === undefined ? null : String(value));
const isString = (value) => typeof value === 'string' || kindOfJava(value) === 'String'
    || value instanceof kit.builtIns.String;
const bytes = (value) => {
    if (value instanceof JavaBytes)
        return value;
    if (value !== null && typeof value === 'object' && typeof value.length === 'number')
        return new JavaBytes(Array.from(value, Number));
    return cannotConvert(value, 'byte[]');
};
// Accepts a function in place of a single-method interface.
const callback = (value, ...methods) => {
    if (typeof value === 'function')
        return value;
    for (const method of methods) {
        if (value !== null && typeof value === 'object' && typeof value[method] === 'function')
            return (...args) => value[method](...args);
    }
    return cannotConvert(value, 'a function object');
};

// Returned strings are boxed. Methods whose names end in _ are internal and are not wrapped.
const wrapped = (name, method, signatures) => guarded(name, method, signatures, {boxesText: true});
const wrapMethods = (className, holder, signatures, skip) => {
    for (const name of Object.getOwnPropertyNames(holder)) {
        const method = Object.getOwnPropertyDescriptor(holder, name).value;
        if (typeof method !== 'function' || skip.includes(name) || name.endsWith('_'))
            continue;
        if (name === 'toString' && !Object.hasOwn(holder, Symbol.toPrimitive))
            define(holder, {[Symbol.toPrimitive]() { return method.call(this); }});
        define(holder, {[name]: wrapped(className + '.' + name, method, signatures[name])});
    }
};
// d.time is d.getTime(), and d.time = 0 is d.setTime(0).
const addBeanProperties = (prototype) => {
    for (const name of Object.getOwnPropertyNames(prototype)) {
        const getter = /^(?:get|is)([A-Z])(.*)$/.exec(name);
        if (!getter)
            continue;
        const property = getter[1].toLowerCase() + getter[2];
        const setter = 'set' + getter[1] + getter[2];
        if (kit.hasMember(prototype, property) || (originalLength.get(prototype[name]) || 0) > 0)
            continue;
        Object.defineProperty(prototype, property, {
            configurable: true,
            get() { return this[name](); },
            set(value) {
                if (typeof this[setter] === 'function')
                    this[setter](value);
                else if (!kit.calls.setProperty(this, property, value))
                    throw new TypeError('Java property ' + property + ' cannot be set');
            },
        });
    }
};
const originalLength = new Map();

// Creates the script-visible class object, which can be called with or without `new`.
const facade = (name, construct, statics, isInstance) => {
    const type =
        native.constructorFor(construct || ((...args) => unsupported('new ' + name, args)));
    define(type, statics);
    const text = () => '[JavaClass ' + name + ']';
    const ownText =
        Object.hasOwn(statics, 'toString') ? statics.toString : undefined; // Integer.toString(5)
    define(type, {
        toString: (...args) => (args.length === 0 ? text()
                                    : ownText     ? ownText(...args)
                                                  : unsupported(name + '.toString', args)),
        ...(Object.hasOwn(statics, 'valueOf') ? {} : {
            valueOf: (...args) => (args.length === 0 ? type : unsupported(name + '.valueOf', args))
        }),
        [Symbol.toPrimitive]: text,
        get class() {
            throw new TypeError('Java class "' + name
                                + '" has no public static member named "class"');
        },
        [Symbol.hasInstance]: isInstance,
    });
    names.set(type, name);
    constructors.set(type, construct);
    if (name !== 'java.lang.Object') // It has no static methods in Java either.
        kit.calls.watchMethods(type);
    return Object.freeze(type);
};
const staticsOf = (className, type, signatures) => {
    const statics = {};
    for (const name of Object.getOwnPropertyNames(type)) {
        if ([
                'name', 'prototype', 'arguments', 'caller', 'isInstance', 'implements', 'construct',
                'signatures'
            ].includes(name)
            || (name === 'length' && typeof type.length === 'number'))
            continue;
        const {value} = Object.getOwnPropertyDescriptor(type, name);
        statics[name] = typeof value === 'function' && !classesOfTypes.has(value)
            ? wrapped(className + '.' + name, value, signatures[name])
            : value;
    }
    return statics;
};
const classesOfTypes = new Map(); // Maps types to facades, for nested classes.

// Registers JavaScript classes under Java names. Optional static members:
// - `implements` lists the interfaces for instanceof.
// - `construct` replaces the constructor; null forbids construction.
// - `isInstance` recognizes values that are not objects of the class.
// - `signatures` lists the implemented overloads by method, or by `new` (see host/java_calls.js).
// A call with more arguments than the method has parameters is refused.
const defineClasses = (table) => {
    for (const [name, type] of Object.entries(table)) {
        const prototype = type.prototype;
        for (const key of Object.getOwnPropertyNames(prototype)) {
            const {value} = Object.getOwnPropertyDescriptor(prototype, key);
            if (typeof value === 'function')
                originalLength.set(value, value.length);
        }
        addBeanProperties(prototype);
        kit.calls.watchMethods(prototype);
        const signatures = signaturesOf(Object.hasOwn(type, 'signatures') ? type.signatures : {});
        wrapMethods(name, prototype, signatures, ['constructor', 'valueOf', 'toJSON']);
        define(
            prototype,
            {[javaTag]: name, class: javaClassOf(name), getClass() { return javaClassOf(name); }});
        if (!kit.hasMember(prototype, 'equals'))
            define(prototype, {equals(other) { return this === other; }});
        if (!kit.hasMember(prototype, 'hashCode'))
            define(prototype, {hashCode() { return identityHash(this); }});
        if (!kit.hasMember(prototype, 'toJSON') && prototype.toString !== Object.prototype.toString)
            define(prototype, {toJSON() { return Array.isArray(this) ? this : String(this); }});
        const construct = Object.hasOwn(type, 'construct')
            ? type.construct
            : (...args) => Reflect.construct(type, args);
        const isInstance = type.isInstance || ((value) => value instanceof type);
        const parameters = Object.hasOwn(type, 'construct') ? construct : type;
        const made = facade(
            name, construct && guarded('new ' + name, construct, signatures.new, {parameters}),
            staticsOf(name, type, signatures), isInstance);
        classes.set(name, made);
        classesOfTypes.set(type, made);
        types.set(name, type);
        kit.protectPrototype(prototype);
    }
};
const identities = new kit.builtIns.WeakMap();
let lastIdentity = 0x1b2c3d;
const identityHash = (value) => {
    if (!identities.has(value))
        identities.set(value, lastIdentity = (lastIdentity * 31 + 17) & 0x7fffffff);
    return identities.get(value);
};

// Scripts implement an interface with `new java.lang.Runnable({run: …})` or `new
// JavaAdapter(java.lang.Runnable, {…})`. A function passed instead of an object implements
// `method`.
const adapterTag = Symbol('adapter');
const adapt = (name, method, implementation) => {
    if (typeof implementation === 'function')
        implementation = {[method]: implementation};
    if (implementation === null || typeof implementation !== 'object')
        throw new TypeError(name + ' needs an object with its methods');
    const made = Object.create(implementation);
    define(made, {[adapterTag]: name});
    if (!Object.hasOwn(implementation, 'toString'))
        define(made, {toString() { return 'adapter1@' + identityHash(this).toString(16); }});
    return made;
};
const implementsInterface = (value, name) => {
    if (value === null || typeof value !== 'object')
        return false;
    if (value[adapterTag] === name)
        return true;
    for (let type = value.constructor; typeof type === 'function';
         type = Object.getPrototypeOf(type)) {
        if (Object.hasOwn(type, 'implements') && type.implements.includes(name))
            return true;
    }
    return false;
};
const defineInterfaces = (table) => {
    for (const [name, {method = '', statics = {}, isInstance = () => false}] of Object.entries(
             table))
        classes.set(name,
                    facade(name, (implementation) => adapt(name, method, implementation), statics,
                           (value) => isInstance(value) || implementsInterface(value, name)));
};
function JavaAdapter(type, implementation) {
    if (jvm !== null)
        return jvm.adapt(...arguments);
    const made =
        type(implementation !== undefined && !types.has(nameOf(type)) ? implementation : undefined);
    return types.has(nameOf(type)) && implementation !== undefined
        ? Object.assign(Object.create(made), implementation)
        : made;
}
const nameOf = (type) => names.get(type) || jvm?.nameOf(type) || '';

// Defines an enum whose constants have name(), ordinal() and the methods of `Members`.
const defineEnum = (name, constants, Members = class {}) => {
    kit.calls.checked(name, Members.prototype, Members.signatures);
    const type = class extends Members {
        static construct = null;
        #name;
        #ordinal;
        constructor(constant, ordinal, value) {
            super(value);
            this.#name = constant;
            this.#ordinal = ordinal;
        }
        name() { return this.#name; }
        ordinal() { return this.#ordinal; }
        toString() { return this.#name; }
        equals(other) { return this === other; }
        compareTo(other) {
            return other instanceof type ? this.#ordinal - other.#ordinal
                                         : unsupported(name + '.compareTo', [other]);
        }
        toJSON() { return this.#name; }
        hashCode() { return identityHash(this); }
    };
    define(type,
           Object.fromEntries(Object.getOwnPropertyNames(Members)
                                  .filter((key) => !['length', 'name', 'prototype'].includes(key))
                                  .map((key) => [key, Members[key]])));
    const values =
        (Array.isArray(constants) ? constants.map((key) => [key]) : Object.entries(constants))
            .map(([key, value], index) => new type(key, index, value));
    for (const value of values)
        define(type, {[value.name()]: value});
    define(type, {
        values: () => new JavaArray(values),
        valueOf: (key) => values.find((value) => String(value.name()) === String(key))
            || (key === null && fail('java.lang.NullPointerException', 'Name is null'))
            || (isNumber(key) && unsupported(name + '.valueOf', [key]))
            || fail('java.lang.IllegalArgumentException', 'No enum constant ' + name + '.' + key),
    });
    defineClasses({[name]: type});
    return type;
};

// Exceptions, by name with the class they extend.
const parents = new Map();
const isThrowable = (value, name) => {
    const thrown = value instanceof JavaThrowable ? value : value && value.javaException;
    if (thrown instanceof JavaThrowable)
        find(thrown.className); // Its file may not be loaded yet.
    for (let at = thrown instanceof JavaThrowable ? thrown.className : undefined; at !== undefined;
         at = parents.get(at)) {
        if (at === name)
            return value instanceof JavaThrowable;
    }
    return false;
};
const defineThrowables = (table) => {
    for (const [name, parent] of Object.entries(table)) {
        parents.set(name, parent === '' ? undefined : parent);
        classes.set(name,
                    facade(name,
                           (message, cause) =>
                               (message !== undefined && message !== null && !isString(message)
                                        && cause === undefined && typeof message === 'object'
                                    ? new JavaThrowable(
                                          name, String(message.javaException || message), message)
                                    : new JavaThrowable(name, message, cause)),
                           {}, (value) => isThrowable(value, name)));
    }
};

// Lists the built-in classes for built_in_classes.cpp, as JSON. Each has `statics` and `methods`,
// with a bit for each number of arguments that they take. The class '' is JavaScript itself.
// It also has the `unnamed` classes, which scripts get only as results, and the names of the
// methods of the `partial` classes of OIE.
const inventory = () => {
    const anyCount = 2 ** 31 - 1;
    const countsOf = (value) => {
        const takes = value?.takes_;
        if (!takes)
            return anyCount;
        let counts = 0;
        for (let count = 0; count < 31; ++count)
            counts |= takes(count) << count;
        return counts;
    };
    // Many classes inherit the same members.
    const knownMembers = new Map();
    const membersOf = (holder) => {
        if (!knownMembers.has(holder)) {
            const entryOf =
                (key) => [key, countsOf(Object.getOwnPropertyDescriptor(holder, key).value)];
            knownMembers.set(holder,
                             Object.fromEntries(Object.getOwnPropertyNames(holder).map(entryOf)));
        }
        return knownMembers.get(holder);
    };
    const isOfJavaScript = (prototype) =>
        !('missingMember_' in prototype) && /\[native code]\s*}$/.test(prototype.constructor);
    const methodsOf = (prototype) =>
        (prototype && !isOfJavaScript(prototype)
             ? {...methodsOf(Object.getPrototypeOf(prototype)), ...membersOf(prototype)}
             : {});
    const boxes = native.javaPrototypes;
    const definedElsewhere = {
        'java.lang.Class': javaClassOf('java.lang.Class'),
        'java.sql.ResultSet': kit.rowSet().ResultSet.prototype,
        'java.util.Date': kit.JavaDate.prototype,
    };
    const prototypeOf = (name) => {
        const kind = /^java\.lang\.(\w+)$/.exec(name)?.[1];
        return boxes[{Short: 'Integer', Byte: 'Integer', Float: 'Double'}[kind] ?? kind]
            ?? definedElsewhere[name]
            ?? (parents.has(name) ? JavaThrowable : types.get(name))?.prototype;
    };
    new Set(files.values()).forEach(part);
    const {Function, RegExp, Date, XML, JSON} = kit.base;
    const standard = [Array, Date, Function, Map, Number, Object, RegExp, Set, String, XML];
    const holders = [...standard, ...standard.map((type) => type.prototype), JSON, Math];
    const unnamed = Object.fromEntries(
        Object.entries(kit.rowSet().samples())
            .map(
                ([name, sample]) => [name, {
                    methods:
                        {...membersOf(Object.prototype), ...membersOf(sample), ...methodsOf(sample)}
                }]));
    const methods = Object.assign({}, ...holders.map(membersOf));
    const all = {'': {methods, unnamed, partial: part('oiePackages').methodNames()}};
    for (const [name, type] of classes) {
        const construct = constructors.has(type) ? constructors.get(type) : type;
        all[name] = {
            statics: {...membersOf(type), new: construct ? countsOf(construct) : 0},
            methods: methodsOf(prototypeOf(name)),
        };
    }
    return JSON.stringify(all);
};

// As in Rhino, an unknown name such as java.util.Nope acts as a package until it is used.
const packageNames = new Set(
    Array.from(files.keys())
        .flatMap((name) => name.split('.').map((part, i, all) => all.slice(0, i + 1).join('.'))));
const packageOf = (name) => {
    const members = new Map();
    const use = () => {
        const className = /^(.*?\.)?[A-Z][^.]*/.exec(name)?.[0] ?? name;
        const error =
            new TypeError('the Java class ' + className + ' is not known' + adviceFor(className));
        throw mayBeInOie(className) ? native.noteUnsupported(error)
                                    : define(error, {missingClass_: className});
    };
    const isPackage = name === '' || packageNames.has(name) || !/(^|\.)[A-Z]/.test(name);
    const lookUp = new Proxy(isPackage ? {} : function() {}, {
        __proto__: null,
        get: (target, key) => {
            if (key === Symbol.toPrimitive || key === 'toString')
                return () => '[JavaPackage ' + name + ']';
            if (key === packageTag)
                return name;
            if (key === Symbol.for('inventory'))
                return inventory;
            if (key === Symbol.for('typeof'))
                return 'object';
            if (typeof key === 'symbol')
                return undefined;
            if (!members.has(key)) {
                const path = name === '' ? key : name + '.' + key;
                members.set(key, visibleClass(name, key) || packageOf(path));
                if (isPackage)
                    Reflect.defineProperty(made, key, {value: members.get(key)});
            }
            return members.get(key);
        },
        has: () => true,
        set: () => false,
        apply: use,
        construct: use,
    });
    // A member that has been found once is then read without the proxy.
    const made = isPackage ? Object.create(lookUp) : lookUp;
    return made;
};
const packageTag = Symbol('package');
// Returns simple names, each with a function that loads the class.
const classesOf = (name) => {
    const onJvm = isFromJvm(name) ? jvm.classesIn(name) : null;
    if (onJvm && (onJvm.length > 0 || files.get(name) !== 'javaJoda'))
        return onJvm.map((key) => [key, () => visibleClass(name, key)]);
    load(name);
    return Array.from(classes.keys())
        .filter((key) => packageOfClass(key) === name)
        .map((key) => [key.slice(name.length + 1), () => classes.get(key)])
        .filter(([key]) => !key.includes('.'));
};
const importsOf = (imported) => {
    const name = imported && imported[packageTag];
    if (typeof name === 'string')
        return classesOf(name);
    const className = nameOf(imported);
    return className === '' ? cannotConvert(imported, 'a Java package or class')
                            : [[className.split(/[.$]/).at(-1), () => imported]];
};
// Defines globals for this run without replacing existing ones, such as String.
const importInto = (global, things) => {
    for (const [name, get] of things.flatMap(importsOf)) {
        if (!(name in global))
            kit.defineLazily(global, name, get);
    }
};
// For `with (new JavaImporter(java.util)) { … }`.
function JavaImporter(...things) {
    const made = {};
    const add = (...more) =>
        more.flatMap(importsOf).forEach(([name, get]) => kit.defineLazily(made, name, get));
    add(...things);
    return define(made, {importPackage: add, importClass: add});
}

const java = Object.freeze({
    define: defineClasses,
    interfaces: defineInterfaces,
    throwables: defineThrowables,
    enumeration: defineEnum,
    alias: (name, type) => {
        classes.set(name, type);
        if (!names.has(type))
            names.set(type, name);
    },
    use: (name) => find(name),
    type: (name) => (find(name), types.get(name)),
    known: (name) => classes.has(name),
    isA: (value, name) => value instanceof find(name),
    part,
    isThrowable,
    implementsInterface,
    identityHash,
    nameOf,
    fail,
    string,
    int,
    long,
    char,
    bytes,
    boxed,
    callback,
    cannotConvert,
    unsupported,
    isString,
    isNumber,
    array: (items) => new JavaArray(items),
    chars: (text) =>
        new JavaChars(Array.from({length: text.length}, (unused, i) => text.charCodeAt(i))),
    list: (items) => listOf(Array.from(items, boxed)),
    text: (value) => (value === null || value === undefined ? null : javaString(String(value))),
});

const listOrItems = (items) =>
    java.list(items.length === 1 && Array.isArray(items[0]) ? items[0] : items);
return {
    Packages: packageOf(''),
    use: java.use,
    type: java.type,
    part,
    JavaImporter,
    JavaAdapter,
    importInto,
    // The builders change the Java collection that they are given.
    Lists: Object.freeze(
        {list: (...items) => (items[0] instanceof kit.JavaList ? items[0] : listOrItems(items))}),
    Maps: Object.freeze({
        map(key, value) {
            const HashMap = find('java.util.HashMap');
            if (key === undefined)
                return HashMap();
            if (typeof key !== 'object' || isJava(key))
                return HashMap().add(key, value);
            if (key instanceof HashMap)
                return key;
            const made = HashMap(key), toText = () => String(key);
            // Prints as the object that it wraps.
            return typeof key.entrySet === 'function'
                ? made
                : define(made, {toString: toText, [Symbol.toPrimitive]: toText});
        },
    }),
};
})
