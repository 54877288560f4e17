// SPDX-License-Identifier: GPL-3.0-or-later
// The functions that the steps of a mapping table call. Those that a transformer uses are copied
// into its first step, so they must also run in OIE: use only ECMAScript 5 and E4X. Each paragraph
// defines one member of Mapping, and may use only those before it. Lines between "//if" and "//end"
// are left out unless the table has what they name; see functions_step.cpp.
// The layout is for the readers of those steps.
// clang-format off

// Returns any value as a string.
Mapping.text = function(value) {
    return value === undefined || value === null ? '' : String(value);
};

// Joins two texts, without the separator if one is empty.
Mapping.join = function(left, separator, right) {
    return left && right ? left + separator + right : left + right;
};

// Looks a code up in a list of pairs. `other` is for codes that are not listed.
Mapping.code = function(text, pairs, other) {
    for (var n = 0; n < pairs.length; n++) {
        if (pairs[n][0] === text)
            return pairs[n][1];
    }
    return other === undefined || text === '' ? text : other;
};

// Returns a JSON number, or the text if it is none or has more digits than a number holds.
Mapping.number = function(text) {
    function digits(number) {
        return number.split('e')[0].replace(/\D/g, '').replace(/^0+|0+$/g, '');
    }
    var isNumber = /^\s*[+-]?(\d+\.?\d*|\.\d+)\s*$/.test(text);
    return isNumber && digits(String(Number(text))) == digits(text) ? Number(text) : text;
};

// Returns a JSON Boolean, or the text if it is none.
Mapping.flag = function(text) {
    return /^(y|yes|true|1)$/i.test(text) ? true : /^(n|no|false|0)$/i.test(text) ? false : text;
};

// Converts a date between 'HL7', 'ISO', 'ISO date' and patterns, or else returns the text.
Mapping.date = function(text, from, to) {
    var letters = /yyyy|MM?|dd?|HH?|mm|ss/g;
    var order = 'yMdHmsz';
    var standards = {
        HL7: /^(\d{4})(\d\d)?(\d\d)?(\d\d)?(\d\d)?(\d\d(?:\.\d+)?)?([+-]\d{4})?$/,
        ISO: /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:T(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?(Z|[+-]\d\d:?\d\d)?)?)?)?$/
    };
    standards['ISO date'] = standards.ISO;
    var found = standards[from] ? order : '';
    var pattern = standards[from]
        || new RegExp('^' + from.replace(/\W/g, '\\$&').replace(letters, function(field) {
               found += field.charAt(0);
               return '(\\d{' + (field.length == 1 ? '1,2' : field.length) + '})';
           }) + '$');
    var match = pattern.exec(text);
    if (!match)
        return text;
    var p = order.split('').map(function(letter) {
        var part = (found.indexOf(letter) >= 0 && match[found.indexOf(letter) + 1]) || '';
        return /^\d$/.test(part) ? '0' + part : part;
    });
    var day = new Date(Date.UTC(+p[0] || 2000, +(p[1] || 1) - 1, +(p[2] || 1)));
    if (day.getUTCMonth() != +(p[1] || 1) - 1 || +p[3] > 23 || +p[4] > 59 || +p[5] >= 61)
        return text;
    var zone = p[6].replace('Z', '+0000').replace(':', '');

    if (!standards[to]) {
        var isComplete = true;
        var result = to.replace(letters, function(field) {
            var n = order.indexOf(field.charAt(0));
            isComplete = isComplete && (n > 2 || p[n] !== '');
            var part = (p[n] || '00').split('.')[0];
            return field.length == 1 ? String(Number(part)) : part;
        });
        return isComplete ? result : text;
    }
    // Only the last parts may be missing.
    if (!/^1+0*$/.test(p.slice(0, 6).map(function(part) { return part ? 1 : 0; }).join('')))
        return text;
    if (to == 'HL7')
        return p.slice(0, 6).join('') + zone;
    var date = p.slice(0, 3).filter(Boolean).join('-');
    if (!p[3] || to == 'ISO date')
        return date;
    if (!zone) {
        var east = -new Date(+p[0], p[1] - 1, +p[2], +p[3], +p[4]).getTimezoneOffset();
        var minutes = Math.floor(Math.abs(east));
        zone = (east < 0 ? '-' : '+')
            + String(10000 + 100 * Math.floor(minutes / 60) + minutes % 60).slice(1);
    }
    return date + 'T' + p[3] + ':' + (p[4] || '00') + ':' + (p[5] || '00') + zone.slice(0, 3) + ':'
        + zone.slice(3);
};

// Helpers for E4X elements.
Mapping.e4x = {
    isRoot: function(node) { return typeof node.parent() != 'xml'; },
    isBlank: function(node) {
        return node.hasSimpleContent() ? String(node) === ''
                                       : this.array(node.children()).every(this.isBlank, this);
    },
    nameOf: function(node) { return String(node.localName()); },
    named: function(parent, name) { return parent.*::[name]; },
    create: function(name) { return new XML('<' + name + '></' + name + '>'); },
    array: function(list) {
        var items = [];
        for (var n = 0, count = getArrayOrXmlLength(list); n < count; n++)
            items.push(list[n]);
        return items;
    },
    // Inserts a copy of `node` after `previous`, or else at the start, and returns that copy.
    insert: function(parent, previous, node) {
        if (previous === undefined)
            parent.prependChild(node.copy());
        else
            parent.insertChildAfter(previous, node.copy());
        return parent.child(previous === undefined ? 0 : previous.childIndex() + 1)[0];
    },
    last: function(list) { return list.length() > 0 ? list[list.length() - 1] : undefined; },
    remove: function(node) { delete node.parent().children()[node.childIndex()]; }
};

// Gives a format that scripts see as XML the functions that follow a path such as ['OBX', 0,
// 'OBX.5']. The format lists, appends, reads and writes single elements.
Mapping.paths = function(format) {
    var e4x = Mapping.e4x;
    function skipped(node) { return format.hasHeader && e4x.isRoot(node) ? 1 : 0; }

    format.find = function(node, path, creates) {
        for (var n = 0; node !== undefined && n < path.length; n++) {
            var parent = node, name = path[n];
            var isIndexed = typeof path[n + 1] == 'number';
            var index = (isIndexed ? path[++n] : 0) + skipped(parent);
            var list = format.list(parent, name, creates);
            var count = getArrayOrXmlLength(list);
            if (!isIndexed && count > 1 && format.isUnique && format.isUnique(name))
                throw 'The steps expect one ' + name + ' segment, but the message has several.';
            node = index < count ? list[index] : undefined;
            for (; creates && count <= index; count++)
                node = format.append(parent, name);
        }
        return node;
    };
    format.get = function(node, path) {
        var found = format.find(node, path, false);
        return found === undefined ? '' : format.read(found);
    };
    format.set = function(node, path, text) {
        var found = format.find(node, path, text !== '' || format.keepsEmptyFields);
        if (found !== undefined)
            format.write(found, text, path);
    };
    //if loops
    format.all = function(node, path) {
        var parent = format.find(node, path.slice(0, -1), false), name = path[path.length - 1];
        if (parent === undefined)
            return [];
        return e4x.array(format.list(parent, name)).slice(skipped(parent)).filter(function(item) {
            return !format.skipsBlank(name) || !e4x.isBlank(item);
        });
    };
    format.add = function(node, path, pattern) {
        var parent = format.find(node, path.slice(0, -1), true);
        return (format.addItem || format.append)(parent, path[path.length - 1], pattern);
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
Mapping.xml = function() {
    var e4x = Mapping.e4x;
    function childFor(parent, name) {
        var child = e4x.create(name);
        if (child.name().uri != parent.name().uri)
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
            var isOwn = child.nodeKind() == 'element' && child.name().uri == source.name().uri;
            var added = e4x.insert(target, e4x.last(target.children()),
                                   isOwn ? childFor(target, e4x.nameOf(child)) : child);
            if (isOwn)
                fill(added, child);
        });
    }
    //end

    var format = Mapping.paths({
        list: function(node, name) {
            return name.charAt(0) == '@' ? node.attribute(name.slice(1)) : e4x.named(node, name);
        },
        append: function(node, name, pattern) {
            var siblings = e4x.named(node, name);
            var previous = e4x.last(siblings.length() ? siblings : node.children());
            if (pattern === undefined)
                return e4x.insert(node, previous, childFor(node, name));
            return e4x.insert(node, siblings.length() ? previous : pattern.placeIn(node),
                              pattern.element);
        },
        read: function(node) { return String(node.hasSimpleContent() ? node : node.text()); },
        write: function(node, text) { node.setChildren(text); },
        skipsBlank: function() { return false; }
    });
    // In OIE, an attribute does not know its parent, so it is set from the element.
    var setElement = format.set;
    format.set = function(node, path, text) {
        var name = String(path[path.length - 1]);
        if (name.charAt(0) != '@')
            return setElement(node, path, text);
        var element = format.find(node, path.slice(0, -1), text !== '');
        if (element !== undefined && (text !== '' || format.list(element, name).length() > 0))
            element[name] = text;
    };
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
        var found = format.find(node, path, false);
        return found === undefined ? undefined : found.copy();
    };
    format.paste = function(node, path, copy) {
        var found = format.find(node, path, copy !== undefined);
        if (found !== undefined)
            fill(found, copy === undefined ? e4x.create('empty') : copy);
    };
    //end
    return format;
};

// HL7 writes "" for a value that is to be deleted. In other formats, that is a text.
Mapping.readNullsAsEmpty = function() {
    var get = Mapping.inbound.get;
    Mapping.inbound.get = function(node, path) {
        var text = get(node, path);
        return text === '""' ? '' : text;
    };
};

// X12 and NCPDP have no escape sequences, so a delimiter in a value would shift the later fields.
// Without `delimiters`, those of X12 are taken from the root element.
Mapping.refuseDelimiters = function(root, delimiters) {
    function x12(name, usual) { return String(root.attribute(name + 'Delimiter')) || usual; }
    var set = Mapping.outbound.set;
    Mapping.outbound.set = function(node, path, text) {
        var marks = delimiters, name = String(path[path.length - 1]);
        if (marks.length == 0) {
            marks = x12('segment', '~').split('').concat(x12('element', '*'));
            // The value of ISA16 is the delimiter of subelements.
            if (name.split('.').length > 2 && name.indexOf('ISA.') != 0)
                marks.push(x12('subelement', ':'));
        }
        if (marks.some(function(mark) { return text.indexOf(mark) >= 0; }))
            throw 'The value for ' + path.join('/') + ' contains a delimiter of the outbound message.';
        set(node, path, text);
    };
};

// Delimited text. A column is named by its title in the header row, or as in 'column2'.
Mapping.csv = function(options) {
    var e4x = Mapping.e4x;
    function titles(root) {
        return e4x.array(options.hasHeader ? root.child(0).children() : []).map(function(title) {
            return String(title).trim();
        });
    }
    // Returns the column's position from 0, or -1 for a name that the row does not have.
    function position(row, name) {
        var titled = titles(row.parent()).indexOf(name), numbered = /^column(\d+)$/.exec(name);
        if (titled >= 0 || numbered)
            return titled >= 0 ? titled : numbered[1] - 1;
        if (options.hasHeader)
            throw 'The header row has no column "' + name + '".';
        return e4x.array(row.children()).map(e4x.nameOf).indexOf(name);
    }
    function widen(row, width) {
        for (var n = row.children().length(); n < width; n++)
            row.appendChild(e4x.create('column' + (n + 1)));
        return row;
    }
    return Mapping.paths({
        hasHeader: options.hasHeader,
        keepsEmptyFields: true,
        list: function(node, name) {
            if (e4x.isRoot(node))
                return node.children();
            var at = position(node, name);
            return at < 0 || at >= node.children().length() ? [] : [node.children()[at]];
        },
        append: function(node, name, pattern) {
            if (e4x.isRoot(node)) {
                var row = pattern === undefined ? e4x.create('row') : pattern;
                return widen(e4x.insert(node, e4x.last(node.children()), row), titles(node).length);
            }
            var at = position(node, name);
            if (at < 0)
                throw 'There is no column "' + name + '".';
            return widen(node, at + 1).children()[at];
        },
        read: String,
        write: function(node, text) { node.setChildren(text); },
        skipsBlank: function() { return true; }
    });
};

// JSON. An item is the place of a value, so that a loop can fill an array of strings too.
Mapping.json = function() {
    function Item(owner, key) {
        this.owner = owner;
        this.key = key;
    }
    function isObject(value) {
        return value !== null && typeof value == 'object'
            && Object.getPrototypeOf(value) === Object.prototype;
    }
    function isNothing(value) { return value === undefined || value === null || value === ''; }
    function clone(value) { return value === undefined ? null : JSON.parse(JSON.stringify(value)); }
    function valueOf(item) { return item && item.owner[item.key]; }
    function container(item, isArray, path) {
        if (isNothing(valueOf(item)))
            item.owner[item.key] = isArray ? [] : {};
        if (isArray ? !Array.isArray(valueOf(item)) : !isObject(valueOf(item)))
            throw 'Cannot write ' + path.join('/') + ', because another kind of value is there.';
        return valueOf(item);
    }
    function find(node, path, creates) {
        var item = node instanceof Item ? node : new Item([node], 0);
        for (var n = 0; n < path.length; n++) {
            var key = path[n], isIndex = typeof key == 'number';
            var value = creates ? container(item, isIndex, path) : valueOf(item);
            // Some senders write a list of one as a single value.
            if (isIndex && key == 0 && !Array.isArray(value))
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
            item = new Item(value, key);
        }
        return item;
    }
    function set(node, path, value) {
        var item = find(node, path, !isNothing(value));
        if (item)
            item.owner[item.key] = value;
    }
    return {
        get: function(node, path) {
            var value = valueOf(find(node, path, false));
            return isObject(value) || Array.isArray(value) ? JSON.stringify(value)
                                                           : Mapping.text(value);
        },
        set: set,
    //if copies
        copy: function(node, path) { return clone(valueOf(find(node, path, false))); },
        paste: set,
    //end
    //if loops
        all: function(node, path) {
            var item = find(node, path, false), list = valueOf(item);
            if (!Array.isArray(list))
                return isNothing(list) ? [] : [item];
            return list.map(function(value, n) { return new Item(list, n); });
        },
        add: function(node, path, pattern) {
            var list = container(find(node, path, true), true, path);
            return new Item(list, list.push(clone(pattern)) - 1);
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
Mapping.segments = function(structure) {
    var e4x = Mapping.e4x;
    var top = {members: [], start: 0};
    // The name and the place of each segment. A place is a group and an index in its members.
    var names = [], places = [];

    // In the structure for messages of any type, a specimen is part of an order. If it comes before
    // the first order, as in OUL^R22, the orders are part of the specimen instead.
    function readStructure() {
        var specimen = names.indexOf('SPM'), obr = names.indexOf('OBR'), orc = names.indexOf('ORC');
        var text = structure;
        if (specimen >= 0 && specimen < obr && (orc < 0 || specimen < orc)) {
            text = text.replace(/\(ORC OBR( .* RXR \(OBX NTE\*\)) \(SPM OBX\*\)\)/,
                                '(SPM OBX* SAC* (' + (obr < orc ? 'OBR ORC' : 'ORC OBR') + '$1))');
        }
        text = text.replace(/[\w*]+/g, '"$&"').replace(/ +/g, ',');
        return JSON.parse('[' + text.replace(/\(/g, '[').replace(/\)/g, ']') + ']');
    }
    // Reads the names again if a script may have changed them.
    function refresh(root, always) {
        if (always || names.length == 0 || root.children().length() != names.length) {
            names = e4x.array(root.children()).map(e4x.nameOf);
            top.members = readStructure();
            places = [];
        }
    }
    function has(member, name) {
        return Array.isArray(member) ? member.some(function(inner) { return has(inner, name); })
                                     : member === name || member === name + '*';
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
        var place, members, m;
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = Math.max(place.index, 0); m < members.length; m++) {
                if (members[m] === name + '*' || (members[m] === name && m > place.index))
                    return {group: place.group, index: m};
            }
            // An order begins with ORC or, without that, with OBR.
            var parent = place.group.parent;
            if (parent && members.indexOf(name) >= 0
                && (members[0] === name || name == 'OBR'
                    || names.slice(place.group.start, n).indexOf(name) >= 0))
                return enter(parent.group, parent.index, name, n);
            for (m = place.index + 1; name != 'NTE' && m < members.length; m++) {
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
               && names[to] != names[n])
            to++;
        return {from: n + 1, to: to};
    }
    //if hl7Output
    // Returns the segments that repeat together with segment `n`.
    function itemAt(n) {
        var place = placeOf(n);
        if (place.group !== top && place.group.members[place.index] === names[n])
            return rangeOf(place.group);
        for (var to = n + 1; names[n] != 'NTE' && names[to] == 'NTE';)
            to++;
        return {from: n, to: to};
    }
    //end
    function indexOf(segment) {
        refresh(segment.parent());
        refresh(segment.parent(), names[segment.childIndex()] != e4x.nameOf(segment));
        return segment.childIndex();
    }
    // Returns where the segments called `name` are that belong to `node`.
    function scopeOf(node, name) {
        if (e4x.isRoot(node)) {
            refresh(node);
            return has(top.members, name) ? rangeOf(top) : {from: 0, to: names.length};
        }
        var n = indexOf(node);
        if (name == 'NTE')
            return notesOf(n);
        for (var place = placeOf(n); place; place = place.group.parent) {
            if (has(place.group.members, name))
                return rangeOf(place.group);
        }
        var next = names.indexOf(names[n], n + 1), end = rangeOf(placeOf(n).group).to;
        return {from: n + 1, to: next < 0 ? end : Math.min(next, end)};
    }

    return {
        forget: function() { names = []; places = []; },
        list: function(node, name) {
            if (e4x.isRoot(node))
                return e4x.named(node, name);
            var scope = scopeOf(node, name), found = [];
            var n = names.indexOf(name, scope.from);
            for (; n >= 0 && n < scope.to; n = names.indexOf(name, n + 1))
                found.push(node.parent().child(n)[0]);
            return found;
        },
    //if hl7Output
        append: function(node, name, pattern) {
            var root = e4x.isRoot(node) ? node : node.parent();
            var scope = scopeOf(node, name), at = scope.to;
            var last = at > 0 ? names.lastIndexOf(name, at - 1) : -1;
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
            places.length = Math.min(places.length, at);
            var added;
            (pattern || [e4x.create(name)]).forEach(function(segment) {
                var copy = e4x.insert(root, at > 0 ? root.child(at - 1)[0] : undefined, segment);
                names.splice(at++, 0, e4x.nameOf(copy));
                if (added === undefined && e4x.nameOf(copy) == name)
                    added = copy;
            });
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

// HL7 v2. Text is unescaped when it is read and escaped when it is written. Fields and components
// are created in the order of their numbers, because OIE writes them in the order of the XML.
Mapping.hl7 = function(structure) {
    var e4x = Mapping.e4x;
    var segments = Mapping.segments(structure);
    var codes = ['F', 'S', 'R', 'E', 'T', '.br', 'X0D'];
    var delimiters; // In the order of their codes.

    function delimitersOf(node) {
        while (!delimiters && !e4x.isRoot(node))
            node = node.parent();
        if (!delimiters) {
            var header = /^(MSH|FHS|BHS)$/.test(e4x.nameOf(node.child(0)[0]))
                ? e4x.array(node.child(0).children()).slice(0, 2).map(String).join('')
                : '';
            delimiters = (header.length < 5 ? '|^~\\&' : header.slice(0, 5)) + '\n\r';
        }
        return delimiters;
    }
    //if hl7Output
    function encode(text, marks) {
        return text.split('').map(function(c) {
            var n = marks.indexOf(c);
            return n < 0 ? c : marks.charAt(3) + codes[n] + marks.charAt(3);
        }).join('');
    }
    //end
    // Calls `plain` for ordinary text, and `other` for sequences such as \H\ that are not text.
    function decode(text, marks, plain, other) {
        var pieces = text.split(marks.charAt(3));
        return pieces.map(function(piece, n) {
            if (n % 2 == 0 || n == pieces.length - 1)
                return plain(n % 2 == 0 ? piece : marks.charAt(3) + piece);
            if (codes.indexOf(piece) >= 0)
                return plain(marks.charAt(codes.indexOf(piece)));
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return other(piece);
            return plain(piece.slice(1).replace(/../g, function(hex) {
                return String.fromCharCode(parseInt(hex, 16));
            }));
        }).join('');
    }
    function depthOf(name) { return name.split('.').length - 1; }
    function numberOf(node) { return Number(e4x.nameOf(node).split('.').pop()); }
    //if hl7Output
    function isWholeField(path) {
        var last = path[path.length - 1];
        return typeof last == 'string' && depthOf(last) == 1;
    }
    function appendPart(node, name) {
        var prefix = e4x.nameOf(node) + '.', number = Number(name.slice(prefix.length));
        // Text without parts is the first part.
        if (node.hasSimpleContent() && String(node) !== '') {
            var first = e4x.create(prefix + 1);
            first.setChildren(String(node));
            node.setChildren(first);
            if (number == 1)
                return node.children()[0];
        }
        var previous = e4x.array(node.elements()).filter(function(part) {
            return numberOf(part) <= number;
        }).pop();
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
    //if hl7Output
    function fill(node, content, recode) {
        node.setChildren(Array.isArray(content) ? '' : recode(content));
        if (Array.isArray(content)) {
            content.forEach(function(part, n) {
                fill(appendPart(node, e4x.nameOf(node) + '.' + (n + 1)), part, recode);
            });
        }
    }
    function removeOtherRepetitions(field) {
        e4x.array(e4x.named(field.parent(), e4x.nameOf(field))).slice(1).forEach(e4x.remove);
    }
    //end

    var format = Mapping.paths({
        // The fields of several patients must not be mixed.
        isUnique: function(name) { return name == 'PID' || name == 'PV1'; },
        skipsBlank: function(name) { return depthOf(name) > 0; },
        list: function(node, name, creates) {
            if (depthOf(name) == 0)
                return segments.list(node, name);
            var isOwnFirstPart = depthOf(name) > 1 && /\.1$/.test(name) && node.hasSimpleContent();
            return isOwnFirstPart && !creates ? [node] : e4x.named(node, name);
        },
    //if hl7Output
        append: function(node, name) {
            return depthOf(name) == 0 ? segments.append(node, name) : appendPart(node, name);
        },
    //if loops
        addItem: function(node, name, pattern) {
            if (depthOf(name) == 0)
                return segments.append(node, name, pattern);
            var list = e4x.named(node, name);
            var item = list.length() == 1 && e4x.isBlank(list[0]) ? list[0] : appendPart(node, name);
            if (pattern !== undefined)
                fill(item, pattern, String);
            return item;
        },
    //end
    //if templateItems
        takeItem: function(node) {
            if (depthOf(e4x.nameOf(node)) == 0)
                return segments.take(node);
            var pattern = contentOf(node);
            if (e4x.named(node.parent(), e4x.nameOf(node)).length() > 1)
                e4x.remove(node);
            else
                node.setChildren('');
            return pattern;
        },
    //end
    //end
        read: function(node) {
            var marks = delimitersOf(node), content = contentOf(node);
            while (Array.isArray(content))
                content = content[0];
            return decode(content || '', marks, String, function(sequence) {
                return marks.charAt(3) + sequence + marks.charAt(3);
            });
        },
    //if hl7Output
        write: function(node, text, path) {
            var escaped = encode(text, delimitersOf(node));
            fill(node, depthOf(e4x.nameOf(node)) == 1 && text !== '' ? [escaped] : escaped, String);
            if (isWholeField(path))
                removeOtherRepetitions(node);
        }
    //end
    });
    //if loops
    // A script may have reordered the segments since the last loop.
    var all = format.all;
    format.all = function(node, path) {
        if (e4x.isRoot(node))
            segments.forget();
        return all(node, path);
    };
    //end
    //if copies
    format.copy = function(node, path) {
        var whole = isWholeField(path);
        var found = format.find(node, whole ? path.slice(0, -1) : path, false);
        if (found === undefined)
            return {items: []};
        var items = whole ? e4x.array(e4x.named(found, path[path.length - 1])) : [found];
        return {
            marks: delimitersOf(found),
            items: items.every(e4x.isBlank, e4x) ? [] : items.map(contentOf)
        };
    };
    format.paste = function(node, path, copy) {
        if (copy.items.length == 0)
            return format.set(node, path, '');
        var found = format.find(node, path, true), marks = delimitersOf(found);
        function recode(text) {
            if (marks == copy.marks)
                return text;
            return decode(text, copy.marks, function(plain) { return encode(plain, marks); },
                          function(other) { return marks.charAt(3) + other + marks.charAt(3); });
        }
        if (isWholeField(path))
            removeOtherRepetitions(found);
        copy.items.forEach(function(content, n) {
            fill(n == 0 ? found : appendPart(found.parent(), e4x.nameOf(found)), content, recode);
        });
    };
    //end
    return format;
};

// Returns an item that was taken out of the template, or undefined if it had none there.
Mapping.templateItem = function(path) {
    return Mapping.templateItem[JSON.stringify(path)];
};

// Takes an item out of the template, so that a loop can start each new item as its copy.
Mapping.takeTemplateItem = function(root, path) {
    Mapping.templateItem[JSON.stringify(path)] = Mapping.outbound.take(root, path);
};
