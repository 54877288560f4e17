// SPDX-License-Identifier: GPL-3.0-or-later
// The functions that the steps of a mapping table call. Those that a transformer uses are copied
// into its first step, so they must also run in OIE: use only ECMAScript 5 and E4X. Each paragraph
// defines one member of MappingTable, and may use only those before it. Lines between "//if" and
// "//end" are left out unless the table has what they name; see functions_step.cpp. In code that
// runs for each value, avoid ==, typeof and +, which E4X makes slower. Never pass a built-in such
// as String as a value: Millrace would then check each assignment of the transformer. The layout is
// for the readers of those steps.
// clang-format off

// The row that is running, which errors and warnings name.
MappingTable.row = '';

// Fails the message.
MappingTable.fail = function(text) {
    throw (MappingTable.row && MappingTable.row + ': ') + text;
};

// Stores a warning with the message in Millrace, and logs it in OIE.
MappingTable.warn = function(code, text, value) {
    if (typeof __steps === 'object' && __steps.report)
        __steps.report(code, MappingTable.row, text, value);
    else
        logger.warn((MappingTable.row && MappingTable.row + ': ') + text);
};

// Keeps a wrong value from being sent. In Millrace, the level of `code` fails the destinations,
// and the output is still stored. In OIE, the transformer fails.
MappingTable.refuse = function(code, text, value) {
    if (typeof __steps === 'object' && __steps.report)
        __steps.report(code, MappingTable.row, text, value);
    else
        MappingTable.fail(text);
};

// Lets Millrace skip a caption above the header of CSV, and notice rows that lack a cell.
MappingTable.watchRows = function() {
    if (typeof __steps === 'object' && __steps.watchRows)
        __steps.watchRows(MappingTable, msg, sourceMap);
};

// Returns whether the value of a condition in JavaScript counts as true, as a text. XML and Java's
// false are objects, and so would always count.
MappingTable.verdict = function(value) {
    var isObject = typeof value === 'xml' || (typeof value === 'object' && value !== null && !Array.isArray(value));
    return String(isObject ? String(value) !== '' && String(value) !== 'false' : Boolean(value));
};

// A script reads HL7 with its escape sequences, but a row takes each value as text.
MappingTable.checkEscapes = function(text) {
    if (text.indexOf('\\') >= 0 && /\\([FSTREHN]|\.(br|sp|in|ti|sk|ce|fi|nf)[ +\d-]*|[XCM]([0-9A-F]{2})+)\\/.test(text))
        MappingTable.warn('flattened-value', 'The value has an escape sequence of HL7, which was written as ordinary text.');
};

// Stands in for String as a callback.
MappingTable.stringOf = function(value) { return String(value); };

// Returns any value as a string.
MappingTable.text = function(value) {
    var text = value === undefined || value === null ? '' : String(value);
    //if hl7
    if (MappingTable.row !== '' && MappingTable.row.charAt(0) !== '$') // A variable may be meant for a script.
        MappingTable.checkEscapes(text);
    //end
    return text;
};

// Returns the text of a value that a script has read from the inbound HL7 message, as a row reads it.
MappingTable.unescape = function(value) {
    var text = value === undefined || value === null ? '' : String(value);
    return MappingTable.inbound.unescape ? MappingTable.inbound.unescape(text, msg) : text;
};

// The value that was last found to need no care, which saves looking at it again.
MappingTable.simple = '';

// On its way through a row, a value has the noncharacters U+FDD0, U+FDD1 and U+FDD2 between its
// repetitions, components and subcomponents, and U+FDD3 around HL7's formatting, as in \H\.
// U+FDD5 is between values that have become lines, so that each is still converted by itself.
// This returns it with line breaks, ^, & and \ instead.
MappingTable.plain = function(value) {
    if (value === MappingTable.simple || typeof value !== 'string' || !/[\ufdd0-\ufdd3\ufdd5]/.test(value))
        return value;
    return value.replace(/^\ufdd0+|\ufdd0+$/g, '').replace(/[\ufdd0-\ufdd3\ufdd5]/g, function(mark) {
        return '\n^&\\ \n'.charAt(mark.charCodeAt(0) - 0xfdd0);
    });
};

// Returns the value that has these repetitions.
MappingTable.repetitions = function(texts) {
    return texts.join('') === '' ? '' : texts.join('\ufdd0');
};

// Ends a row that sets a variable, and returns its value.
MappingTable.result = function(value) {
    MappingTable.row = '';
    return MappingTable.plain(value);
};

// Joins two values, without the separator if one is empty. Repetitions are joined in pairs, and a
// single value is joined with each.
MappingTable.join = function(left, separator, right) {
    var lefts = left.split('\ufdd0'), rights = right.split('\ufdd0');
    return MappingTable.repetitions((lefts.length > rights.length ? lefts : rights).map(function(_, n) {
        var one = lefts.length === 1 ? left : lefts[n] || '';
        var other = rights.length === 1 ? right : rights[n] || '';
        return one && other ? one + separator + other : one + other;
    }));
};

// Joins constants and objects that have the value of a field. A repetition is empty if all those
// fields are, and HL7's null if none of them has anything else.
MappingTable.joinFields = function(separator, parts) {
    var lists = parts.map(function(part) { return part.field === undefined ? [part] : part.field.split('\ufdd0'); });
    var hasComponents = parts.some(function(part) { return part.field === undefined && part.indexOf('\ufdd1') >= 0; });
    var count = Math.max.apply(null, lists.map(function(list) { return list.length; })), texts = [];
    for (var n = 0; n < count; n++) {
        var joined = [], hasValue = false, hasNull = false;
        for (var at = 0; at < parts.length; at++) {
            var text = lists[at][lists[at].length === 1 ? 0 : n] || '', isField = parts[at].field !== undefined;
            var isNull = isField && text === '""' && MappingTable.inbound.bySegment !== undefined;
            hasNull = hasNull || isNull;
            hasValue = hasValue || (isField && !isNull && text !== '');
            if (text !== '' && (!isNull || hasComponents)) // A component can be null by itself.
                joined.push(text);
        }
        texts.push(hasValue ? joined.join(separator) : hasNull ? '""' : '');
    }
    return MappingTable.repetitions(texts);
};

// Removes the white space around each part of a value.
MappingTable.trim = function(text) {
    return MappingTable.repetitions(text.split('\ufdd0').map(function(repetition) {
        return repetition.replace(/[^\ufdd1\ufdd2\ufdd5]+/g, function(part) { return part.trim(); });
    }));
};

// As the last argument of a conversion, this keeps a value that it cannot convert. A text there
// replaces such a value, and without either, the message is refused.
MappingTable.keep = {};

// Converts each repetition that is not empty. `convert` returns undefined if it cannot. The error
// then names a code, which the user has to add to a table, but no other value.
MappingTable.each = function(text, problem, convert, otherwise, isCode) {
    function convertOne(repetition) {
        if (repetition.indexOf('\ufdd5') >= 0)
            return repetition.split('\ufdd5').map(convertOne).join('\ufdd5');
        var converted = repetition === '' ? '' : convert(repetition);
        if (converted !== undefined)
            return converted;
        // A table can give HL7's null a code, but no other conversion changes it.
        var isNull = repetition === '""' || repetition.trim() === '';
        if (otherwise === MappingTable.keep || (isNull && (otherwise === undefined || !isCode)))
            return repetition;
        if (otherwise === undefined)
            MappingTable.refuse('unconverted-value', 'A value ' + problem + '.', isCode && MappingTable.plain(repetition));
        return otherwise === undefined ? repetition : otherwise;
    }
    return text.indexOf('\ufdd0') < 0 ? convertOne(text)
                                      : MappingTable.repetitions(text.split('\ufdd0').map(convertOne));
};

// Converts a value with the user's JavaScript, which also gets an empty one.
MappingTable.compute = function(text, expression, otherwise) {
    function convert(repetition) {
        var value = MappingTable.plain(repetition), result = expression(value);
        if (result === undefined || result !== result)
            return undefined;
        result = result === null ? '' : String(result);
        if (result === value)
            return repetition;
    //if hl7
        var isForHl7 = MappingTable.outbound && MappingTable.outbound.bySegment && MappingTable.row.charAt(0) !== '$';
        if (isForHl7 && /[\ufdd1-\ufdd3]/.test(repetition) && /[&^\\]/.test(result))
            MappingTable.refuse('unconverted-value', 'The JavaScript has turned components or formatting into ordinary text. Convert one component.');
        else if (repetition.indexOf('\\') < 0)
            MappingTable.checkEscapes(result);
    //end
        return result;
    }
    return text === '' ? convert('') || ''
        : MappingTable.each(text.replace(/\ufdd5/g, '\n'), 'gets no result from the JavaScript', convert, otherwise);
};

// Looks codes up in a list of pairs. A code with components may be listed by its first.
MappingTable.code = function(text, pairs, otherwise) {
    function find(code) {
        for (var n = 0; n < pairs.length; n++) {
            if (pairs[n][0] === code)
                return pairs[n][1];
        }
        return undefined;
    }
    var only = text === MappingTable.simple || text === '' ? find(text) : undefined;
    return only !== undefined ? only : MappingTable.each(text, 'is not in the table of codes', function(code) {
        var whole = find(MappingTable.plain(code));
        return whole !== undefined ? whole : find(code.split(/[\ufdd1\ufdd2]/)[0]);
    }, otherwise, true);
};

// Returns the JSON value that `convert` gives for a text, or else what `otherwise` says.
MappingTable.typed = function(text, problem, convert, otherwise) {
    var plain = MappingTable.plain(text).trim(), converted = plain === '' ? '' : convert(plain);
    if (converted !== undefined)
        return converted;
    if (otherwise === undefined)
        MappingTable.refuse('unconverted-value', 'A value ' + problem + '.');
    return typeof otherwise === 'string' ? MappingTable.typed(otherwise, problem, convert, MappingTable.keep) : text;
};

// Returns a JSON number. JavaScript would write 1.50 as 1.5, so such a number is an object that has
// its digits for the last step.
MappingTable.decimal = function(text, otherwise) {
    if (String(+text) === text && isFinite(text))
        return +text;
    return MappingTable.typed(text, 'is not one number', function(plain) {
        var match = /^(?:(-)|\+)?(?=\.?\d)0*(\d*)\.?(\d*)(e[+-]?\d+)?$/i.exec(plain);
        if (!match)
            return undefined;
        var digits = (match[1] || '') + (match[2] || '0') + (match[3] && '.' + match[3]) + (match[4] || '');
        if (String(Number(digits)) === digits)
            return Number(digits);
        var number = new Number(digits);
        number.digits = digits;
        MappingTable.hasDigits = true;
        return number;
    }, otherwise);
};

// Returns the JSON text of a message that has such numbers, or else the message.
MappingTable.withDigits = function(root) {
    if (!MappingTable.hasDigits || typeof root !== 'object')
        return root;
    return JSON.stringify(root, function(key, value) {
        return value instanceof Number && value.digits ? '\ufdd4' + value.digits : value;
    }).replace(/"\ufdd4([\d.eE+-]+)"/g, '$1');
};

// Returns a JSON Boolean.
MappingTable.flag = function(text, otherwise) {
    return MappingTable.typed(text, 'is neither true nor false', function(plain) {
        return /^(y|yes|true|1|n|no|false|0)$/i.test(plain) ? /^[yt1]/i.test(plain) : undefined;
    }, otherwise);
};

// Returns the zone from which the running row has taken an offset, if any, for the preview.
MappingTable.takeUsedZone = function() {
    var zone = MappingTable.usedZone || '';
    MappingTable.usedZone = '';
    return zone;
};

// Returns the offset, such as -0500, for the parts of a time that has none. HL7 says that this is
// the offset of MSH-7. An hour that occurs twice has the earlier offset, as in Java.
MappingTable.offsetFor = function(p) {
    var sent = MappingTable.inbound.bySegment ? /[+-]\d{4}$/.exec(MappingTable.inbound.get(msg, ['MSH', 0, 'MSH.7']).trim()) : null;
    if (sent)
        return sent[0];
    var zone = java.util.TimeZone.getTimeZone(MappingTable.usedZone = MappingTable.zone), day = 86400000;
    var local = Date.UTC(+p[0], p[1] - 1, +p[2], +p[3], +p[4]);
    var east = +zone.getOffset(local - day), later = +zone.getOffset(local + day);
    if (+zone.getOffset(local - east) !== east && +zone.getOffset(local - later) === later)
        east = later;
    var minutes = Math.floor(Math.abs(east) / 60000);
    return (east < 0 ? '-' : '+') + String(10000 + 100 * Math.floor(minutes / 60) + minutes % 60).slice(1);
};

// Reads and writes dates. Their parts are the texts of the year, month, day, hour, minute, second
// with its fraction, and offset, of which the missing ones are empty.
MappingTable.dates = (function() {
    var named = {
        H: /^(\d{4})(\d\d)?(\d\d)?(\d\d)?(\d\d)?(\d\d(?:\.\d+)?)?([+-]\d{4})?$/,
        I: /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:T(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?(Z|[+-]\d\d:?\d\d)?)?)?)?$/
    };
    var months = 'January February March April May June July August September October November December'.split(' ');
    var tokens = /'[^']+'|([yMdHhamsSZX])\1*|[\s\S]/g, patterns = {};

    function isNamed(format) { return format === 'HL7' || format.indexOf('ISO') === 0; }
    function twoDigits(number) { return String(100 + Number(number)).slice(1); }
    function patternOf(format) {
        var fields = [];
        var source = format.replace(tokens, function(token, letter) {
            if (!letter)
                return (token.length > 1 ? token.slice(1, -1) : token).replace(/\W/g, '\\$&');
            fields.push(token);
            if (letter === 'Z' || letter === 'X')
                return '(Z|[+-]\\d\\d:?\\d\\d)';
            if (letter === 'a' || token.indexOf('MMM') === 0)
                return letter === 'a' ? '([AP]M)' : token === 'MMM' ? '([A-Z]{3})' : '([A-Z]+)';
            return '(\\d{' + (token.length === 1 ? '1,2' : token.length) + '})';
        });
        return patterns[format] = {fields: fields, expression: new RegExp('^' + source + '$', 'i')};
    }
    function monthNamed(name, token) {
        var names = months.map(function(month) { return (token === 'MMM' ? month.slice(0, 3) : month).toLowerCase(); });
        return names.indexOf(name.toLowerCase()) + 1;
    }
    function readPattern(text, format, yearsAhead) {
        var pattern = patterns[format] || patternOf(format), match = pattern.expression.exec(text), got = {};
        if (!match)
            return undefined;
        pattern.fields.forEach(function(token, n) {
            var value = token.indexOf('MMM') === 0 ? String(monthNamed(match[n + 1], token)) : match[n + 1];
            got[token.charAt(0)] = value.length === 1 && token !== 'XXX' && token !== 'Z' ? '0' + value : value;
        });
        if (got.y && got.y.length === 2) {
            var latest = new Date().getFullYear() + yearsAhead;
            got.y = String(latest - (latest - Number(got.y)) % 100);
        }
        if (got.h && (+got.h < 1 || +got.h > 12))
            return undefined;
        if (got.h)
            got.H = twoDigits(got.h % 12 + (/p/i.test(got.a) ? 12 : 0));
        return [got.y, got.M, got.d, got.H, got.m, got.s && got.s + (got.S ? '.' + got.S : ''), got.Z || got.X];
    }
    // A year of two digits is the latest one that is at most `yearsAhead` in the future.
    function read(text, format, yearsAhead) {
        var match = isNamed(format) && named[format.charAt(0)].exec(text);
        var p = isNamed(format) ? match && match.slice(1) : readPattern(text, format, yearsAhead);
        if (!p)
            return undefined;
        for (var n = 0; n < 7; n++)
            p[n] = p[n] || '';
        p[6] = p[6].replace(/z/i, '+0000').replace(':', '');
        var month = +(p[1] || 1), day = +(p[2] || 1);
        var isValid = month >= 1 && month <= 12 && day >= 1 && +p[3] <= 23 && +p[4] <= 59 && +p[5] < 61
            && (day <= 28 || new Date(Date.UTC(+p[0] || 2000, month - 1, day)).getUTCDate() === day);
        return isValid ? p : undefined;
    }

    function offsetOf(p) {
    //if zones
        if (!p[6])
            return MappingTable.offsetFor(p);
    //end
        return p[6];
    }
    function withColon(offset) { return offset && offset.slice(0, 3).concat(':', offset.slice(3)); }
    function writePattern(p, format) {
        var isComplete = true;
        var text = format.replace(tokens, function(token, letter) {
            if (!letter)
                return token.length > 1 ? token.slice(1, -1) : token;
            var isOffset = letter === 'Z' || letter === 'X', at = 'yMdHms'.indexOf(letter);
            if (isOffset ? !(p[0] && p[1] && p[2]) : at >= 0 && at < 3 && !p[at])
                return isComplete = false;
            if (isOffset)
                return letter === 'Z' ? offsetOf(p) : withColon(offsetOf(p));
            if (letter === 'a' || letter === 'S')
                return letter === 'a' ? (+p[3] < 12 ? 'AM' : 'PM') : ((p[5].split('.')[1] || '') + '000').slice(0, 3);
            if (token.indexOf('MMM') === 0)
                return token === 'MMM' ? months[p[1] - 1].slice(0, 3) : months[p[1] - 1];
            var part = letter === 'h' ? twoDigits(p[3] % 12 || 12) : (p[at] || '00').split('.')[0];
            return token.length === 1 ? String(Number(part)) : part.slice(-token.length);
        });
        return isComplete ? text : undefined;
    }
    function write(p, format) {
        if (!isNamed(format))
            return writePattern(p, format);
        // Only the last parts may be missing.
        for (var n = 0; n < 5; n++) {
            if (p[n] === '' && (n === 0 || p[n + 1] !== ''))
                return undefined;
        }
        if (format === 'HL7')
            return p.join('');
        var date = p[0] + (p[1] && '-' + p[1]) + (p[2] && '-' + p[2]);
        if (!p[3] || format === 'ISO date')
            return format === 'ISO instant' ? undefined : date;
        return date.concat('T', p[3], ':', p[4] || '00', ':', p[5] || '00', withColon(format === 'ISO' ? p[6] : offsetOf(p)));
    }

    // Returns undefined if `text` cannot be converted. A date that already has the named format of
    // its target only gets what that requires.
    function convert(text, from, to, yearsAhead) {
        var p = read(text, from, yearsAhead) || (isNamed(to) && text.length >= 8 ? read(text, to) : undefined);
        return p && write(p, to);
    }
    return {convert: convert};
})();

// Converts the dates of a value.
MappingTable.date = function(text, from, to, otherwise, yearsAhead) {
    // This is the short way for a whole timestamp on a day that each month has.
    var whole = text.length === 19 && from === 'HL7' && to !== 'ISO date' && to.indexOf('ISO') === 0
        && /^(\d{4})(0[1-9]|1[0-2])(0[1-9]|1\d|2[0-8])([01]\d|2[0-3])([0-5]\d)([0-5]\d[+-]\d\d)(\d\d)$/.exec(text);
    if (whole)
        return MappingTable.simple = whole[1].concat('-', whole[2], '-', whole[3], 'T', whole[4], ':', whole[5], ':', whole[6], ':', whole[7]);

    var ahead = yearsAhead === undefined ? 20 : yearsAhead, only = MappingTable.dates.convert(text, from, to, ahead);
    if (only !== undefined)
        return MappingTable.simple = only;
    return MappingTable.each(text, 'is not a date that goes from ' + from + ' to ' + to, function(date) {
        return MappingTable.dates.convert(date, from, to, ahead);
    }, otherwise);
};

// Likewise, for a date whose year of two digits cannot be in the future.
MappingTable.pastDate = function(text, from, to, otherwise) {
    return MappingTable.date(text, from, to, otherwise, 0);
};

// A row in a loop without items does not run. This makes the inbound format note what the rows
// read, so that the last step can call checkRead() for the fields that may be left over.
MappingTable.noteValues = function() {
    var read = MappingTable.inbound.read, values = Object.create(null), strays = {};
    var noted = MappingTable.inbound.noted = [];
    MappingTable.inbound.read = function(node, path) {
        var value = read(node, path);
        noted.push(value);
        return value;
    };
    // Nested loops, such as those over ['OBR', 'OBX'], miss only a segment that is in no group.
    MappingTable.inbound.checkGroups = function(row, groups, path) {
        function count(names) {
            return MappingTable.inbound.findAll(msg, names).filter(function(one) { return one !== undefined; }).length;
        }
        MappingTable.inbound.isUnique = undefined;
        if (strays[groups] === undefined)
            strays[groups] = count(groups) !== count(groups.slice(-1));
        // A loop over a part of an order, such as ['SPM', 'OBX'], is meant to skip the other OBX.
        // In an OUL, the OBX of a specimen come before its OBR.
        if (strays[groups] && (!/^((PID|ORC|OBR),)+\w+$/.test(groups.join()) || count(['SPM']) > 0))
            MappingTable.inbound.checkRead(row, path);
        else if (strays[groups] && isLeftOut(row, path))
            MappingTable.refuse('dropped-record', 'A value is not in the output, because its segment is in no ' + groups[0] + ' group.');
        MappingTable.row = '';
    };
    MappingTable.inbound.checkRead = function(row, path) {
        if (isLeftOut(row, path))
            MappingTable.warn('missing-value', 'A value is not in the output, because its loop had no item for it.');
        MappingTable.row = '';
    };
    function isLeftOut(row, path) {
        noted.splice(0, noted.length).join('\ufdd0').split('\ufdd0').forEach(function(text) {
            values['=' + text] = true;
        });
        MappingTable.row = row;
        MappingTable.inbound.isUnique = undefined; // This is about the values of all patients.
        return MappingTable.inbound.texts(msg, path).some(function(text) {
            return text !== '' && text.indexOf('""') < 0 && !values['=' + text];
        });
    }
};

// Returns the values of a source, in a list for each HL7 segment, or else in one list. Each value
// has its node and its text.
MappingTable.candidates = function(node, path) {
    var format = MappingTable.inbound;
    var lists = format.bySegment ? format.bySegment(node, path)
        : [format.findAll(node, path).map(function(found) { return {node: found}; })];
    lists.forEach(function(list) {
        list.forEach(function(value) {
            value.text = value.node === undefined ? '' : format.wholeText(value.node);
            if (format.withoutNulls)
                value.text = format.withoutNulls(value.text).replace(/[\ufdd1\ufdd2]+$/, '');
            if (format.noted)
                format.noted.push(value.text);
        });
    });
    return lists;
};

// Tests conditions in the same way as the rules of a filter. condition_code.cpp has the functions.
MappingTable.conditions = (function() {
    //insert conditions
})();

// The condition in a rule of choose(), below.
MappingTable.condition = {
    // Returns how many keys of a source's path lead to the item that is tested.
    itemLength: function(path, rule) {
        for (var end = path.length, up = rule.up; up > 0;)
            up -= typeof path[--end] === 'string' ? 1 : 0;
        return end;
    },
    holds: function(item, rule) {
        return MappingTable.conditions.holds(MappingTable.conditions.valuesOf(item, rule.key), rule.test);
    }
};

// Returns those values of a source that its row takes, and refuses the message unless it is clear
// which are meant. The rule has:
//   name     The source, for errors.
//   type     'text', 'value' for any other type of HL7, 'OBX-2' if that decides, or 'unknown'.
//   repeats  Whether the target keeps repetitions apart.
//   levels   2 if it keeps components and subcomponents apart, 1 if only the latter, and 3 if it
//            takes any parts as one text.
//   take     The user's choice: 'only', 'first' or 'all'.
//   lead     Without that choice, the first repetition is taken that has this component, if any.
//   up, key, test   Only those items count in which the path `key` passes the test. They are `up`
//            names above the source. With `ifAny`, it is no surprise if there is none.
MappingTable.choose = function(node, path, rule) {
    var format = MappingTable.inbound, lists = MappingTable.candidates(node, path), name = rule.name;
    function hasText(value) { return value.text !== ''; }
    function isPresent(value) { return !value.isBlank; }
    function isFilled(list) { return list.some(hasText); }
    function textOf(list) { return MappingTable.plain(list.map(function(value) { return value.text; }).join('\ufdd0')); }
    function joined(some) {
        var all = [];
        some.forEach(function(list) { list.forEach(function(one) { all.push(one); }); });
        return all;
    }
    // The lines of a 'string' belong together only within their segment.
    function typeOf(list) {
        if (rule.type !== 'OBX-2')
            return rule.type;
        var code = format.get(list.segment, ['OBX.2']).trim().toUpperCase();
        var type = {TX: 'text', FT: 'text', ST: 'string', '': 'string'}[code] || 'value';
        return type === 'value' || !/\.([2-9]|\d\d)/.test(rule.name) ? type : 'unknown';
    }
    function isText(list) { return typeOf(list) === 'text' || typeOf(list) === 'string'; }
    function isLong(list) { return typeOf(list) === 'text'; }
    // The parts of a name or an address must all come from the same repetition.
    function leading(list) {
        var present = list.filter(isPresent);
        return present.filter(function(value) { return rule.lead && format.get(value.item, [rule.lead]) !== ''; })[0] || present[0];
    }
    // Returns what could be meant in one segment, each as a list of values.
    function answersIn(list) {
        if (!rule.take && (isText(list) || (rule.repeats && !rule.key)))
            return [list];
        if (rule.lead !== undefined)
            return [[leading(list)]];
        return list.filter(hasText).map(function(value) { return [value]; });
    }

    //if matches
    if (rule.key && lists.some(isFilled)) {
        var end = MappingTable.condition.itemLength(path, rule);
        lists = joined(format.findAll(node, path.slice(0, end)).filter(function(item) {
            return item !== undefined && MappingTable.condition.holds(item, rule);
        }).map(function(item) { return MappingTable.candidates(item, path.slice(end)); }));
        if (lists.length === 0 && !rule.ifAny)
            MappingTable.warn('missing-value', name + ' has no value that meets the condition.');
    }
    //end
    if (rule.take === 'all')
        return joined(lists);
    var filled = lists.filter(isFilled), taken;
    if (filled.length === 0)
        return [];

    if (rule.take === 'first') {
        // This is the first item even if it is empty, so that all rows read the same item.
        filled = lists.filter(function(list) { return list.some(isPresent); }).slice(0, 1);
        taken = isText(filled[0]) ? filled[0] : filled[0].filter(isPresent).slice(0, 1);
    } else if (!rule.take && filled.every(isLong)) {
        taken = joined(lists.filter(isText)); // An empty segment is an empty line.
    } else {
        var answers = joined(filled.map(answersIn)), first = textOf(taken = answers[0]);
        if (answers.some(function(answer) { return textOf(answer) !== first; })) {
            MappingTable.refuse('several-values', name + ' has ' + answers.length
                + (rule.key ? ' values that meet the condition, and they differ.' : ' values, and they differ.'));
        } else if (taken.length > 1 && format.checkRecords && !rule.key) {
            format.checkRecords(node, path);
        }
    }

    var losesParts = rule.levels !== 3 && !filled.every(isText) && taken.some(function(value) {
        return format.hasParts ? hasText(value) && format.hasParts(value.node)
            : (rule.levels !== 2 && value.text.indexOf('\ufdd1') >= 0) || (!rule.levels && value.text.indexOf('\ufdd2') >= 0);
    });
    if (losesParts)
        MappingTable.refuse('several-values', name + ' has several parts, and the target has room for one. Name the part that it takes.');
    return taken;
};

// Returns where to read a source that is beside the item of a `match`. For example, NK1-2 is read in
// the segment that has the matching NK1-5. Returns undefined for any other source.
MappingTable.besideMatch = function(match, node, path) {
    for (var list = match.list, shared = 0; shared < list.length && list[shared] === path[shared];)
        shared++;
    if (node !== match.node || shared === 0 || typeof list[shared] !== 'string' || typeof path[shared] === 'number')
        return undefined;

    var format = MappingTable.inbound, item = match.item;
    for (var at = list.length - 1; at >= shared; at--) {
        // A segment is not a child of its group, but a path can lead from it to the group's first.
        if (format.bySegment && list[at].length === 3)
            return typeof path[shared - 1] === 'string' ? {node: item, path: path.slice(shared - 1)} : undefined;
        if (typeof list[at] === 'string')
            item = format.ownerOf ? format.ownerOf(item) : item.parent();
    }
    return {node: item, path: path.slice(shared)};
};

// Returns the value of a source by such a rule. Most fields have just one, which needs no choice.
MappingTable.pick = function(node, path, rule) {
    //if matchedItems
    var beside = MappingTable.currentMatch && !rule.key && MappingTable.besideMatch(MappingTable.currentMatch, node, path);
    if (beside) {
        node = beside.node;
        path = beside.path;
    }
    //end
    var format = MappingTable.inbound, text = rule.key ? undefined : format.onlyText(node, path);
    if (text !== undefined) {
        if (format.noted)
            format.noted.push(text);
        return MappingTable.simple = text;
    }

    var texts = MappingTable.choose(node, path, rule).map(function(value) { return value.text; });
    text = MappingTable.repetitions(texts);
    if (rule.repeats || rule.take === 'all')
        return text;
    text = text.replace(/^\ufdd0+|\ufdd0+$/g, '');
    return text.indexOf('\ufdd0') < 0 ? text
        : text.replace(/\ufdd0/g, '\ufdd5').replace(/\ufdd1/g, '^').replace(/\ufdd2/g, '&');
};

// What a row will write to its matching items. It first reads the sources of them all.
MappingTable.pendingWrites = [];

// Adds to those.
MappingTable.writeLater = function(node, path, value) {
    MappingTable.pendingWrites.push({node: node, path: path, value: value});
};

// Calls `change` with each item of `list` in which the source at `path` meets its condition.
MappingTable.eachMatch = function(node, list, path, rule, change) {
    var format = MappingTable.inbound, row = MappingTable.row, isUnique = format.isUnique;
    format.isUnique = rule.eachPatient ? undefined : isUnique;
    var tested = path.slice(0, MappingTable.condition.itemLength(path, rule));
    var items = (format.filledItems || format.findAll)(node, list).filter(function(item) {
        return item !== undefined && format.findAll(item, tested).some(function(part) {
            return MappingTable.condition.holds(part, rule);
        });
    });

    // This warns if there are only other values. In a loop, a later item may still match.
    if (items.length === 0 && typeof list[list.length - 1] === 'string')
        MappingTable.choose(node, list.concat(path), rule);
    format.isUnique = isUnique;
    MappingTable.pendingWrites = [];
    items.forEach(function(item) {
        MappingTable.row = row;
        MappingTable.currentMatch = {node: node, list: list, item: item};
        change(item);
    });
    MappingTable.currentMatch = undefined;
    MappingTable.pendingWrites.forEach(function(pending) {
        MappingTable.row = row;
        format.write(pending.node, pending.path, pending.value);
    });
    MappingTable.row = '';
};

// Ends a row whose condition does not hold, and returns what its target keeps.
MappingTable.skip = function(node, path) {
    var kept = path ? MappingTable.repetitions(MappingTable.outbound.texts(node, path)) : '';
    MappingTable.row = '';
    return kept;
};

// Removes all that is at `path` in those items of `list` that are chosen, and returns how many
// parts that were. It first tests all items.
MappingTable.remove = function(node, list, path, options, isChosen) {
    var items = (list.length > 0 ? MappingTable.outbound.findAll(node, list) : [node]).filter(function(item) {
        return item !== undefined && (!isChosen || isChosen(item));
    });
    options.name = list.concat(path).filter(function(key) { return typeof key === 'string'; }).pop();
    var count = MappingTable.outbound.removeFrom(items, path, options);
    MappingTable.row = '';
    return count;
};

// Helpers for E4X elements.
MappingTable.e4x = {
    isRoot: function(node) { return !node.parent(); },
    isBlank: function(node) {
        if (node.hasSimpleContent())
            return String(node) === '';
        for (var children = node.children(), n = 0; n < children.length(); n++) {
            if (!this.isBlank(children[n]))
                return false;
        }
        return true;
    },
    nameOf: function(node) { return String(node.localName()); },
    named: function(parent, name) { return parent.*::[name]; },
    count: function(list) { return Array.isArray(list) ? list.length : list.length(); },
    array: function(list) {
        var items = [];
        for (var n = 0, count = this.count(list); n < count; n++)
            items.push(list[n]);
        return items;
    },
    //if values
    create: function(name) { return new XML('<' + name + '></' + name + '>'); },
    // Inserts a copy of `node` after `previous`, or else at the start, and returns that copy.
    insert: function(parent, previous, node) {
        var index = previous === undefined ? 0 : previous.childIndex() + 1;
        if (previous === undefined)
            parent.prependChild(node.copy());
        else
            parent.insertChildAfter(previous, node.copy());
        return parent.child(index)[0];
    },
    // Returns whether `node` is in `parent`, and the next child has another name.
    endsList: function(parent, node) {
        var next = node !== undefined && node.parent() === parent && parent.child(node.childIndex() + 1);
        return next !== false && (next.length() === 0 || this.nameOf(next[0]) !== this.nameOf(node));
    },
    last: function(list) { return list.length() > 0 ? list[list.length() - 1] : undefined; },
    remove: function(node) { delete node.parent().children()[node.childIndex()]; }
    //end
};

// Gives a format that scripts see as XML the functions that follow a path such as ['OBX', 0,
// 'OBX.5']. The format lists, appends, reads and writes single elements.
MappingTable.paths = function(format) {
    var e4x = MappingTable.e4x;
    function skipped(node) { return format.hasHeader && e4x.isRoot(node) ? 1 : 0; }
    function checkCount(name, count) {
        if (count > 1 && format.isUnique && format.isUnique(name))
            MappingTable.fail('The steps expect one ' + name + ' segment, but the message has several.'
                + (MappingTable.outbound === format ? ' To change each one, begin the target with "every".' : ''));
    }

    // Without an index, this finds the first item of a list.
    format.find = function(node, path, creates) {
        for (var n = 0; node !== undefined && n < path.length; n++) {
            var parent = node, name = path[n];
            var isIndexed = typeof path[n + 1] === 'number';
            var index = (isIndexed ? path[++n] : 0) + skipped(parent);
            var list = format.list(parent, name, creates);
            var count = e4x.count(list);
            checkCount(name, isIndexed ? 1 : count);
            node = index < count ? list[index] : undefined;
            for (; creates && count <= index; count++)
                node = format.append(parent, name);
        }
        return node;
    };
    // Without an index, this finds all items. One that lacks the rest of the path gives undefined.
    format.findAll = function(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        if (typeof path[1] === 'number')
            return format.findAll(format.find(node, path.slice(0, 2), false), path.slice(2));
        var list = format.list(node, path[0]), count = e4x.count(list), found = [];
        checkCount(path[0], count);
        for (var n = skipped(node); n < count; n++) {
            if (path.length === 1) {
                found.push(list[n]);
                continue;
            }
            var inItem = format.findAll(list[n], path.slice(1));
            for (var m = 0; m < inItem.length; m++)
                found.push(inItem[m]);
        }
        return found.length > 0 ? found : [undefined];
    };
    // read() returns all values. Scripts use get(), which returns only the first text, and set().
    format.get = function(node, path) {
        var found = format.find(node, path, false);
        return found === undefined ? '' : format.firstText(found);
    };
    //if values
    format.set = function(node, path, text) {
        var found = format.find(node, path, text !== '' || format.keepsEmptyFields);
        if (found !== undefined)
            format.setText(found, text, path);
    };
    format.texts = function(node, path) {
        return format.findAll(node, path).map(function(found) {
            return found === undefined ? '' : format.wholeText(found);
        });
    };
    format.read = function(node, path) {
        if (format.checkRecords)
            format.checkRecords(node, path);
        return MappingTable.repetitions(format.texts(node, path));
    };
    format.write = function(node, path, value) {
        format.set(node, path, MappingTable.plain(value));
        MappingTable.row = '';
    };
    //end
    //if copies
    format.findToCopy = function(node, path) {
        var found = format.findAll(node, path).filter(function(one) { return one !== undefined; });
        if (found.some(function(one) { return one.toXMLString() !== found[0].toXMLString(); }))
            MappingTable.refuse('several-values', 'The source has several items to copy, and they differ.');
        return found[0];
    };
    //end
    //if loops
    format.all = function(node, path) {
        if (format.checkRecords)
            format.checkRecords(node, path);
        var skipsBlank = format.skipsBlank(path[path.length - 1]);
        return format.findAll(node, path).filter(function(item) {
            return item !== undefined && !(skipsBlank && e4x.isBlank(item));
        });
    };
    //if values
    format.add = function(node, path, pattern) {
        var parent = path.length === 1 ? node : format.find(node, path.slice(0, -1), true);
        return (format.addItem || format.append)(parent, path[path.length - 1], pattern);
    };
    //end
    //end
    //if removals
    format.removeFrom = function(items, path, options) {
        var found = [];
        items.forEach(function(item) {
            format.findAll(item, path).forEach(function(one) {
                if (one !== undefined)
                    found.push(one);
            });
        });
        return found.length > 0 ? format.discard(found, options) : 0;
    };
    //end
    //if templateItems
    format.take = function(root, path) {
        var found = format.find(root, path, false);
        if (found === undefined)
            return undefined;
        if (format.takeItem)
            return format.takeItem(found);
        var pattern = found.copy();
        e4x.remove(found);
        return pattern;
    };
    //end
    return format;
};

// XML. Elements are found in any namespace, and created in that of their parent.
MappingTable.xml = function() {
    var e4x = MappingTable.e4x;
    function childFor(parent, name) {
        var child = e4x.create(name);
        if (child.name().uri !== parent.name().uri)
            child.setNamespace(parent.namespace());
        return child;
    }
    //if copies
    // Gives `target` the content of `source`. Children in the namespace of one get the other's.
    function fill(target, source) {
        target.setChildren('');
        for (var n = target.attributes().length() - 1; n >= 0; n--)
            delete target.attributes()[n];
        e4x.array(source.attributes()).forEach(function(attribute) {
            target.@[attribute.name()] = String(attribute);
        });
        if (source.hasSimpleContent())
            return target.setChildren(String(source));
        e4x.array(source.children()).forEach(function(child) {
            var isOwn = child.nodeKind() === 'element' && child.name().uri === source.name().uri;
            var added = e4x.insert(target, e4x.last(target.children()),
                                   isOwn ? childFor(target, e4x.nameOf(child)) : child);
            if (isOwn)
                fill(added, child);
        });
    }
    //end

    // An attribute with a prefix is found in any namespace, because senders choose their prefixes.
    function attributes(node, name) {
        if (name.indexOf(':') < 0)
            return node.attribute(name.slice(1));
        return e4x.array(node.attributes()).filter(function(attribute) {
            return e4x.nameOf(attribute) === name.split(':')[1] && attribute.name().uri !== '';
        });
    }
    // In X12, the children of NM1.03 are its components NM1.03.1 and so on.
    function wholeText(node) {
        if (node.hasSimpleContent() || node.nodeKind() !== 'element')
            return /^(comment|processing-instruction)$/.test(node.nodeKind()) ? '' : String(node);
        var texts = e4x.array(node.children()).map(wholeText);
        if (e4x.nameOf(node.child(0)[0]) === e4x.nameOf(node) + '.1') {
            while (!e4x.isRoot(node))
                node = node.parent();
            while (texts[texts.length - 1] === '')
                texts.pop();
            return texts.join(String(node.attribute('subelementDelimiter')) || '^');
        }
        return texts.reduce(function(left, right) {
            return left + (/\S/.test(left.slice(-1)) && /^\S/.test(right) ? ' ' : '') + right;
        });
    }
    var added = {}; // The last new element of each name, which saves a loop from listing the others.

    var format = MappingTable.paths({
        list: function(node, name) {
            return name.charAt(0) === '@' ? attributes(node, name) : e4x.named(node, name);
        },
        append: function(node, name, pattern) {
            var previous = added['<' + name];
            if (!e4x.endsList(node, previous))
                previous = e4x.last(e4x.named(node, name));
            if (previous === undefined)
                previous = pattern === undefined ? e4x.last(node.children()) : pattern.placeIn(node);
            return added['<' + name] = e4x.insert(node, previous,
                pattern === undefined ? childFor(node, name) : pattern.element);
        },
        firstText: function(node) { return String(node.hasSimpleContent() ? node : node.text()); },
        wholeText: wholeText,
        onlyText: function(node, path) {
            var found = format.findAll(node, path);
            return found.length === 1 && found[0] !== undefined && found[0].hasSimpleContent()
                ? String(found[0]) : undefined;
        },
        // Elements in the middle of a text are only its markup.
        hasParts: function(node) {
            if (node.hasSimpleContent() || /\S/.test(String(node.text())))
                return false;
            var parts = e4x.array(node.elements()).filter(function(part) { return !e4x.isBlank(part); });
            return parts.length > 1 || parts.some(format.hasParts);
        },
        // A document that is nothing but a list is often one of patients.
        checkRecords: function(node, path) {
            if (typeof path[1] !== 'string' || !e4x.isRoot(node) || e4x.named(node, path[0]).length() < 2)
                return;
            var isList = e4x.array(node.elements()).every(function(child) {
                return e4x.nameOf(child) === path[0] || child.hasSimpleContent();
            });
            if (isList && String(node.attribute('segmentDelimiter')) === '')
                MappingTable.refuse('several-values', 'The message has several ' + path[0] + ' elements, whose values would be merged.');
        },
        setText: function(node, text) { node.setChildren(text); },
        skipsBlank: function() { return false; }
    });
    // In OIE, an attribute does not know its parent, so it is set from the element.
    var setElement = format.set;
    format.set = function(node, path, text) {
        var name = String(path[path.length - 1]), parts = name.slice(1).split(':');
        if (name.charAt(0) !== '@')
            return setElement(node, path, text);
        var element = format.find(node, path.slice(0, -1), text !== '');
        var present = element === undefined ? undefined : attributes(element, name)[0];
        if (present !== undefined)
            element.@[present.name()] = text;
        else if (text !== '' && parts.length === 1)
            element[name] = text;
        else if (text !== '' && element.namespace(parts[0]) === undefined)
            MappingTable.fail('The outbound message does not declare the prefix ' + parts[0] + '.');
        else if (text !== '')
            element.@[new QName(element.namespace(parts[0]), parts[1])] = text;
    };
    //if removals
    // The elements of X12 keep their places.
    format.discard = function(nodes) {
        for (var root = nodes[0]; !e4x.isRoot(root);)
            root = root.parent();
        var keepsPlaces = String(root.attribute('segmentDelimiter')) !== '' && !e4x.isRoot(nodes[0].parent());
        nodes.forEach(keepsPlaces ? function(node) { node.setChildren(''); } : e4x.remove);
        return nodes.length;
    };
    var removeElements = format.removeFrom;
    format.removeFrom = function(items, path, options) {
        if (options.name.charAt(0) !== '@')
            return removeElements(items, path, options);
        var count = 0;
        items.forEach(function(item) {
            format.findAll(item, path.slice(0, -1)).forEach(function(element) {
                var present = element === undefined ? undefined : attributes(element, options.name)[0];
                if (present !== undefined) {
                    delete element.@[present.name()];
                    count++;
                }
            });
        });
        return count;
    };
    //end
    //if templateItems
    // The first new item goes after the elements that came before the one in the template.
    var take = format.take, template;
    format.take = function(root, path) {
        template = template === undefined ? root.copy() : template;
        var place = format.find(template, path, false);
        if (place === undefined)
            return undefined;
        var before = e4x.array(place.parent().children()).slice(0, place.childIndex());
        function placeIn(parent) {
            var names = before.map(e4x.nameOf), previous, at = 0;
            e4x.array(parent.children()).every(function(child) {
                at = names.indexOf(e4x.nameOf(child), at);
                previous = at < 0 ? previous : child;
                return at >= 0;
            });
            return previous;
        }
        return {element: take(root, path), placeIn: placeIn};
    };
    //end
    //if copies
    format.copy = function(node, path) {
        var found = format.findToCopy(node, path);
        return found === undefined ? undefined : found.copy();
    };
    format.paste = function(node, path, copy) {
        var found = format.find(node, path, copy !== undefined);
        if (found !== undefined)
            fill(found, copy === undefined ? e4x.create('empty') : copy);
        MappingTable.row = '';
    };
    //end
    return format;
};

// Reads HL7 for another format, which has no formatting. HL7 writes "" for a value that is to be
// deleted, and there that would be a text.
MappingTable.readAsPlainText = function() {
    MappingTable.inbound.dropsFormatting = true;
    var get = MappingTable.inbound.get, read = MappingTable.inbound.read;
    MappingTable.inbound.get = function(node, path) {
        var text = get(node, path);
        return text === '""' ? '' : text;
    };
    //if values
    MappingTable.inbound.read = function(node, path) { return MappingTable.inbound.withoutNulls(read(node, path)); };
    MappingTable.inbound.withoutNulls = function(text) {
        if (text.indexOf('""') < 0)
            return text;
        text = text.replace(/[^\ufdd0-\ufdd2]+/g, function(part) { return part === '""' ? '' : part; });
        return /[^\ufdd0-\ufdd2]/.test(text) ? text : '';
    };
    //end
};

// X12 and NCPDP have no escape sequences, so a delimiter in a value would shift the later fields.
// Without `delimiters`, those of X12 are taken from the root element.
MappingTable.refuseDelimiters = function(root, delimiters) {
    function x12(name, usual) { return String(root.attribute(name + 'Delimiter')) || usual; }
    function check(name, text) {
        var marks = delimiters;
        if (marks.length === 0) {
            marks = x12('segment', '~').split('').concat(x12('element', '*'));
            // The value of ISA16 is the delimiter of subelements.
            if (name.split('.').length > 2 && name.indexOf('ISA.') !== 0)
                marks.push(x12('subelement', ':'));
        }
        if (marks.some(function(mark) { return text.indexOf(mark) >= 0; }))
            MappingTable.fail('The value for ' + name + ' contains a delimiter of the outbound message.');
    }
    var set = MappingTable.outbound.set;
    MappingTable.outbound.set = function(node, path, text) {
        check(String(path[path.length - 1]), text);
        set(node, path, text);
    };
    //if copies
    function checkCopy(node) {
        if (node.hasSimpleContent())
            check(MappingTable.e4x.nameOf(node), String(node));
        MappingTable.e4x.array(node.elements()).forEach(checkCopy);
    }
    var paste = MappingTable.outbound.paste;
    MappingTable.outbound.paste = function(node, path, copy) {
        if (copy !== undefined)
            checkCopy(copy);
        paste(node, path, copy);
    };
    //end
};

// Gives the elements of ISA their fixed widths, and each trailer of X12 its count and the control
// number of its header.
MappingTable.finishX12 = function(root) {
    var e4x = MappingTable.e4x, format = MappingTable.outbound, widths = [2, 10, 2, 10, 2, 15, 2, 15, 6, 4, 1, 5, 9, 1, 1];
    var controls = {ISA: 13, GS: 6, ST: 2}, headers = {IEA: 'ISA', GE: 'GS', SE: 'ST'}, open = {};
    function pathTo(name, number) {
        var element = name + (number < 10 ? '.0' : '.') + number;
        return [element, element + '.1'];
    }
    function read(segment, number) { return format.get(segment, pathTo(e4x.nameOf(segment), number)); }
    function write(segment, number, text) {
        if (read(segment, number) !== text)
            format.set(segment, pathTo(e4x.nameOf(segment), number), text);
    }
    function pad(segment, width, number) {
        var text = read(segment, number).replace(/ +$/, ''), missing = width - text.length;
        if (missing < 0)
            MappingTable.fail('ISA-' + number + ' has more than ' + width + ' characters.');
        var filling = new Array(missing + 1).join(number === 13 ? '0' : ' ');
        write(segment, number, number === 13 ? filling + text : text + filling);
    }

    MappingTable.row = '';
    e4x.array(root.elements()).forEach(function(segment) {
        var name = e4x.nameOf(segment), header = open[headers[name]];
        if (name === 'ISA')
            widths.forEach(function(width, n) { pad(segment, width, n + 1); });
        if (controls[name])
            open[name] = {control: read(segment, controls[name]), count: 0};
        var counted = name === 'GS' ? open.ISA : name === 'ST' ? open.GS : undefined;
        if (counted)
            counted.count++;
        if (open.ST)
            open.ST.count++;
        if (!header)
            return;
        if (read(segment, 1) === '' || Number(read(segment, 1)) !== header.count)
            write(segment, 1, String(header.count));
        write(segment, 2, header.control);
        open[headers[name]] = undefined;
    });
};

// Delimited text. A column has its title in the header row, one of the data type's Column names, or
// a name such as 'column2'.
MappingTable.csv = function(options) {
    var e4x = MappingTable.e4x;
    var rowCount = 0; // Saves a loop from listing the rows.
    var header = [], places = Object.create(null); // The titles, and the positions found in them.
    var checkedRow;
    function titles(root) {
        if (options.header && header.length === 0)
            header = e4x.array(root.child(0).children()).map(function(title) { return String(title).trim(); });
        return header;
    }
    function keyOf(title) { return title.replace(/[\s"'\ufeff]/g, '').toLowerCase(); }
    function titleIndex(name) {
        return header.indexOf(name) >= 0 ? header.indexOf(name) : header.map(keyOf).indexOf(keyOf(name));
    }
    // The header that a batch has dropped may have had further columns.
    function checkWidth(row) {
        var width = header.length || options.names.length;
        checkedRow = row;
        if (width === 0 || row.child(width).length() === 0)
            return;
        width = header.length || Math.max(width, Number(sourceMap.get('batchColumns')) || 0);
        if (!e4x.array(row.children()).slice(width).every(e4x.isBlank, e4x))
            MappingTable.refuse('irregular-row', 'A row has more columns than the header, so a value may be cut or shifted.');
    }
    // Returns the column's position from 0, which may be beyond the end of a short row.
    function position(row, name) {
    //if scripts
        header = []; // A script may have changed the columns.
        places[name] = undefined;
    //end
        var place = places[name];
        if (!place) {
            titles(row.parent());
            place = places[name] = {at: titleIndex(name), numbered: /^column(\d+)$/.exec(name)};
        }
        var at = place.at, numbered = place.numbered;
        if (!numbered && row !== checkedRow)
            checkWidth(row);
        if (at >= 0 || numbered)
            return at >= 0 ? at : numbered[1] - 1;
        if (options.header)
            MappingTable.fail('The header row has no column "' + name + '".');
        at = options.names.indexOf(name);
        if (at >= 0 && row.child(at).length() > 0 && e4x.nameOf(row.child(at)[0]) === name)
            return at;
        var present = e4x.array(row.children()).map(e4x.nameOf);
        at = present.concat(options.names.slice(present.length)).indexOf(name);
        return at >= 0 ? at : MappingTable.fail('The Column names of the data type lack "' + name + '".'
            + (options.names.length > 0 ? '' : ' Choose "One message for each row" above the Inbound tree.'));
    }
    function widen(row, width) {
        for (var n = row.children().length(); n < width; n++)
            row.appendChild(e4x.create(options.names[n] || 'column' + (n + 1)));
        return row;
    }
    var format = MappingTable.paths({
        hasHeader: options.header,
        keepsEmptyFields: true,
        list: function(node, name) {
            return e4x.isRoot(node) ? node.children() : node.child(position(node, name));
        },
        append: function(node, name, pattern) {
            if (!e4x.isRoot(node)) {
                var at = position(node, name);
                return widen(node, at + 1).children()[at];
            }
    //if scripts
            if (rowCount > 0 && (node.child(rowCount - 1).length() === 0 || node.child(rowCount).length() > 0))
                rowCount = 0;
            header = [];
    //end
            rowCount = rowCount || node.children().length();
            node.appendChild(pattern === undefined ? e4x.create('row') : pattern.copy());
            var added = node.child(rowCount++)[0];
            return options.header ? widen(added, titles(node).length) : added;
        },
        firstText: MappingTable.stringOf,
        wholeText: MappingTable.stringOf,
        setText: function(node, text) { node.setChildren(text); },
        skipsBlank: function() { return true; }
    });
    // No row reads a file of one line, so nothing else would notice that this is no header.
    format.expectTitles = function(root, names) {
        if (root.child(1).length() > 0 && !e4x.isBlank(root.child(1)[0]))
            return;
        if (titles(root).join('') !== '' && names.some(function(name) { return titleIndex(name) < 0; }))
            MappingTable.refuse('dropped-record', 'The first row was skipped as the header, but lacks a title that the table reads.');
    };
    // This is the short way to a cell that the row of a loop has already.
    var openRow, cells;
    function cellOf(row, name) {
    //if scripts
        openRow = undefined;
    //end
        if (row !== openRow)
            cells = (openRow = row).children();
        return cells[position(row, name)];
    }
    var write = format.write;
    format.write = function(node, path, value) {
        var cell = path.length === 1 ? cellOf(node, path[0]) : undefined;
        if (cell === undefined)
            return write(node, path, value);
        cell.setChildren(MappingTable.plain(value));
        MappingTable.row = '';
    };
    //if removals
    format.discard = function(nodes) {
        nodes.forEach(e4x.isRoot(nodes[0].parent()) ? e4x.remove : function(cell) { cell.setChildren(''); });
        rowCount = 0;
        return nodes.length;
    };
    //end
    // With another delimiter, the whole line would become the first value. A short row among
    // others, such as a trailer, is not suspected.
    function checkSplit(row, name) {
        if (options.header || options.names.length < 2 || row.child(1).length() > 0 || e4x.isBlank(row))
            return;
        if (/[,;|\t]/.test(String(row.child(0))) || (position(row, name) > 0 && row.parent().child(1).length() === 0))
            MappingTable.fail('The row has one column instead of ' + options.names.length + '. Check the column delimiter.');
    }
    // Rows are often different patients, so their values are never joined.
    var read = format.read;
    format.read = function(node, path) {
        var cell = path.length === 1 ? cellOf(node, path[0]) : undefined;
        if (path.length === 1 && cells.length() === 1)
            checkSplit(node, path[0]);
        else if (path.length > 1 && e4x.isRoot(node)) {
            format.findAll(node, path.slice(0, -1)).forEach(function(row) {
                if (row !== undefined)
                    checkSplit(row, path[path.length - 1]);
            });
        }
        if (cell !== undefined)
            return MappingTable.simple = String(cell);
        if (!e4x.isRoot(node) || typeof path[1] === 'number')
            return read(node, path);
        if (node.children().length() > 0)
            position(node.child(0)[0], path[1]); // An unknown column fails even without rows.
        var rows = format.findAll(node, ['row']).filter(function(row) { return row !== undefined; });
        var texts = rows.filter(function(row) { return !e4x.isBlank(row); }).map(function(row) {
            return read(row, path.slice(1));
        });
        if (rows.length > 0 && texts.length === 0)
            MappingTable.warn('missing-value', 'The message has only blank rows.');
        if (texts.some(function(text) { return text !== '' && text !== texts[0]; }))
            MappingTable.refuse('several-values', 'The rows have different values. Choose "One message for each row" above the Inbound tree, or add a loop.');
        return texts[0] || '';
    };
    return format;
};

// JSON. An item is the place of a value, so that a loop can fill an array of strings too.
MappingTable.json = function() {
    function Item(owner, key, outer) {
        this.owner = owner;
        this.key = key;
        this.outer = outer; // The item of the owner.
    }
    function isObject(value) {
        return value !== null && typeof value === 'object'
            && Object.getPrototypeOf(value) === Object.prototype;
    }
    function isNothing(value) { return value === undefined || value === null || value === ''; }
    function stringOf(value) { return isNothing(value) ? '' : String(value); }
    function clone(value) { return value === undefined ? null : JSON.parse(JSON.stringify(value)); }
    var copied = {}; // The template item that a loop has copied last.
    function valueOf(item) { return item && item.owner[item.key]; }
    function container(item, isArray) {
        if (isNothing(valueOf(item)))
            item.owner[item.key] = isArray ? [] : {};
        if (isArray ? !Array.isArray(valueOf(item)) : !isObject(valueOf(item)))
            MappingTable.fail('The field cannot be written, because another kind of value is there.');
        return valueOf(item);
    }
    function find(node, path, creates) {
        var item = node instanceof Item ? node : new Item([node], 0);
        for (var n = 0; n < path.length; n++) {
            var key = path[n], isIndex = typeof key === 'number';
            var value = creates ? container(item, isIndex) : valueOf(item);
            // Some senders write a list of one as a single value.
            if (isIndex && key === 0 && !Array.isArray(value))
                continue;
            if (!isIndex && Array.isArray(value))
                value = value[0];
            if (isIndex ? !Array.isArray(value) : !isObject(value))
                return undefined;
            if (!Object.prototype.hasOwnProperty.call(value, key)) {
                if (!creates)
                    return undefined;
                while (isIndex && value.length < key)
                    value.push(null);
                value[key] = null;
            }
            item = new Item(value, key, item);
        }
        return item;
    }
    // This is the short way of set(), for a path through objects and first items.
    function setDirectly(owner, path, value) {
        for (var n = 0, last = path.length - 1; owner && n <= last; n++) {
            var key = path[n];
            if (key === 0 ? owner.constructor !== Array : owner.constructor !== Object || !key.length || key === '__proto__')
                return false;
            if (n === last) {
                owner[key] = value;
                return true;
            }
            owner = owner[key] !== undefined ? owner[key] : owner[key] = path[n + 1].length ? {} : [];
        }
        return false;
    }
    function set(node, path, value) {
        if (value && setDirectly(node instanceof Item ? node.owner[node.key] : node, path, value))
            return;
        var item = find(node, path, !isNothing(value));
        if (item)
            item.owner[item.key] = value;
    }
    function itemsIn(item) {
        var list = valueOf(item);
        return Array.isArray(list) ? list.map(function(_, n) { return new Item(list, n, item); }) : [item];
    }
    // Without an index, this finds all items of an array on the way, and of one at the end.
    function findAll(node, path) {
        var item = node && find(node, [], false), found = [];
        if (item === undefined || path.length === 0)
            return itemsIn(item);
        (typeof path[0] === 'number' ? [item] : itemsIn(item)).forEach(function(one) {
            findAll(find(one, [path[0]], false), path.slice(1)).forEach(function(last) { found.push(last); });
        });
        return found.length > 0 ? found : [undefined];
    }
    // A document that is nothing but a list is often one of patients.
    function checkRecords(node, path) {
        var isArray = Array.isArray(node), list = isArray ? node : isObject(node) && node[path[0]];
        var inner = path[isArray ? 0 : 1];
        if (typeof inner === 'string' && Array.isArray(list) && list.length > 1
            && (isArray || Object.keys(node).every(function(key) {
                return key == path[0] || Object(node[key]) !== node[key];
            })))
            MappingTable.refuse('several-values', 'The message is a list of several items, whose values would be merged.');
    }
    function texts(node, path) { return findAll(node, path).map(textOf); }
    // Returns the place of `item` in the text of the message, parsed with numbers as strings.
    var parsed;
    function inText(item) {
        if (item.outer)
            return Object(inText(item.outer))[item.key];
        try {
            return parsed = parsed || JSON.parse(String(
                typeof responseStatus !== 'undefined' ? response.getMessage()
                    : connectorMessage.getProcessedRawData() || connectorMessage.getRawData()
            ).replace(/^\ufeff/, '').replace(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g, function(token) {
                return token.charAt(0) === '"' ? token : '"' + token + '"';
            }));
        } catch (notJson) {
            return parsed = {};
        }
    }
    // A number keeps the digits that the sender wrote, such as the zero of 1.50.
    function textOf(item) {
        var value = valueOf(item), digits = typeof value === 'number' ? inText(item) : Object(value).digits;
        if (typeof digits === 'string' && Number(digits) == value)
            return digits;
        return isObject(value) || Array.isArray(value) ? JSON.stringify(value) : stringOf(value);
    }
    //if copies
    function copyOf(item) {
        var value = valueOf(item), copy = Array.isArray(value) ? [] : {};
        if (typeof value === 'number' || value instanceof Number)
            return MappingTable.decimal(textOf(item));
        if (!isObject(value) && !Array.isArray(value))
            return clone(value);
        Object.keys(value).forEach(function(key) { copy[key] = copyOf(new Item(value, key, item)); });
        return copy;
    }
    //end
    return {
        get: function(node, path) {
            var value = valueOf(find(node, path, false));
            return isObject(value) || Array.isArray(value) ? JSON.stringify(value) : stringOf(value);
        },
        set: set,
        texts: texts,
        findAll: findAll,
    //if matchedItems
        ownerOf: function(item) {
            while (typeof item.key === 'number')
                item = item.outer;
            return item.outer;
        },
    //end
        wholeText: textOf,
        checkRecords: checkRecords,
        hasParts: function(item) { return isObject(valueOf(item)) || Array.isArray(valueOf(item)); },
        onlyText: function(node, path) {
            var value = node instanceof Item ? node.owner[node.key] : node;
            for (var n = 0; n < path.length; n++) {
                if (typeof path[n] === 'string' && Array.isArray(value) && value.length === 1)
                    value = value[0];
                if (!value || (typeof path[n] === 'string' ? value.constructor !== Object : value.constructor !== Array))
                    return undefined;
                value = value[path[n]];
            }
            return typeof value === 'string' ? value : undefined;
        },
        read: function(node, path) {
            checkRecords(node, path);
            return MappingTable.repetitions(texts(node, path));
        },
        write: function(node, path, value) {
            set(node, path, MappingTable.plain(value));
            MappingTable.row = '';
        },
    //if copies
        copy: function(node, path) {
            for (var end = path.length - 1; end > 0 && typeof path[end] === 'number';)
                end--;
            var found = (typeof path[end] === 'string' ? findAll(node, path.slice(0, end)) : [node])
                .map(function(owner) { return owner && find(owner, path.slice(end), false); })
                .filter(function(item) { return item !== undefined; });
            if (found.some(function(item) { return textOf(item) !== textOf(found[0]); }))
                MappingTable.refuse('several-values', 'The source has several items to copy, and they differ.');
            return copyOf(found[0]);
        },
        paste: function(node, path, copy) {
            set(node, path, copy);
            MappingTable.row = '';
        },
    //end
    //if loops
        all: function(node, path) {
            checkRecords(node, path);
            return findAll(node, path).filter(function(item) {
                return item !== undefined && (typeof item.key === 'number' || !isNothing(valueOf(item)));
            });
        },
        add: function(node, path, pattern) {
            var list = path.length === 1 && !(node instanceof Item) && node[path[0]];
            list = Array.isArray(list) ? list : container(find(node, path, true), true);
            if (pattern !== copied.pattern)
                copied = {pattern: pattern, text: JSON.stringify(pattern)};
            return new Item(list, list.push(copied.text ? JSON.parse(copied.text) : null) - 1);
        },
    //end
    //if removals
        removeFrom: function(items, path) {
            for (var last = path.length - 1; last > 0 && typeof path[last] === 'number';)
                last--;
            var places = [];
            items.forEach(function(item) {
                (typeof path[last] === 'string' ? findAll(item, path.slice(0, last)) : [item]).forEach(function(owner) {
                    var place = owner && find(owner, path.slice(Math.max(last, 0)), false);
                    if (place)
                        places.push(place);
                });
            });
            places.reverse().forEach(function(place) {
                if (Array.isArray(place.owner))
                    place.owner.splice(place.key, 1);
                else
                    delete place.owner[place.key];
            });
            return places.length;
        },
    //end
    //if templateItems
        take: function(root, path) {
            var item = find(root, path, false);
            return item && Array.isArray(item.owner) ? item.owner.splice(item.key, 1)[0] : undefined;
        }
    //end
    };
};

// Finds and places the segments of an HL7 v2 message by its groups. In `structure`, parentheses
// enclose a repeating group and * marks a repeating segment. A segment that the structure has no
// place for belongs to the group that it follows.
MappingTable.segments = function(structure) {
    var e4x = MappingTable.e4x;
    var top = {members: [], start: 0};
    // The name and the place of each segment. A place is a group and an index in its members.
    var names = [], places = [];
    var listed = {}; // The last result of list() for each name.
    var latest = {}; // What append() did last.

    // In the structure for messages of any type, a specimen is part of an order. If it comes before
    // the first order, as in OUL^R22, the orders are part of the specimen instead.
    function readStructure() {
        var specimen = names.indexOf('SPM'), obr = names.indexOf('OBR'), orc = names.indexOf('ORC');
        var text = structure;
        if (specimen >= 0 && specimen < obr && (orc < 0 || specimen < orc)) {
            text = text.replace(/\(ORC OBR( .* RXR\*? \(OBX NTE\*\)) \(SPM OBX\*\)\)/,
                                '(SPM OBX* SAC* (' + (obr < orc ? 'OBR ORC' : 'ORC OBR') + '$1))');
        }
        var words = text.split('(').join('( ').split(')').join(' )').split(' '), members = [], outer = [];
        for (var n = 0; n < words.length; n++) {
            if (words[n] === '(') {
                outer.push(members);
                members.push(members = []);
            } else if (words[n] === ')') {
                members = outer.pop();
            } else if (words[n] !== '') {
                members.push(words[n]);
            }
        }
        return members;
    }
    // Reads the names again if a script may have changed them.
    function refresh(root, always) {
        if (always || names.length === 0 || root.child(names.length - 1).length() === 0
            || root.child(names.length).length() > 0) {
            names = [];
            for (var all = root.children(), n = 0, count = all.length(); n < count; n++)
                names.push(String(all[n].localName()));
            top.members = readStructure();
            places = [];
            listed = {};
            latest = {};
        }
    }
    function has(member, name) {
        if (!member.join)
            return member === name || (member.length === 4 && member.indexOf(name) === 0);
        member.text = member.text || member.join(); // Each name has three letters.
        return member.text.indexOf(name) >= 0;
    }
    // Returns the indexes that lead to the segment, preferably without entering another group.
    function route(members, name) {
        var inner = -1;
        for (var m = 0; m < members.length; m++) {
            if (has(members[m], name) && !Array.isArray(members[m]))
                return [m];
            if (has(members[m], name) && inner < 0)
                inner = m;
        }
        return [inner].concat(route(members[inner], name));
    }
    function enter(group, index, name, start) {
        var place = {group: group, index: index};
        route(group.members[index], name).forEach(function(m) {
            var members = place.group.members[place.index];
            place = {group: {members: members, parent: place, start: start}, index: m};
        });
        return place;
    }
    function nextPlace(n) {
        var name = names[n], previous = n > 0 ? places[n - 1] : {group: top, index: -1};
        var place, members = previous.group.members, m, repeating = name + '*';
        // The most common case is a segment such as OBX, which begins a group after one of its kind.
        if (name === names[n - 1] && previous.index === 0 && members[0] === name && previous.group.parent
            && members.lastIndexOf(name) === 0 && members.indexOf(repeating) < 0)
            return {group: {members: members, parent: previous.group.parent, start: n}, index: 0};
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = Math.max(place.index, 0); m < members.length; m++) {
                if (members[m] === repeating || (members[m] === name && m > place.index))
                    return {group: place.group, index: m};
            }
            // An order begins with ORC or, without that, with OBR.
            var parent = place.group.parent;
            // In a laboratory order, the timing and notes of an ORC come before its OBR.
            if (name === 'OBR' && parent && members.indexOf(name) >= 0
                && /^ORC(,(TQ.|NTE|PRT|Z..))*$/.test(names.slice(place.group.start, n).join()))
                return {group: place.group, index: members.indexOf(name)};
            if (parent && members.indexOf(name) >= 0
                && (members[0] === name || name === 'OBR'
                    || names.slice(place.group.start, n).indexOf(name) >= 0))
                return enter(parent.group, parent.index, name, n);
            for (m = place.index + 1; name !== 'NTE' && m < members.length; m++) {
                if (has(members[m], name))
                    return enter(place.group, m, name, n);
            }
        }
        // A group that comes too late is still a group.
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = 0; m < members.length; m++) {
                if (Array.isArray(members[m]) && members[m][0] === name)
                    return enter(place.group, m, name, n);
            }
        }
        return previous;
    }
    function placeOf(n) {
        while (places.length <= n)
            places.push(nextPlace(places.length));
        return places[n];
    }
    // Returns the indexes that lead from `group` to segment `n`, or null if it is outside.
    function routeTo(n, group) {
        var indexes = [];
        for (var place = placeOf(n); place; place = place.group.parent) {
            indexes.unshift(place.index);
            if (place.group === group)
                return indexes;
        }
        return null;
    }
    //if hl7Output
    function comesAfter(first, second) {
        for (var n = 0; n < first.length - 1 && first[n] === second[n];)
            n++;
        return first[n] > second[n];
    }
    //end
    function rangeOf(group) {
        // A group has no gaps, so its end can be found in growing steps.
        var to = group === top ? names.length : group.start;
        for (var step = 1; step > 0;) {
            var isInside = to + step <= names.length && routeTo(to + step - 1, group) !== null;
            to += isInside ? step : 0;
            step = isInside ? step * 2 : step >> 1;
        }
        return {from: group.start, to: to, group: group};
    }
    // Notes belong to the segment before them, whatever the structure says.
    function notesOf(n) {
        var to = n + 1;
        while (to < names.length && /^(NTE|PD1|PRT|ARV|TCD|SID|Z..)$/.test(names[to])
               && names[to] !== names[n])
            to++;
        return {from: n + 1, to: to};
    }
    //if hl7Output
    // Returns the segments that repeat together with segment `n`.
    function itemAt(n) {
        var place = placeOf(n);
        if (place.group !== top && place.group.members[place.index] === names[n])
            return rangeOf(place.group);
        for (var to = n + 1; names[n] !== 'NTE' && names[to] === 'NTE';)
            to++;
        return {from: n, to: to};
    }
    function placeFor(node, name, pattern) {
        var scope = scopeOf(node, name), at = scope.to;
        for (var last = at - 1; last >= scope.from && names[last] !== name;)
            last--;
        if (last >= scope.from) {
            at = itemAt(last).to;
        } else if (scope.group) {
            var wanted = route(scope.group.members, name);
            while (at > scope.from && comesAfter(routeTo(at - 1, scope.group), wanted))
                at--;
        }
        // Z segments that followed the item in the template stay behind it.
        while (last < scope.from && pattern && at > scope.from
               && pattern.followers.indexOf(names[at - 1]) >= 0)
            at--;
        return at;
    }
    //end
    function indexOf(segment) {
        refresh(segment.parent());
        refresh(segment.parent(), names[segment.childIndex()] !== e4x.nameOf(segment));
        return segment.childIndex();
    }
    // Returns where the segments called `name` are that belong to `node`.
    function scopeOf(node, name) {
        if (e4x.isRoot(node)) {
            refresh(node);
            return has(top.members, name) ? rangeOf(top) : {from: 0, to: names.length};
        }
        var n = indexOf(node);
        if (name === 'NTE')
            return notesOf(n);
        for (var place = placeOf(n); place; place = place.group.parent) {
            if (has(place.group.members, name))
                return rangeOf(place.group);
        }
        var next = names.indexOf(names[n], n + 1), end = rangeOf(placeOf(n).group).to;
        return {from: n + 1, to: next < 0 ? end : Math.min(next, end)};
    }

    return {
        forget: function() { names = []; places = []; latest = {}; },
        list: function(node, name) {
            var scope = scopeOf(node, name), found = [];
            if (listed[name] && listed[name].from === scope.from && listed[name].to === scope.to)
                return listed[name].found;
            var root = node.parent(), all = scope.to - scope.from > names.length / 4 && root.children();
            for (var n = scope.from; n < scope.to; n++) {
                if (names[n] === name)
                    found.push(all ? all[n] : root.child(n)[0]);
            }
            listed[name] = {from: scope.from, to: scope.to, found: found};
            return found;
        },
    //if ownSegments
        placesIn: function(root) {
            refresh(root, true);
            return names.map(function(_, n) { return placeOf(n); });
        },
    //end
    //if removals
        // Returns the indexes of a segment, and of those that are removed together with it.
        removedWith: function(segment, withNotes) {
            var n = indexOf(segment), group = placeOf(n).group, indexes = [], at;
            if (names[n] !== 'OBR' && names[n] !== 'ORC') {
                for (at = n; at < (withNotes ? notesOf(n).to : n + 1); at++) {
                    if (at === n || /^(NTE|PRT|TCD|SID)$/.test(names[at]))
                        indexes.push(at);
                }
                return indexes;
            }

            // An unknown segment at the end, such as the next FT1, only follows the order.
            var extent = group !== top && has(group.members, names[n]) ? rangeOf(group) : {from: n, to: n + 1};
            while (extent.to > n + 1 && !/^(OB[RX]|ORC|TQ.|SPM|SAC|CT[DI]|R[XQ].|OD[ST]|BLG|IPC)$/.test(names[extent.to - 1]))
                extent.to--;
            // What is left behind would belong to the order before. After a charge, a DG1 is that of the visit.
            var rest = /^(NTE|PRT|TCD|SID|OBX|TQ.|CT[DI]|R[XQ].|OD[ST]|BLG|IPC|Z..)$/;
            var hasDiagnoses = names.lastIndexOf('FT1', n) < 0;
            while (extent.to < names.length && (rest.test(names[extent.to]) || (hasDiagnoses && names[extent.to] === 'DG1')))
                extent.to++;
            for (at = extent.from; at < extent.to; at++)
                indexes.push(at);
            return indexes;
        },
    //end
    //if hl7Output
        append: function(node, name, pattern) {
    //if scripts
            latest = {};
    //end
            // Once two items in a row were placed side by side, the others of that loop are too.
            var isSame = latest.node === node && latest.name === name && latest.pattern === pattern;
            var at = isSame && latest.isAdjacent ? latest.end : placeFor(node, name, pattern);
            if (!isSame)
                latest = {node: node, name: name, pattern: pattern};
            var root = latest.root = latest.root || node.parent() || node;
            var item = latest.item = latest.item || pattern || [e4x.create(name)];
            latest.isAdjacent = at === latest.end;
            latest.end = at + item.length;
            if (places.length > at)
                places.length = at;
            listed = {};
            for (var n = 0, added; n < item.length; n++, at++) {
                var own = item.length === 1 ? name : e4x.nameOf(item[n]);
                if (at === names.length)
                    root.appendChild(item[n].copy());
                else
                    e4x.insert(root, at > 0 ? root.child(at - 1)[0] : undefined, item[n]);
                names.splice(at, 0, own);
                if (added === undefined && own === name)
                    added = root.child(at)[0];
            }
            return added;
        },
    //if templateItems
        take: function(segment) {
            var item = itemAt(indexOf(segment));
            var taken = e4x.array(segment.parent().children()).slice(item.from, item.to);
            var pattern = taken.map(function(one) { return one.copy(); });
            pattern.followers = [];
            for (var n = item.to; n < names.length && !has(top.members, names[n]); n++)
                pattern.followers.push(names[n]);
            taken.forEach(e4x.remove);
            this.forget();
            return pattern;
        }
    //end
    //end
    };
};

// The escape sequences that have been read, by what a change of case makes of them.
MappingTable.spellings = Object.create(null);

// HL7 v2. Text is unescaped when it is read and escaped when it is written. Fields and components
// are created in the order of their numbers, because OIE writes them in the order of the XML.
MappingTable.hl7 = function(structure) {
    var e4x = MappingTable.e4x;
    //if groups
    var groups;
    function segments() { return groups = groups || MappingTable.segments(structure); }
    //end
    var codes = ['F', 'S', 'R', 'E', 'T', '.br', 'X0D'];
    var end = {}; // The last field and component of the segment that writeDirectly() has filled last.
    var delimiters; // In the order of their codes.

    function delimitersOf(node) {
        while (!delimiters && !e4x.isRoot(node))
            node = node.parent();
        if (!delimiters) {
            var first = node.child(0)[0], name = e4x.nameOf(first);
            var header = name === 'MSH' || name === 'FHS' || name === 'BHS'
                ? String(first.child(0)) + String(first.child(1)) : '';
            delimiters = (header.length < 5 ? '|^~\\&' : header.slice(0, 5)) + '\n\r';
        }
        return delimiters;
    }
    //if hl7Output
    function encode(text, marks) {
        for (var m = 0; m < marks.length && text.indexOf(marks.charAt(m)) < 0;)
            m++;
        return m == marks.length ? text : text.split('').map(function(c) {
            var n = marks.indexOf(c);
            return n < 0 ? c : marks.charAt(3) + codes[n] + marks.charAt(3);
        }).join('');
    }
    //end
    // Calls `plain` for ordinary text, and `other` for sequences such as \H\ that are not text.
    function decode(text, marks, plain, other) {
        var pieces = text.split(marks.charAt(3));
        return pieces.length === 1 ? plain(text) : pieces.map(function(piece, n) {
            if (n % 2 === 0 || n === pieces.length - 1)
                return plain(n % 2 === 0 ? piece : marks.charAt(3) + piece);
            if (codes.indexOf(piece) >= 0)
                return plain(marks.charAt(codes.indexOf(piece)));
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return other(piece);
            return plain(piece.slice(1).replace(/../g, function(hex) {
                return String.fromCharCode(parseInt(hex, 16));
            }));
        }).join('');
    }
    function depthOf(name) {
        for (var depth = 0, at = name.indexOf('.'); at >= 0; at = name.indexOf('.', at + 1))
            depth++;
        return depth;
    }
    //if values
    // Takes the name of a field or component apart. A field stands for its first component.
    var partsByName = {};
    function partNamed(name) {
        var words = String(name).split('.'), isField = words.length === 2;
        return partsByName[name] = !isField && words.length !== 3 ? {} : {
            isField: isField, segment: words[0], field: words[0] + '.' + words[1], fieldNumber: +words[1],
            component: isField ? name + '.1' : name, number: isField ? 1 : +words[2]
        };
    }
    //end
    function numberOf(node) {
        return +e4x.nameOf(node).split('.').pop();
    }
    //if hl7Output
    function isWholeField(path) {
        var last = path[path.length - 1];
        return typeof last === 'string' && depthOf(last) === 1;
    }
    function appendPart(node, name) {
        end = {};
        var prefix = e4x.nameOf(node) + '.', number = Number(name.slice(prefix.length));
        // Text without parts is the first part.
        if (node.hasSimpleContent() && String(node) !== '') {
            var first = e4x.create(prefix + 1);
            first.setChildren(String(node));
            node.setChildren(first);
            if (number === 1)
                return node.children()[0];
        }
        for (var parts = node.elements(), at = parts.length() - 1; at >= 0 && !(numberOf(parts[at]) <= number);)
            at--;
        var previous = at < 0 ? undefined : parts[at];
        for (var n = previous === undefined ? 1 : numberOf(previous) + 1; n < number; n++)
            previous = e4x.insert(node, previous, e4x.create(prefix + n));
        return e4x.insert(node, previous, e4x.create(name));
    }
    //end
    // The content of an element is its escaped text, or an array with the content of its parts.
    function contentOf(node) {
        if (node.hasSimpleContent())
            return String(node);
        var parts = [];
        e4x.array(node.elements()).forEach(function(part) {
            parts[numberOf(part) - 1] = contentOf(part);
        });
        return parts;
    }
    //if values
    // Upper case and Lower case also reach formatting such as \H\ and \.sp\, which must keep its case.
    function noteSpelling(sequence) {
        var known = MappingTable.spellings;
        if (/^([HN]|\.[a-z]{2}[ +\d-]*|[XCMZ]\w+)$/.test(sequence)) {
            known[sequence.toUpperCase()] = known[sequence.toUpperCase()] || sequence;
            known[sequence.toLowerCase()] = known[sequence.toLowerCase()] || sequence;
        }
        known[sequence] = sequence;
    }
    //end
    //if plainText
    // Bytes outside ASCII are in the character set of MSH-18, which without one can only be UTF-8.
    function textOfBytes(hex) {
        var charset = format.get(msg, ['MSH', 0, 'MSH.18']);
        if (charset === '8859/1')
            return hex.replace(/../g, function(pair) { return String.fromCharCode(parseInt(pair, 16)); });
        try {
            return /^$|UNICODE|UTF-?8/i.test(charset) ? decodeURIComponent(hex.replace(/../g, '%$&')) : undefined;
        } catch (notUtf8) {
            return undefined;
        }
    }
    // Returns undefined for what is no sequence of the standard, such as a folder in C:\temp\x.
    function plainTextOf(sequence) {
        var command = /^\.(sp|sk|ce|in|ti|fi|nf) *([+-]?\d{0,3})$/.exec(sequence);
        if (command)
            return new Array(Math.max(+(command[2] || 1), 0) + 1).join({sp: '\n', ce: '\n', sk: ' '}[command[1]] || '');
        if (/^[HNP]$/.test(sequence))
            return sequence === 'P' ? String(msg.child(0).child(1)).charAt(4) || '#' : '';
        if (!/^(X([0-9A-F]{2})+|C[0-9A-F]{4}|M([0-9A-F]{2}){2,3})$/i.test(sequence))
            return undefined;
        var text = sequence.charAt(0) === 'X' ? textOfBytes(sequence.slice(1)) : undefined;
        if (text === undefined)
            MappingTable.refuse('unconverted-value', 'A value has an escape sequence for characters of an unknown set.');
        return text;
    }
    //end
    // Returns the value of the content of a field, if `depth` is 1, or of a part.
    // Without a depth, it is plain text.
    function textOf(content, marks, depth) {
        if (Array.isArray(content) && content.length === 1)
            return textOf(content[0], marks, depth + 1);
        if (Array.isArray(content)) {
            return content.map(function(part) { return textOf(part, marks, depth + 1); })
                .join(depth === 1 ? '\ufdd1' : '\ufdd2').replace(/[\ufdd1\ufdd2]+$/, '');
        }
        return decode(content, marks, MappingTable.stringOf, function(sequence) {
    //if plainText
            var plain = format.dropsFormatting ? plainTextOf(sequence) : undefined;
            if (plain !== undefined)
                return plain;
    //end
    //if values
            noteSpelling(sequence);
    //end
            return depth ? '\ufdd3' + sequence + '\ufdd3' : marks.charAt(3) + sequence + marks.charAt(3);
        });
    }
    //if hl7Output
    // The reverse. Parts for which there is no level at `depth` become text.
    function contentFor(text, marks, depth) {
        var parts = text.split(depth === 1 ? '\ufdd1' : '\ufdd2');
        if (text === '' || depth > 2 || (depth === 2 && parts.length === 1)) {
            return text.replace(/^\ufdd0+|\ufdd0+$/g, '').split('\ufdd3').map(function(piece, n) {
                piece = (n % 2 === 1 && MappingTable.spellings[piece]) || piece;
                return encode(MappingTable.plain(piece.replace(/\ufdd0/g, '\n')), marks);
            }).join(marks.charAt(3));
        }
        return parts.map(function(part) { return contentFor(part, marks, depth + 1); });
    }
    function fill(node, content, recode) {
        end = {};
        var only = Array.isArray(content) && content.length === 1 && node.elements();
        if (only !== false && only.length() === 1 && numberOf(only[0]) === 1)
            return fill(only[0], content[0], recode);
        node.setChildren(Array.isArray(content) ? '' : recode(content));
        if (Array.isArray(content)) {
            content.forEach(function(part, n) {
                fill(appendPart(node, e4x.nameOf(node) + '.' + (n + 1)), part, recode);
            });
        }
    }
    // This is the short way of write(), for a field or component whose text needs no escaping. It
    // assigns as a script would, where that keeps the order of the numbers. Returns false otherwise.
    var special = /[|^~\\&\n\r\ufdd0-\ufdd5]/;
    function writeDirectly(node, path, text) {
        var name = path[path.length - 1], part = partsByName[name] || partNamed(name), n = 0;
        if (!part.field || (delimiters || delimitersOf(node)) !== '|^~\\&\n\r' || text === '' || special.test(text))
            return false;
        if (path[0] === part.segment) {
            end = {}; // Outside loops, steps without these functions may have added fields.
            var list = format.list(node, path[n++]);
            node = list[1] === undefined ? list[0] : undefined;
        }
        if (node === undefined || path[n] !== part.field || (path.length - n > 2 && path[n + 1] !== 0))
            return false;
    //if scripts
        end.segment = undefined;
        if (node[part.field][0] === undefined)
            appendPart(node, part.field); // Scripts may rely on the empty fields before it.
    //end

        var children;
        if (end.segment !== node) {
            children = node.children();
            end = {segment: node, field: children[0] === undefined ? 0 : numberOf(children[children.length() - 1])};
        }
        var isNext = part.number === 1 ? part.fieldNumber > end.field
                                       : part.fieldNumber === end.field && part.number - 1 === end.component;
        if (isNext) {
            end.field = part.fieldNumber;
            end.component = part.number;
            node[part.field][part.component] = text;
            return true;
        }

        var field = node[part.field], count = (children = field.children()).length();
        var isComplete = count === 0 || numberOf(children[count - 1]) === count;
        if (field.length() !== 1 || !isComplete || part.number > count + 1 || (part.isField && count > 1))
            return false;
        end.component = undefined;
        field[part.component] = text;
        return true;
    }
    function removeOtherRepetitions(field) {
        var list = e4x.named(field.parent(), e4x.nameOf(field));
        if (list.length() > 1)
            e4x.array(list).slice(1).forEach(e4x.remove);
    }
    //end

    //if groups
    //if scripts
    var topName; // The segment with which the path that is being read has just begun.
    //end
    //end
    var format = MappingTable.paths({
        // The fields of several patients must not be mixed.
        isUnique: function(name) { return name === 'PID' || name === 'PV1'; },
        skipsBlank: function(name) { return depthOf(name) > 0; },
        list: function(node, name, creates) {
    //if removals
            if (name === 'Z*')
                return e4x.array(node.children()).filter(function(one) { return e4x.nameOf(one).charAt(0) === 'Z'; });
    //end
    //if groups
    //if scripts
            // A script may have reordered the segments before a path such as OBR[1]/OBX.
            if (name.length === 3 && topName === e4x.nameOf(node))
                segments().forget();
            topName = name.length === 3 && !creates && e4x.isRoot(node) ? name : undefined;
    //end
    //end
    //if groups
            if (name.length === 3 && !e4x.isRoot(node))
                return segments().list(node, name);
    //end
            var isOwnFirstPart = !creates && name.slice(-2) === '.1' && depthOf(name) > 1
                && node.hasSimpleContent();
            return isOwnFirstPart ? [node] : e4x.named(node, name);
        },
    //if hl7Output
        append: function(node, name) {
            return depthOf(name) === 0 ? segments().append(node, name) : appendPart(node, name);
        },
    //if loops
        addItem: function(node, name, pattern) {
            var list = e4x.named(node, name);
            var item = list.length() === 1 && e4x.isBlank(list[0]) ? list[0] : appendPart(node, name);
            if (pattern !== undefined)
                fill(item, pattern, MappingTable.stringOf);
            return item;
        },
    //end
    //if templateItems
        takeItem: function(node) {
            if (depthOf(e4x.nameOf(node)) === 0)
                return segments().take(node);
            var pattern = contentOf(node);
            if (e4x.named(node.parent(), e4x.nameOf(node)).length() > 1)
                e4x.remove(node);
            else
                node.setChildren('');
            return pattern;
        },
    //end
    //end
    //if unescapes
        unescape: function(text, node) { return textOf(text, delimitersOf(node), 1); },
    //end
        firstText: function(node) {
            for (var content = contentOf(node); Array.isArray(content);)
                content = content[0];
            return textOf(content || '', delimitersOf(node));
        },
    //if values
        // Returns undefined unless the path leads to one text without parts or escape sequences.
        onlyText: function(node, path) {
            var name = path[path.length - 1], part = partsByName[name] || partNamed(name), n = 0, list;
            if (!part.field)
                return undefined;
            for (; path[n].length === 3; n++) {
                list = format.list(node, path[n]);
                if (list[1] !== undefined || (node = list[0]) === undefined)
                    return undefined;
            }
            if (path[n] !== part.field || path.length - n > 2)
                return undefined;
            list = node[part.field];
            if (list[1] !== undefined || (part.isField && list['*'][1] !== undefined))
                return undefined;

            var text = String(list[part.component]); // This is XML if there are subcomponents.
            if (text === '')
                return String(node.*::[part.field]) === '' ? '' : undefined;
            var escape = (delimiters || delimitersOf(node))[3];
            return text[0] !== '<' && text !== '""' && text.indexOf(escape) < 0 ? text : undefined;
        },
        // In a loop over a field, `node` is a repetition, and the path has only its parts.
        bySegment: function(node, path) {
            function before(depth) {
                for (var n = 0; n < path.length && depthOf(String(path[n])) < depth;)
                    n++;
                return n;
            }
            var field = before(1), part = before(2);
            return format.findAll(node, path.slice(0, field)).map(function(segment) {
                if (segment === undefined) // It keeps its place, so that joined sources stay in step.
                    return [{isBlank: true}];
                var list = format.findAll(segment, path.slice(field, part)).map(function(repetition, n, all) {
                    return {node: format.find(repetition, path.slice(part), false), item: repetition,
                            isBlank: all.length > 1 && e4x.isBlank(repetition)};
                });
                while (depthOf(e4x.nameOf(segment)) > 0)
                    segment = segment.parent();
                list.segment = segment;
                return list;
            });
        },
        wholeText: function(node) {
            return textOf(contentOf(node), delimitersOf(node), depthOf(e4x.nameOf(node)));
        },
    //end
    //if hl7Output
        setText: function(node, text, path) {
            fill(node, contentFor(text, delimitersOf(node), depthOf(e4x.nameOf(node))), MappingTable.stringOf);
            if (isWholeField(path))
                removeOtherRepetitions(node);
        }
    //end
    });
    //if hl7Output
    // In a field without an index, repetitions stay repetitions.
    format.write = function(node, path, value) {
        if (writeDirectly(node, path, value)) {
            MappingTable.row = '';
            return;
        }
        var end = value.indexOf('\ufdd0') < 0 ? 0
            : path.map(function(key) { return depthOf(String(key)); }).indexOf(1) + 1;
        var texts = end > 0 && typeof path[end] !== 'number' ? value.split('\ufdd0') : [value];
        format.set(node, path, texts[0]);
        for (var n = 1; n < texts.length; n++) {
            var repetition = path.slice(0, end).concat(n, path.slice(end));
            format.setText(format.find(node, repetition, true), texts[n], repetition);
        }
        MappingTable.row = '';
    };
    //end
    //if ownSegments
    format.forgetFields = function() { end = {}; }; // Steps without these functions may have added some.
    //end
    //if matchedItems
    format.filledItems = function(node, path) {
        end = {}; // Steps without these functions may have added fields.
        // A row shows OBR/OBX as OBX, so it also means an OBX that belongs to no order.
        while (path.length > 1 && path[1].length === 3 && path[1] !== 'NTE' && e4x.isRoot(node))
            path = path.slice(1);
        return format.findAll(node, path).filter(function(item) { return item !== undefined && !e4x.isBlank(item); });
    };
    //end
    //if loops
    // A script may have reordered the segments since the last loop.
    //if groups
    var all = format.all;
    format.all = function(node, path) {
        end = {};
        if (e4x.isRoot(node))
            segments().forget();
        return all(node, path);
    };
    //end
    //if values
    // The segments of one loop all go into the same group.
    var add = format.add, group = {};
    format.add = function(node, path, pattern) {
        var name = path[path.length - 1], key = path.join();
        if (name.length > 3)
            return add(node, path, pattern);
    //if scripts
        group = {};
    //end
        if (group.start !== node || group.key !== key)
            group = {start: node, key: key, node: format.find(node, path.slice(0, -1), true)};
        return segments().append(group.node, name, pattern);
    };
    //end
    //end
    //if removals
    // The last repetition of a field and any component are only cleared, so that nothing moves.
    format.discard = function(nodes, options) {
        var depth = depthOf(options.name);
        end = {};
        if (depth > 0) {
            nodes.forEach(function(node) {
                if (depth === 1 && e4x.named(node.parent(), options.name).length() > 1)
                    e4x.remove(node);
                else
                    node.setChildren('');
            });
            return nodes.length;
        }
        var all = e4x.array(nodes[0].parent().children()), isGone = [];
        segments().forget();
        nodes.forEach(function(segment) {
            segments().removedWith(segment, options.withNotes).forEach(function(n) { isGone[n] = true; });
        });
        var gone = all.filter(function(_, n) { return isGone[n]; });
        gone.reverse().forEach(e4x.remove);
        segments().forget();
    //if loops
        group = {};
    //end
        return gone.length;
    };
    //end
    //if copies
    // A copy has the repetitions of a field, the fields of a segment, or one part.
    format.copy = function(node, path, rule) {
        var items = isWholeField(path) ? format.findAll(node, path) : [format.findToCopy(node, path)];
        if (rule)
            items = MappingTable.choose(node, path, rule).map(function(value) { return value.node; });
        items = items.filter(function(item) { return item !== undefined; });
        var isSegment = items.length > 0 && depthOf(e4x.nameOf(items[0])) === 0;
        if (!isSegment && items.every(e4x.isBlank, e4x))
            return {items: []};
        var parts = isSegment ? e4x.array(items[0].elements()) : items;
        return {
            marks: delimitersOf(items[0]),
            items: parts.map(contentOf),
            numbers: isSegment ? parts.map(numberOf) : undefined
        };
    };
    format.paste = function(node, path, copy) {
        var found = format.find(node, path, copy.marks !== undefined);
        function recode(text) {
            var marks = delimitersOf(found);
            if (marks === copy.marks)
                return text;
            return decode(text, copy.marks, function(plain) { return encode(plain, marks); },
                          function(other) { return marks.charAt(3) + other + marks.charAt(3); });
        }
        if (found !== undefined)
            format.setText(found, '', path);
        copy.items.forEach(function(content, n) {
            var name = e4x.nameOf(found);
            fill(copy.numbers ? appendPart(found, name + '.' + copy.numbers[n])
                     : n === 0 ? found : appendPart(found.parent(), name), content, recode);
        });
        MappingTable.row = '';
    };
    //end
    return format;
};

// Describes the HL7 segments with these `names`. `find` returns the indexes of those called `name`
// that belong to segment `n`, or undefined if its group lacks them. `numbers` has the set IDs.
// The structure is the same for all types, so that the result never depends on a sample.
MappingTable.hl7Groups = function(names, root) {
    var places = MappingTable.segments('MSH SFT* MSA ERR* EVN SCH (PID PD1* NTE* (MRG PV1 PV2) NK1* PV1* PV2* AL1* DG1* '
        + '(PR1 ROL*) GT1* (IN1 IN2 IN3*) (FT1 (PR1 ROL*)) (ORC OBR NTE* (TQ1 TQ2*) RXO RXE RXD RXC* '
        + '(RXA RXR* (OBX NTE*)) RXR* (OBX NTE*) (SPM OBX*))) (RGS AIS* AIG* AIL* AIP*)').placesIn(root);
    var all = {}, counts = {}, numbers = [], owners = [], notes = [];
    function add(holder, key, name, n) {
        var lists = holder[key] = holder[key] || {};
        (lists[name] = lists[name] || []).push(n);
    }
    names.forEach(function(name, n) {
        (all[name] = all[name] || []).push(n);
        add(places[n].group, 'own', name, n);
        for (var place = places[n]; place; place = place.group.parent)
            add(place.group, 'inside', name, n);
        owners.push(n > 0 && /^(NTE|PD1|PRT|ARV|TCD|SID|Z..)$/.test(name) ? owners[n - 1] : n);
        if (name === 'NTE')
            (notes[owners[n]] = notes[owners[n]] || []).push(n);
        if (name === 'PID')
            counts = {PID: counts.PID};
        if (name === 'OBR')
            counts.OBX = 0;
        numbers.push(name === 'NTE' ? notes[owners[n]].length : counts[name] = (counts[name] || 0) + 1);
    });

    var hasPatients = (all.PID || []).length > 1;
    function find(n, name) {
        if (name === 'NTE')
            return notes[owners[n]];
        if (names[owners[n]] === name)
            return [owners[n]];
        // A message without a segment that does not repeat only lacks its values.
        if (/^(MSH|MSA|EVN|SCH|TXA|QRD|QRF|QAK|QPD)$/.test(name) || (/^(PID|PD1|PV1|PV2)$/.test(name) && !(hasPatients && all[name])))
            return all[name] || [];

        var place, group;
        for (place = places[n]; place; place = group.parent) {
            group = place.group;
            if (group.members.join().indexOf(name) >= 0)
                return (hasPatients && !group.parent ? group.own || {} : group.inside)[name];
        }
        // A segment without a place in the structure belongs to the group that it follows.
        for (place = places[n]; place; place = group.parent) {
            group = place.group;
            var found = (place === places[n] && (group.parent || !hasPatients) ? group.inside : group.own || {})[name];
            if (found)
                return found;
        }
        return undefined;
    }
    return {find: find, numbers: numbers};
};

// Likewise for X12. The groups are the envelopes, the transaction, HL, claims and service lines.
// With `isInside`, `find` returns only the segments of the item that begins at `n`.
MappingTable.x12Groups = function(names) {
    var starts = {ISA: 1, GS: 2, ST: 3, HL: 4, LX: 5, CLP: 6, CLM: 6, SVC: 7};
    var ends = {IEA: 2, GE: 3, SE: 4, PLB: 4};
    var group = {rank: 0, own: {}}, groups = [], numbers = [], counts = {}, claimCounts = {};
    function isIn(leader) {
        for (var outer = group; outer && names[outer.from] !== leader;)
            outer = outer.parent;
        return outer !== undefined;
    }
    names.forEach(function(name, n) {
        var rank = starts[name];
        if (name === 'LX' && isIn('CLM')) // In an 837, it begins a service line.
            rank = 7;
        else if (name === 'TRN' && isIn('HL')) // In a 277, it begins a claim.
            rank = 6;
        else if ((name === 'INS' || name === 'ENT') && !isIn('HL')) // A member in an 834 or 820.
            rank = 4;
        for (; group.rank >= (rank || ends[name] || 8); group = group.parent)
            group.to = n;
        if (rank)
            group = {rank: rank, from: n, parent: group, own: {}};
        (group.own[name] = group.own[name] || []).push(n);
        groups.push(group);

        counts = name === 'ST' ? {ST: counts.ST} : counts;
        claimCounts = rank === 6 ? {} : claimCounts;
        var counted = group.rank >= 6 && rank !== 6 ? claimCounts : counts;
        numbers.push(counted[name] = (counted[name] || 0) + 1);
    });

    var party = /^(NM1|N1)$/, address = /^(N[234]|PER|DMG)$/;
    function inside(n, name) {
        var own = groups[n], end = own.to || names.length, found = [];
        // In the header, a party ends with that, and anything else at the first HL.
        var limit = own.rank > 3 || own.from === n ? 0 : party.test(names[n]) ? 7 : 4;
        for (var at = n + 1; at < end && names[at] !== names[n]; at++) {
            if (groups[at].from === at && groups[at].rank <= limit)
                break;
            if (names[at] === name)
                found.push(at);
        }
        return found.length > 0 ? found : undefined;
    }
    function find(n, name, isInside) {
        if (!isInside && address.test(names[n]) && (party.test(name) || address.test(name))) {
            for (var at = n; at > 0 && groups[at - 1] === groups[n] && !party.test(names[at]);)
                at--;
            if (party.test(names[at]))
                return names[at] === name ? [at] : inside(at, name);
        }
        var found = inside(n, name);
        // The address or identifier that a party lacks would be that of another.
        if (isInside || (party.test(names[n]) && (address.test(name) || name === 'REF' || name === 'PRV')))
            return found;
        for (var outer = groups[n]; !found && outer; outer = outer.parent)
            found = outer.own[name];
        return found;
    }
    return {find: find, numbers: numbers};
};

// Lets the inbound format find the segments that belong to another, by one of those two functions.
MappingTable.useGroups = function(describe) {
    var format = MappingTable.inbound, e4x = MappingTable.e4x, segments = [], groups;
    function indexOf(segment) {
        var root = segment.parent(), n = segment.childIndex();
        if (segments[n] !== segment || root.child(segments.length - 1).length() === 0 || root.child(segments.length).length() > 0) {
            segments = e4x.array(root.children());
            groups = describe(segments.map(e4x.nameOf), root);
        }
        return n;
    }
    format.forgetGroups = function() { segments = []; }; // A script may have reordered them.
    format.numberOf = function(segment) {
        var n = indexOf(segment);
        return groups.numbers[n];
    };
    format.ownSegments = function(segment, name, isInside) {
        var n = indexOf(segment), found = groups.find(n, name, isInside);
        return found && found.map(function(at) { return segments[at]; });
    };
};

// Makes a path that leads from one X12 segment to another stay within the item of the first.
MappingTable.readWithinItems = function() {
    var format = MappingTable.inbound, list = format.list, isListing = false, warned = {};
    format.list = function(node, name, creates) {
        if (name.length > 3 || name.charAt(0) === '@' || MappingTable.e4x.isRoot(node))
            return list(node, name, creates);
        var found = format.ownSegments(node, name, isListing);
        if (!found && !isListing && warned[name] !== MappingTable.row) {
            warned[name] = MappingTable.row;
            MappingTable.warn('missing-value', 'A ' + MappingTable.e4x.nameOf(node) + ' segment has no ' + name + ' of its own.');
        }
        return found || [];
    };
    //if loops
    // A claim without service lines is not unusual, and must not get those of the header.
    var all = format.all;
    format.all = function(node, path) {
        if (MappingTable.e4x.isRoot(node))
            format.forgetGroups();
        isListing = true;
        var items = all(node, path);
        isListing = false;
        return items;
    };
    //end
};

// Calls `change` with each segment at `path` and its set ID. A path from that to another segment
// stays within its group. If the group lacks the other, the segment is not changed. Returns how
// many segments there are.
MappingTable.eachSegment = function(node, path, change) {
    var format = MappingTable.inbound, row = MappingTable.row, list = format.list, paste = format.paste;
    var items = path.length === 1 ? MappingTable.e4x.array(list(node, path[0])) : [format.find(node, path, false)];
    var current, lacking, store = format.write, writes = [];
    if (path.length === 1)
        format.forgetGroups();
    format.list = function(from, name, creates) {
        if (from !== current || name.length > 3)
            return list(from, name, creates);
        var found = format.ownSegments(from, name);
        lacking = found ? lacking : name;
        return found || [];
    };
    format.paste = function(to, keys, copy) {
        store = paste;
        MappingTable.writeLater(to, keys, copy);
    };

    items.forEach(function(item) {
        current = item;
        lacking = undefined;
        MappingTable.row = row;
        MappingTable.pendingWrites = [];
        change(item, format.numberOf(item));
        MappingTable.row = row;
        if (lacking)
            MappingTable.warn('missing-value', 'A segment has no ' + lacking + ' in its group, and was not changed.');
        else if (MappingTable.pendingWrites.length > 0)
            writes.push(MappingTable.pendingWrites[0]);
    });

    format.list = list;
    format.paste = paste;
    if (format.forgetFields)
        format.forgetFields();
    writes.forEach(function(pending) {
        MappingTable.row = row;
        store(pending.node, pending.path, pending.value);
    });
    MappingTable.row = '';
    return items.length;
};

// Returns an item that was taken out of the template, or undefined if it had none there.
MappingTable.templateItem = function(path) {
    return MappingTable.templateItem['/' + path.join('\n')];
};

// Takes an item out of the template, so that a loop can start each new item as its copy.
MappingTable.takeTemplateItem = function(root, path) {
    MappingTable.templateItem['/' + path.join('\n')] = MappingTable.outbound.take(root, path);
};
