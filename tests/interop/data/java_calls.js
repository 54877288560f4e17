// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the calls of java_classes.py and describes their outcomes. Runs in both Rhino and Millrace.
function has(value, method) {
    try {
        return typeof value[method] === 'function';
    } catch (error) {
        return false;
    }
}

// The in-memory stream or writer behind the writer that was made last.
var sink;

// Iterators and streams are consumed only if they are the result of the call.
function describe(value, isResult) {
    if (value === null || value === undefined || typeof value === 'boolean')
        return String(value);
    if (typeof value === 'number')
        return value === 0 && 1 / value < 0 ? '-0' : String(value);
    if (typeof value === 'string')
        return 'string ' + value;
    if (typeof value === 'function')
        return 'object';
    var items = [], i;
    if (!has(value, 'size') && !has(value, 'length') && typeof value.length === 'number') {
        for (i = 0; i < value.length; i++)
            items.push(describe(value[i], isResult));
        return '[' + items.join('|') + ']';
    }
    if (isResult && has(value, 'hasNext') && !has(value, 'nextLine')) {
        while (value.hasNext())
            items.push(describe(value.next()));
        return 'iterator ' + items.join('|');
    }
    if (has(value, 'read')) {
        while ((i = value.read()) >= 0)
            items.push(i);
        return 'input ' + items.join('|');
    }
    if (has(value, 'flush') && has(value, 'append') && !has(value, 'getBuffer')) {
        value.close();
        return 'writer ' + describe(has(sink, 'toByteArray') ? sink.toByteArray() : sink);
    }
    if (has(value, 'getDigestLength'))
        return 'digest ' + describe(value.digest());
    if (has(value, 'update') && has(value, 'getValue'))
        return 'checksum ' + value.getValue();
    if (has(value, 'anyMatch'))
        return isResult ? 'stream ' + describe(value.toArray()) : 'stream';
    // These print their internals in Java, so their behavior is described instead.
    if (has(value, 'getTimeInMillis')) {
        for (i = 0; i < 17; i++)
            items.push(value.clone().get(i));
        return 'calendar ' + value.clone().getTimeInMillis() + ' ' + items.join('|');
    }
    if (has(value, 'getRawOffset'))
        return 'zone ' + value.getID();
    if (has(value, 'withResolverStyle') || /ZoneRules/.test(has(value, 'getOffset') && value.getClass()))
        return 'object';
    // Unlike String(value), this throws an exception that a script can catch in Rhino.
    var text = String(value.toString());
    // Objects that have no text of their own.
    if (/^\[object |^[\w.$\/]+@[0-9a-f]+(\[|$)|^java\.util\.(Scanner|regex\.Matcher)\[/.test(text))
        return 'object';
    var name = has(value, 'getClass') ? String(value.getClass().getName()) : '';
    return (/^java\.(lang|math)\.\w+$/.test(name) ? name.slice(10) : 'object') + ' ' + text;
}

function construct(type, a) {
    switch (a.length) {
    case 0: return new type();
    case 1: return new type(a[0]);
    case 2: return new type(a[0], a[1]);
    case 3: return new type(a[0], a[1], a[2]);
    case 4: return new type(a[0], a[1], a[2], a[3]);
    case 5: return new type(a[0], a[1], a[2], a[3], a[4]);
    case 6: return new type(a[0], a[1], a[2], a[3], a[4], a[5]);
    case 7: return new type(a[0], a[1], a[2], a[3], a[4], a[5], a[6]);
    default: return new type(a[0], a[1], a[2], a[3], a[4], a[5], a[6], a[7]);
    }
}

// A call is a method name followed by the indexes of the makers of its receiver and arguments.
function runCall(makers, call) {
    try {
        var method = call[0], values = call.slice(1).map(function(i) { return makers[i](); });
        var receiver = values[0], args = values.slice(1);
        if (method !== 'new' && !has(receiver, method))
            return 'missing';
        var text = describe(method === 'new' ? construct(receiver, args)
                                             : receiver[method].apply(receiver, args),
                            true);
        for (var i = 0; i < values.length; i++) {
            if (Object(values[i]) === values[i])
                text += ' ; ' + describe(values[i]);
        }
        return '=' + text;
    } catch (error) {
        return error.javaException ? '!!' + error.javaException : '!' + error;
    }
}

// Returns JSON in ASCII, so that unpaired surrogates survive.
function runCalls(makers, calls) {
    return JSON.stringify(calls.map(function(call) { return runCall(makers, call); }))
        .replace(/[^ -~]/g, function(c) {
            return '\\u' + (65536 + c.charCodeAt(0)).toString(16).slice(1);
        });
}
