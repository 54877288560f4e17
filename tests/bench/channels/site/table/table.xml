<channel version="4.5.2">
  <id>table</id>
  <nextMetaDataId>2</nextMetaDataId>
  <name>table</name>
  <description></description>
  <revision>1</revision>
  <sourceConnector version="4.5.2">
    <metaDataId>0</metaDataId>
    <name>sourceConnector</name>
    <properties class="com.mirth.connect.connectors.tcp.TcpReceiverProperties" version="4.5.2">
      <pluginProperties></pluginProperties>
      <listenerConnectorProperties version="4.5.2">
        <host>127.0.0.1</host>
        <port>@IN@</port>
      </listenerConnectorProperties>
      <sourceConnectorProperties version="4.5.2">
        <responseVariable>Auto-generate (After source transformer)</responseVariable>
        <respondAfterProcessing>true</respondAfterProcessing>
        <processBatch>false</processBatch>
        <firstResponse>true</firstResponse>
        <processingThreads>4</processingThreads>
        <resourceIds class="linked-hash-map">
          <entry>
            <string>Default Resource</string>
            <string>[Default Resource]</string>
          </entry>
        </resourceIds>
        <queueBufferSize>0</queueBufferSize>
      </sourceConnectorProperties>
      <transmissionModeProperties class="com.mirth.connect.model.transmission.framemode.FrameModeProperties">
        <pluginPointName>MLLP</pluginPointName>
        <startOfMessageBytes>0B</startOfMessageBytes>
        <endOfMessageBytes>1C0D</endOfMessageBytes>
      </transmissionModeProperties>
      <serverMode>true</serverMode>
      <remoteAddress></remoteAddress>
      <remotePort></remotePort>
      <overrideLocalBinding>false</overrideLocalBinding>
      <reconnectInterval>5000</reconnectInterval>
      <receiveTimeout>0</receiveTimeout>
      <bufferSize>65536</bufferSize>
      <maxConnections>10</maxConnections>
      <keepConnectionOpen>true</keepConnectionOpen>
      <dataTypeBinary>false</dataTypeBinary>
      <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
      <respondOnNewConnection>0</respondOnNewConnection>
      <responseAddress></responseAddress>
      <responsePort></responsePort>
    </properties>
    <transformer version="4.5.2">
      <elements>
        <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
          <name>Mapping functions</name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <script>// Do not edit this step. Millrace writes it for the steps below, which are the rows of a table.
// Functions for the steps of the mapping table. Checksum: 028d3105
var Mapping = {};

// The row that is running, which errors and warnings name.
Mapping.row = '';

// Fails the message.
Mapping.fail = function(text) {
    throw (Mapping.row &amp;&amp; Mapping.row + ': ') + text;
};

// Stores a warning with the message in Millrace, and logs it in OIE.
Mapping.warn = function(text) {
    (typeof __steps === 'object' ? __steps : logger).warn((Mapping.row &amp;&amp; Mapping.row + ': ') + text);
};

// The value that was last found to need no care, which saves looking at it again.
Mapping.simple = '';

// On its way through a row, a value has the noncharacters U+FDD0, U+FDD1 and U+FDD2 between its
// repetitions, components and subcomponents, and U+FDD3 around HL7's formatting, as in \H\.
// U+FDD5 is between values that have become lines, so that each is still converted by itself.
// This returns it with line breaks, ^, &amp; and \ instead.
Mapping.plain = function(value) {
    if (value === Mapping.simple || typeof value !== 'string' || !/[\ufdd0-\ufdd3\ufdd5]/.test(value))
        return value;
    return value.replace(/^\ufdd0+|\ufdd0+$/g, '').replace(/[\ufdd0-\ufdd3\ufdd5]/g, function(mark) {
        return '\n^&amp;\\ \n'.charAt(mark.charCodeAt(0) - 0xfdd0);
    });
};

// Returns the value that has these repetitions.
Mapping.repetitions = function(texts) {
    return texts.join('') === '' ? '' : texts.join('\ufdd0');
};

// Joins two values, without the separator if one is empty. Repetitions are joined in pairs, and a
// single value is joined with each.
Mapping.join = function(left, separator, right) {
    var lefts = left.split('\ufdd0'), rights = right.split('\ufdd0');
    return Mapping.repetitions((lefts.length &gt; rights.length ? lefts : rights).map(function(_, n) {
        var one = lefts.length === 1 ? left : lefts[n] || '';
        var other = rights.length === 1 ? right : rights[n] || '';
        return one &amp;&amp; other ? one + separator + other : one + other;
    }));
};

// Converts each repetition that is not empty. If `convert` returns undefined, it stays as it is.
Mapping.each = function(text, problem, convert) {
    function convertOne(repetition) {
        if (repetition.indexOf('\ufdd5') &gt;= 0)
            return repetition.split('\ufdd5').map(convertOne).join('\ufdd5');
        var converted = repetition === '' ? '' : convert(repetition);
        if (converted === undefined)
            Mapping.warn('A value ' + problem + ', and was not converted.');
        return converted === undefined ? repetition : converted;
    }
    return text.indexOf('\ufdd0') &lt; 0 ? convertOne(text)
                                      : Mapping.repetitions(text.split('\ufdd0').map(convertOne));
};

// Looks codes up in a list of pairs. `other` is for codes that are not listed.
Mapping.code = function(text, pairs, other) {
    function find(code, otherwise) {
        for (var n = 0; n &lt; pairs.length; n++) {
            if (pairs[n][0] === code)
                return pairs[n][1];
        }
        return otherwise;
    }
    var only = text === Mapping.simple ? find(text) : undefined;
    if (only !== undefined)
        return only;
    return text === '' ? find('', '') : Mapping.each(text, 'is not in the table of codes', function(code) {
        var whole = find(Mapping.plain(code)), first = whole === undefined &amp;&amp; find(code.split(/[\ufdd1\ufdd2]/)[0]);
        if (typeof first === 'string')
            Mapping.warn('A code has further components, which were dropped.');
        return whole !== undefined ? whole : first !== undefined ? first : other;
    });
};

// How each format of dates is read. `found` has the letter of each group of the pattern.
Mapping.datePatterns = {
    HL7: {pattern: /^(\d{4})(\d\d)?(\d\d)?(\d\d)?(\d\d)?(\d\d(?:\.\d+)?)?([+-]\d{4})?$/},
    ISO: {pattern: /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:T(\d\d):(\d\d)(?::(\d\d(?:\.\d+)?))?(Z|[+-]\d\d:?\d\d)?)?)?)?$/}
};

// Converts one date between 'HL7', 'ISO', 'ISO date' and patterns, or else returns undefined.
Mapping.convertDate = function(text, from, to) {
    var letters = /yyyy|MM?|dd?|HH?|mm|ss/g, order = 'yMdHmsz';
    var reader = Mapping.datePatterns[from === 'ISO date' ? 'ISO' : from];
    if (!reader) {
        reader = Mapping.datePatterns[from] = {found: ''};
        reader.pattern = new RegExp('^' + from.replace(/\W/g, '\\$&amp;').replace(letters, function(field) {
            reader.found += field.charAt(0);
            return '(\\d{' + (field.length === 1 ? '1,2' : field.length) + '})';
        }) + '$');
    }
    var match = reader.pattern.exec(text), p = [], hasGap = false;
    if (!match)
        return undefined;
    for (var at = 0; at &lt; 7; at++) {
        var group = (reader.found === undefined ? at : reader.found.indexOf(order.charAt(at))) + 1;
        var digits = (group &gt; 0 &amp;&amp; match[group]) || '';
        p.push(at &lt; 6 &amp;&amp; digits.length === 1 ? '0' + digits : digits);
        hasGap = hasGap || (at &lt; 6 &amp;&amp; digits !== '' &amp;&amp; at &gt; 0 &amp;&amp; p[at - 1] === '');
    }
    var month = +(p[1] || 1), day = +(p[2] || 1);
    if (month &lt; 1 || month &gt; 12 || day &lt; 1 || +p[3] &gt; 23 || +p[4] &gt; 59 || +p[5] &gt;= 61
        || (day &gt; 28 &amp;&amp; new Date(Date.UTC(+p[0] || 2000, month - 1, day)).getUTCDate() !== day))
        return undefined;
    var zone = from === 'HL7' ? p[6] : p[6].replace('Z', '+0000').replace(':', '');

    if (to !== 'HL7' &amp;&amp; to !== 'ISO' &amp;&amp; to !== 'ISO date') {
        var isComplete = true;
        var result = to.replace(letters, function(field) {
            var n = order.indexOf(field.charAt(0));
            isComplete = isComplete &amp;&amp; (n &gt; 2 || p[n] !== '');
            var part = (p[n] || '00').split('.')[0];
            return field.length === 1 ? String(Number(part)) : part;
        });
        return isComplete ? result : undefined;
    }
    // Only the last parts may be missing.
    if (hasGap || !p[0])
        return undefined;
    if (to === 'HL7')
        return p.slice(0, 6).join('') + zone;
    var date = p[0] + (p[1] &amp;&amp; '-' + p[1]) + (p[2] &amp;&amp; '-' + p[2]);
    if (!p[3] || to === 'ISO date')
        return date;
    if (!zone) {
        var east = -new Date(+p[0], p[1] - 1, +p[2], +p[3], +p[4]).getTimezoneOffset();
        var minutes = Math.floor(Math.abs(east));
        zone = (east &lt; 0 ? '-' : '+')
            + String(10000 + 100 * Math.floor(minutes / 60) + minutes % 60).slice(1);
    }
    return date.concat('T', p[3], ':', p[4] || '00', ':', p[5] || '00', zone.slice(0, 3), ':', zone.slice(3));
};

// Converts the dates of a value.
Mapping.date = function(text, from, to) {
    var only = Mapping.convertDate(text, from, to);
    if (only !== undefined)
        return Mapping.simple = only;
    return Mapping.each(text, 'is not a date that goes from ' + from + ' to ' + to, function(date) {
        return Mapping.convertDate(date, from, to);
    });
};

// A row in a loop without items does not run. This makes the inbound format note what the rows
// read, so that the last step can call checkRead() for the fields that may be left over.
Mapping.noteValues = function() {
    var read = Mapping.inbound.read, values = Object.create(null), strays = {};
    var noted = Mapping.inbound.noted = [];
    Mapping.inbound.read = function(node, path) {
        var value = read(node, path);
        noted.push(value);
        return value;
    };
    // Nested loops, such as those over ['OBR', 'OBX'], miss only a segment that is in no group.
    Mapping.inbound.checkGroups = function(row, groups, path) {
        function count(names) {
            return Mapping.inbound.findAll(msg, names).filter(function(one) { return one !== undefined; }).length;
        }
        Mapping.inbound.isUnique = undefined;
        if (strays[groups] === undefined)
            strays[groups] = count(groups) !== count(groups.slice(-1));
        if (strays[groups])
            Mapping.inbound.checkRead(row, path);
    };
    Mapping.inbound.checkRead = function(row, path) {
        noted.splice(0, noted.length).join('\ufdd0').split('\ufdd0').forEach(function(text) {
            values['=' + text] = true;
        });
        Mapping.row = row;
        Mapping.inbound.isUnique = undefined; // This is about the values of all patients.
        if (Mapping.inbound.texts(msg, path).some(function(text) {
                return text !== '' &amp;&amp; text.indexOf('""') &lt; 0 &amp;&amp; !values['=' + text];
            }))
            Mapping.warn('A value is not in the output, because its loop had no item for it.');
        Mapping.row = '';
    };
};

// Returns the values of a source, in a list for each HL7 segment, or else in one list. Each value
// has its node and its text.
Mapping.candidates = function(node, path) {
    var format = Mapping.inbound;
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

// Returns those values of a source that its row takes, and warns unless it is clear which are
// meant. The rule has:
//   name     The source, for warnings.
//   type     'text', 'value' for any other type of HL7, 'OBX-2' if that decides, or 'unknown'.
//   repeats  Whether the target keeps repetitions apart.
//   levels   2 if it keeps components and subcomponents apart, and 1 if only the latter.
//   take     The user's choice: 'first', 'all', 'match' or 'match or none'.
//   up, key, is   For a match: `up` names above the source, the path `key` has the text `is`.
Mapping.choose = function(node, path, rule) {
    var format = Mapping.inbound, lists = Mapping.candidates(node, path), name = rule.name;
    function hasText(value) { return value.text !== ''; }
    function isPresent(value) { return !value.isBlank; }
    function hasItem(list) { return list.some(isPresent); }
    function isFilled(list) { return list.some(hasText); }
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

    if (rule.take === 'all')
        return joined(lists);
    if (!lists.some(isFilled))
        return [];

    var matches = [];

    // The first is that of the first item, even if it is empty, so that all rows read the same item.
    var filled = rule.take === 'first' ? lists.filter(hasItem).slice(0, 1) : lists.filter(isFilled);
    if (filled.length === 0)
        return [];
    var first = filled[0], values = joined(filled).filter(hasText), taken = joined(filled);
    var isWhole = isText(first) || (rule.repeats &amp;&amp; rule.take !== 'first');
    var problem = matches.length &gt; 1 ? name + ' has ' + matches.length + ' values that meet the condition; '
                                     : name + ' has ' + values.length + ' values; ';
    var skipped = name + ' is empty in the first item; a later one was taken.';
    if (rule.take === 'first') {
        taken = isWhole ? first : first.filter(isPresent).slice(0, 1);
    } else if (matches.length &lt; 2 &amp;&amp; filled.every(function(list) { return typeOf(list) === 'text'; })) {
        taken = joined(lists.filter(isText)); // An empty segment is an empty line.
    } else if (matches.length &lt; 2 &amp;&amp; filled.length === 1 &amp;&amp; isWhole) {
        if (lists.filter(hasItem)[0] !== first)
            Mapping.warn(skipped);
        else if (format.checkRecords &amp;&amp; !rule.key)
            format.checkRecords(node, path);
    } else if (values.length &lt; 2 &amp;&amp; matches.length &lt; 2) {
        taken = values;
        if (joined(lists).filter(isPresent)[0] !== values[0])
            Mapping.warn(skipped);
    } else if (filled.some(function(list) { return typeOf(list) === 'value'; })) {
        taken = isWhole ? first : [values[0]];
        filled = [first];
        Mapping.warn(problem + 'the first was taken.');
    } else {
        Mapping.warn(problem + 'all were taken.');
    }

    var joinsParts = !filled.every(isText) &amp;&amp; taken.some(function(value) {
        return format.hasParts ? hasText(value) &amp;&amp; format.hasParts(value.node)
            : (rule.levels !== 2 &amp;&amp; value.text.indexOf('\ufdd1') &gt;= 0) || (!rule.levels &amp;&amp; value.text.indexOf('\ufdd2') &gt;= 0);
    });
    if (joinsParts)
        Mapping.warn(name + ' has several parts, which became one value.');
    return taken;
};

// Returns the value of a source by such a rule. Most fields have just one, which needs no choice.
Mapping.pick = function(node, path, rule) {
    var format = Mapping.inbound, text = rule.key ? undefined : format.onlyText(node, path);
    if (text !== undefined) {
        if (format.noted)
            format.noted.push(text);
        return Mapping.simple = text;
    }

    var texts = Mapping.choose(node, path, rule).map(function(value) { return value.text; });
    text = Mapping.repetitions(texts);
    if (rule.repeats || rule.take === 'all')
        return text;
    text = text.replace(/^\ufdd0+|\ufdd0+$/g, '');
    return text.indexOf('\ufdd0') &lt; 0 ? text
        : text.replace(/\ufdd0/g, '\ufdd5').replace(/\ufdd1/g, '^').replace(/\ufdd2/g, '&amp;');
};

// Helpers for E4X elements.
Mapping.e4x = {
    isRoot: function(node) { return !node.parent(); },
    isBlank: function(node) {
        if (node.hasSimpleContent())
            return String(node) === '';
        for (var children = node.children(), n = 0; n &lt; children.length(); n++) {
            if (!this.isBlank(children[n]))
                return false;
        }
        return true;
    },
    nameOf: function(node) { return String(node.localName()); },
    named: function(parent, name) { return parent.*::[name]; },
    create: function(name) { return new XML('&lt;' + name + '&gt;&lt;/' + name + '&gt;'); },
    count: function(list) { return Array.isArray(list) ? list.length : list.length(); },
    array: function(list) {
        var items = [];
        for (var n = 0, count = this.count(list); n &lt; count; n++)
            items.push(list[n]);
        return items;
    },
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
        var next = node !== undefined &amp;&amp; node.parent() === parent &amp;&amp; parent.child(node.childIndex() + 1);
        return next !== false &amp;&amp; (next.length() === 0 || this.nameOf(next[0]) !== this.nameOf(node));
    },
    last: function(list) { return list.length() &gt; 0 ? list[list.length() - 1] : undefined; },
    remove: function(node) { delete node.parent().children()[node.childIndex()]; }
};

// Gives a format that scripts see as XML the functions that follow a path such as ['OBX', 0,
// 'OBX.5']. The format lists, appends, reads and writes single elements.
Mapping.paths = function(format) {
    var e4x = Mapping.e4x;
    function skipped(node) { return format.hasHeader &amp;&amp; e4x.isRoot(node) ? 1 : 0; }
    function checkCount(name, count) {
        if (count &gt; 1 &amp;&amp; format.isUnique &amp;&amp; format.isUnique(name))
            Mapping.fail('The steps expect one ' + name + ' segment, but the message has several.');
    }

    // Without an index, this finds the first item of a list.
    format.find = function(node, path, creates) {
        for (var n = 0; node !== undefined &amp;&amp; n &lt; path.length; n++) {
            var parent = node, name = path[n];
            var isIndexed = typeof path[n + 1] === 'number';
            var index = (isIndexed ? path[++n] : 0) + skipped(parent);
            var list = format.list(parent, name, creates);
            var count = e4x.count(list);
            checkCount(name, isIndexed ? 1 : count);
            node = index &lt; count ? list[index] : undefined;
            for (; creates &amp;&amp; count &lt;= index; count++)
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
        for (var n = skipped(node); n &lt; count; n++) {
            if (path.length === 1) {
                found.push(list[n]);
                continue;
            }
            var inItem = format.findAll(list[n], path.slice(1));
            for (var m = 0; m &lt; inItem.length; m++)
                found.push(inItem[m]);
        }
        return found.length &gt; 0 ? found : [undefined];
    };
    // read() returns all values. Scripts use get(), which returns only the first text, and set().
    format.get = function(node, path) {
        var found = format.find(node, path, false);
        return found === undefined ? '' : format.firstText(found);
    };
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
        return Mapping.repetitions(format.texts(node, path));
    };
    format.write = function(node, path, value) {
        format.set(node, path, Mapping.plain(value));
        Mapping.row = '';
    };
    format.all = function(node, path) {
        if (format.checkRecords)
            format.checkRecords(node, path);
        var skipsBlank = format.skipsBlank(path[path.length - 1]);
        return format.findAll(node, path).filter(function(item) {
            return item !== undefined &amp;&amp; !(skipsBlank &amp;&amp; e4x.isBlank(item));
        });
    };
    format.add = function(node, path, pattern) {
        var parent = path.length === 1 ? node : format.find(node, path.slice(0, -1), true);
        return (format.addItem || format.append)(parent, path[path.length - 1], pattern);
    };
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
    return format;
};

// HL7 writes "" for a value that is to be deleted. In other formats, that is a text.
Mapping.readNullsAsEmpty = function() {
    var get = Mapping.inbound.get, read = Mapping.inbound.read;
    Mapping.inbound.get = function(node, path) {
        var text = get(node, path);
        return text === '""' ? '' : text;
    };
    Mapping.inbound.read = function(node, path) { return Mapping.inbound.withoutNulls(read(node, path)); };
    Mapping.inbound.withoutNulls = function(text) {
        if (text.indexOf('""') &lt; 0)
            return text;
        text = text.replace(/[^\ufdd0-\ufdd2]+/g, function(part) { return part === '""' ? '' : part; });
        return /[^\ufdd0-\ufdd2]/.test(text) ? text : '';
    };
};

// JSON. An item is the place of a value, so that a loop can fill an array of strings too.
Mapping.json = function() {
    function Item(owner, key, outer) {
        this.owner = owner;
        this.key = key;
        this.outer = outer; // The item of the owner.
    }
    function isObject(value) {
        return value !== null &amp;&amp; typeof value === 'object'
            &amp;&amp; Object.getPrototypeOf(value) === Object.prototype;
    }
    function isNothing(value) { return value === undefined || value === null || value === ''; }
    function stringOf(value) { return isNothing(value) ? '' : String(value); }
    function clone(value) { return value === undefined ? null : JSON.parse(JSON.stringify(value)); }
    var copied = {}; // The template item that a loop has copied last.
    function valueOf(item) { return item &amp;&amp; item.owner[item.key]; }
    function container(item, isArray) {
        if (isNothing(valueOf(item)))
            item.owner[item.key] = isArray ? [] : {};
        if (isArray ? !Array.isArray(valueOf(item)) : !isObject(valueOf(item)))
            Mapping.fail('The field cannot be written, because another kind of value is there.');
        return valueOf(item);
    }
    function find(node, path, creates) {
        var item = node instanceof Item ? node : new Item([node], 0);
        for (var n = 0; n &lt; path.length; n++) {
            var key = path[n], isIndex = typeof key === 'number';
            var value = creates ? container(item, isIndex) : valueOf(item);
            // Some senders write a list of one as a single value.
            if (isIndex &amp;&amp; key === 0 &amp;&amp; !Array.isArray(value))
                continue;
            if (!isIndex &amp;&amp; Array.isArray(value))
                value = value[0];
            if (isIndex ? !Array.isArray(value) : !isObject(value))
                return undefined;
            if (!Object.prototype.hasOwnProperty.call(value, key)) {
                if (!creates)
                    return undefined;
                while (isIndex &amp;&amp; value.length &lt; key)
                    value.push(null);
                value[key] = null;
            }
            item = new Item(value, key, item);
        }
        return item;
    }
    // This is the short way of set(), for a path through objects and first items.
    function setDirectly(owner, path, value) {
        for (var n = 0, last = path.length - 1; owner &amp;&amp; n &lt;= last; n++) {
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
        if (value &amp;&amp; setDirectly(node instanceof Item ? node.owner[node.key] : node, path, value))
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
        var item = node &amp;&amp; find(node, [], false), found = [];
        if (item === undefined || path.length === 0)
            return itemsIn(item);
        (typeof path[0] === 'number' ? [item] : itemsIn(item)).forEach(function(one) {
            findAll(find(one, [path[0]], false), path.slice(1)).forEach(function(last) { found.push(last); });
        });
        return found.length &gt; 0 ? found : [undefined];
    }
    // A document that is nothing but a list is often one of patients.
    function checkRecords(node, path) {
        var isArray = Array.isArray(node), list = isArray ? node : isObject(node) &amp;&amp; node[path[0]];
        var inner = path[isArray ? 0 : 1];
        if (typeof inner === 'string' &amp;&amp; Array.isArray(list) &amp;&amp; list.length &gt; 1
            &amp;&amp; (isArray || Object.keys(node).every(function(key) {
                return key == path[0] || Object(node[key]) !== node[key];
            })))
            Mapping.warn('The message is a list of several items, whose values were merged.');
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
        if (typeof digits === 'string' &amp;&amp; Number(digits) == value)
            return digits;
        return isObject(value) || Array.isArray(value) ? JSON.stringify(value) : stringOf(value);
    }
    return {
        get: function(node, path) {
            var value = valueOf(find(node, path, false));
            return isObject(value) || Array.isArray(value) ? JSON.stringify(value) : stringOf(value);
        },
        set: set,
        texts: texts,
        findAll: findAll,
        wholeText: textOf,
        checkRecords: checkRecords,
        hasParts: function(item) { return isObject(valueOf(item)) || Array.isArray(valueOf(item)); },
        onlyText: function(node, path) {
            var value = node instanceof Item ? node.owner[node.key] : node;
            for (var n = 0; n &lt; path.length; n++) {
                if (typeof path[n] === 'string' &amp;&amp; Array.isArray(value) &amp;&amp; value.length === 1)
                    value = value[0];
                if (!value || value.constructor !== (typeof path[n] === 'string' ? Object : Array))
                    return undefined;
                value = value[path[n]];
            }
            return typeof value === 'string' ? value : undefined;
        },
        read: function(node, path) {
            checkRecords(node, path);
            return Mapping.repetitions(texts(node, path));
        },
        write: function(node, path, value) {
            set(node, path, Mapping.plain(value));
            Mapping.row = '';
        },
        all: function(node, path) {
            checkRecords(node, path);
            return findAll(node, path).filter(function(item) {
                return item !== undefined &amp;&amp; (typeof item.key === 'number' || !isNothing(valueOf(item)));
            });
        },
        add: function(node, path, pattern) {
            var list = path.length === 1 &amp;&amp; !(node instanceof Item) &amp;&amp; node[path[0]];
            list = Array.isArray(list) ? list : container(find(node, path, true), true);
            if (pattern !== copied.pattern)
                copied = {pattern: pattern, text: JSON.stringify(pattern)};
            return new Item(list, list.push(copied.text ? JSON.parse(copied.text) : null) - 1);
        },
        take: function(root, path) {
            var item = find(root, path, false);
            return item &amp;&amp; Array.isArray(item.owner) ? item.owner.splice(item.key, 1)[0] : undefined;
        }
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
    var listed = {}; // The last result of list() for each name.
    var latest = {}; // What append() did last.

    // In the structure for messages of any type, a specimen is part of an order. If it comes before
    // the first order, as in OUL^R22, the orders are part of the specimen instead.
    function readStructure() {
        var specimen = names.indexOf('SPM'), obr = names.indexOf('OBR'), orc = names.indexOf('ORC');
        var text = structure;
        if (specimen &gt;= 0 &amp;&amp; specimen &lt; obr &amp;&amp; (orc &lt; 0 || specimen &lt; orc)) {
            text = text.replace(/\(ORC OBR( .* RXR \(OBX NTE\*\)) \(SPM OBX\*\)\)/,
                                '(SPM OBX* SAC* (' + (obr &lt; orc ? 'OBR ORC' : 'ORC OBR') + '$1))');
        }
        var words = text.split('(').join('( ').split(')').join(' )').split(' '), members = [], outer = [];
        for (var n = 0; n &lt; words.length; n++) {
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
            || root.child(names.length).length() &gt; 0) {
            names = [];
            for (var all = root.children(), n = 0, count = all.length(); n &lt; count; n++)
                names.push(String(all[n].localName()));
            top.members = readStructure();
            places = [];
            listed = {};
            latest = {};
        }
    }
    function has(member, name) {
        if (!member.join)
            return member === name || (member.length === 4 &amp;&amp; member.indexOf(name) === 0);
        member.text = member.text || member.join(); // Each name has three letters.
        return member.text.indexOf(name) &gt;= 0;
    }
    // Returns the indexes that lead to the segment, preferably without entering another group.
    function route(members, name) {
        var inner = -1;
        for (var m = 0; m &lt; members.length; m++) {
            if (has(members[m], name) &amp;&amp; !Array.isArray(members[m]))
                return [m];
            if (has(members[m], name) &amp;&amp; inner &lt; 0)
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
        var name = names[n], previous = n &gt; 0 ? places[n - 1] : {group: top, index: -1};
        var place, members = previous.group.members, m, repeating = name + '*';
        // The most common case is a segment such as OBX, which begins a group after one of its kind.
        if (name === names[n - 1] &amp;&amp; previous.index === 0 &amp;&amp; members[0] === name &amp;&amp; previous.group.parent
            &amp;&amp; members.lastIndexOf(name) === 0 &amp;&amp; members.indexOf(repeating) &lt; 0)
            return {group: {members: members, parent: previous.group.parent, start: n}, index: 0};
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = Math.max(place.index, 0); m &lt; members.length; m++) {
                if (members[m] === repeating || (members[m] === name &amp;&amp; m &gt; place.index))
                    return {group: place.group, index: m};
            }
            // An order begins with ORC or, without that, with OBR.
            var parent = place.group.parent;
            if (parent &amp;&amp; members.indexOf(name) &gt;= 0
                &amp;&amp; (members[0] === name || name === 'OBR'
                    || names.slice(place.group.start, n).indexOf(name) &gt;= 0))
                return enter(parent.group, parent.index, name, n);
            for (m = place.index + 1; name !== 'NTE' &amp;&amp; m &lt; members.length; m++) {
                if (has(members[m], name))
                    return enter(place.group, m, name, n);
            }
        }
        // A group that comes too late is still a group.
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = 0; m &lt; members.length; m++) {
                if (Array.isArray(members[m]) &amp;&amp; members[m][0] === name)
                    return enter(place.group, m, name, n);
            }
        }
        return previous;
    }
    function placeOf(n) {
        while (places.length &lt;= n)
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
    function rangeOf(group) {
        // A group has no gaps, so its end can be found in growing steps.
        var to = group === top ? names.length : group.start;
        for (var step = 1; step &gt; 0;) {
            var isInside = to + step &lt;= names.length &amp;&amp; routeTo(to + step - 1, group) !== null;
            to += isInside ? step : 0;
            step = isInside ? step * 2 : step &gt;&gt; 1;
        }
        return {from: group.start, to: to, group: group};
    }
    // Notes belong to the segment before them, whatever the structure says.
    function notesOf(n) {
        var to = n + 1;
        while (to &lt; names.length &amp;&amp; /^(NTE|PD1|PRT|ARV|TCD|SID|Z..)$/.test(names[to])
               &amp;&amp; names[to] !== names[n])
            to++;
        return {from: n + 1, to: to};
    }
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
        return {from: n + 1, to: next &lt; 0 ? end : Math.min(next, end)};
    }

    return {
        forget: function() { names = []; places = []; latest = {}; },
        list: function(node, name) {
            var scope = scopeOf(node, name), found = [];
            if (listed[name] &amp;&amp; listed[name].from === scope.from &amp;&amp; listed[name].to === scope.to)
                return listed[name].found;
            var root = node.parent(), all = scope.to - scope.from &gt; names.length / 4 &amp;&amp; root.children();
            for (var n = scope.from; n &lt; scope.to; n++) {
                if (names[n] === name)
                    found.push(all ? all[n] : root.child(n)[0]);
            }
            listed[name] = {from: scope.from, to: scope.to, found: found};
            return found;
        },
    };
};

// HL7 v2. Text is unescaped when it is read and escaped when it is written. Fields and components
// are created in the order of their numbers, because OIE writes them in the order of the XML.
Mapping.hl7 = function(structure) {
    var e4x = Mapping.e4x;
    var groups;
    function segments() { return groups = groups || Mapping.segments(structure); }
    var codes = ['F', 'S', 'R', 'E', 'T', '.br', 'X0D'];
    var end = {}; // The last field and component of the segment that writeDirectly() has filled last.
    var delimiters; // In the order of their codes.

    function delimitersOf(node) {
        while (!delimiters &amp;&amp; !e4x.isRoot(node))
            node = node.parent();
        if (!delimiters) {
            var first = node.child(0)[0], name = e4x.nameOf(first);
            var header = name === 'MSH' || name === 'FHS' || name === 'BHS'
                ? String(first.child(0)) + String(first.child(1)) : '';
            delimiters = (header.length &lt; 5 ? '|^~\\&amp;' : header.slice(0, 5)) + '\n\r';
        }
        return delimiters;
    }
    // Calls `plain` for ordinary text, and `other` for sequences such as \H\ that are not text.
    function decode(text, marks, plain, other) {
        var pieces = text.split(marks.charAt(3));
        return pieces.length === 1 ? plain(text) : pieces.map(function(piece, n) {
            if (n % 2 === 0 || n === pieces.length - 1)
                return plain(n % 2 === 0 ? piece : marks.charAt(3) + piece);
            if (codes.indexOf(piece) &gt;= 0)
                return plain(marks.charAt(codes.indexOf(piece)));
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return other(piece);
            return plain(piece.slice(1).replace(/../g, function(hex) {
                return String.fromCharCode(parseInt(hex, 16));
            }));
        }).join('');
    }
    function depthOf(name) {
        for (var depth = 0, at = name.indexOf('.'); at &gt;= 0; at = name.indexOf('.', at + 1))
            depth++;
        return depth;
    }
    // Takes the name of a field or component apart. A field stands for its first component.
    var partsByName = {};
    function partNamed(name) {
        var words = String(name).split('.'), isField = words.length === 2;
        return partsByName[name] = !isField &amp;&amp; words.length !== 3 ? {} : {
            isField: isField, segment: words[0], field: words[0] + '.' + words[1], fieldNumber: +words[1],
            component: isField ? name + '.1' : name, number: isField ? 1 : +words[2]
        };
    }
    function numberOf(node) {
        return +e4x.nameOf(node).split('.').pop();
    }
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
    // Returns the value of the content of a field, if `depth` is 1, or of a part.
    // Without a depth, it is plain text.
    function textOf(content, marks, depth) {
        if (Array.isArray(content) &amp;&amp; content.length === 1)
            return textOf(content[0], marks, depth + 1);
        if (Array.isArray(content)) {
            return content.map(function(part) { return textOf(part, marks, depth + 1); })
                .join(depth === 1 ? '\ufdd1' : '\ufdd2').replace(/[\ufdd1\ufdd2]+$/, '');
        }
        return decode(content, marks, String, function(sequence) {
            return depth ? '\ufdd3' + sequence + '\ufdd3' : marks.charAt(3) + sequence + marks.charAt(3);
        });
    }

    var format = Mapping.paths({
        // The fields of several patients must not be mixed.
        isUnique: function(name) { return name === 'PID' || name === 'PV1'; },
        skipsBlank: function(name) { return depthOf(name) &gt; 0; },
        list: function(node, name, creates) {
            if (name.length === 3)
                return e4x.isRoot(node) ? e4x.named(node, name) : segments().list(node, name);
            var isOwnFirstPart = !creates &amp;&amp; name.slice(-2) === '.1' &amp;&amp; depthOf(name) &gt; 1
                &amp;&amp; node.hasSimpleContent();
            return isOwnFirstPart ? [node] : e4x.named(node, name);
        },
        firstText: function(node) {
            for (var content = contentOf(node); Array.isArray(content);)
                content = content[0];
            return textOf(content || '', delimitersOf(node));
        },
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
            if (path[n] !== part.field || path.length - n &gt; 2)
                return undefined;
            list = node[part.field];
            if (list[1] !== undefined || (part.isField &amp;&amp; list['*'][1] !== undefined))
                return undefined;

            var text = String(list[part.component]); // This is XML if there are subcomponents.
            if (text === '')
                return String(node.*::[part.field]) === '' ? '' : undefined;
            var escape = (delimiters || delimitersOf(node))[3];
            return text[0] !== '&lt;' &amp;&amp; text !== '""' &amp;&amp; text.indexOf(escape) &lt; 0 ? text : undefined;
        },
        // In a loop over a field, `node` is a repetition, and the path has only its parts.
        bySegment: function(node, path) {
            function before(depth) {
                for (var n = 0; n &lt; path.length &amp;&amp; depthOf(String(path[n])) &lt; depth;)
                    n++;
                return n;
            }
            var field = before(1), part = before(2);
            return format.findAll(node, path.slice(0, field)).map(function(segment) {
                if (segment === undefined) // It keeps its place, so that joined sources stay in step.
                    return [{isBlank: true}];
                var list = format.findAll(segment, path.slice(field, part)).map(function(repetition, n, all) {
                    return {node: format.find(repetition, path.slice(part), false),
                            isBlank: all.length &gt; 1 &amp;&amp; e4x.isBlank(repetition)};
                });
                while (depthOf(e4x.nameOf(segment)) &gt; 0)
                    segment = segment.parent();
                list.segment = segment;
                return list;
            });
        },
        wholeText: function(node) {
            return textOf(contentOf(node), delimitersOf(node), depthOf(e4x.nameOf(node)));
        },
    });
    // A script may have reordered the segments since the last loop.
    var all = format.all;
    format.all = function(node, path) {
        end = {};
        if (e4x.isRoot(node))
            segments().forget();
        return all(node, path);
    };
    // The segments of one loop all go into the same group.
    var add = format.add, group = {};
    format.add = function(node, path, pattern) {
        var name = path[path.length - 1], key = path.join();
        if (name.length &gt; 3)
            return add(node, path, pattern);
        if (group.start !== node || group.key !== key)
            group = {start: node, key: key, node: format.find(node, path.slice(0, -1), true)};
        return segments().append(group.node, name, pattern);
    };
    return format;
};

// Returns an item that was taken out of the template, or undefined if it had none there.
Mapping.templateItem = function(path) {
    return Mapping.templateItem['/' + path.join('\n')];
};

// Takes an item out of the template, so that a loop can start each new item as its copy.
Mapping.takeTemplateItem = function(root, path) {
    Mapping.templateItem['/' + path.join('\n')] = Mapping.outbound.take(root, path);
};

Mapping.inbound = Mapping.hl7('MSH SFT* MSA ERR* EVN (PID PD1 NTE* MRG NK1* PV1 PV2 AL1* DG1* (PR1 ROL*) GT1* (IN1 IN2 IN3*) (ORC OBR NTE* (TQ1 TQ2*) RXA RXR (OBX NTE*) (SPM OBX*)))');
Mapping.outbound = Mapping.json();
Mapping.readNullsAsEmpty();
Mapping.takeTemplateItem(tmp, ['entry', 0]);
Mapping.noteValues();</script>
        </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
        <com.mirth.connect.model.IteratorStep version="4.5.2">
          <name>For each OBR</name>
          <sequenceNumber>1</sequenceNumber>
          <enabled>true</enabled>
          <properties>
            <target>inItems1 = itemIndex1 &gt; 0 ? inItems1 : Mapping.inbound.all(msg, ['OBR'])</target>
            <indexVariable>itemIndex1</indexVariable>
            <prefixSubstitutions />
            <children>
              <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                <name>Next item</name>
                <sequenceNumber>1-0</sequenceNumber>
                <enabled>true</enabled>
                <script>var inItems1, inItem1 = inItems1[itemIndex1];</script>
              </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
              <com.mirth.connect.model.IteratorStep version="4.5.2">
                <name>One entry for each OBX</name>
                <sequenceNumber>1-1</sequenceNumber>
                <enabled>true</enabled>
                <properties>
                  <target>inItems2 = itemIndex2 &gt; 0 ? inItems2 : Mapping.inbound.all(inItem1, ['OBX'])</target>
                  <indexVariable>itemIndex2</indexVariable>
                  <prefixSubstitutions />
                  <children>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Next item</name>
                      <sequenceNumber>1-1-0</sequenceNumber>
                      <enabled>true</enabled>
                      <script>var inItems2, inItem2 = inItems2[itemIndex2];
var outItem2 = Mapping.outbound.add(tmp, ['entry'], Mapping.templateItem(['entry', 0]));</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.code.coding[0].code</name>
                      <sequenceNumber>1-1-1</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.code.coding[0].code';
var mappedValue = Mapping.pick(inItem2, ['OBX.3', 'OBX.3.1'], {name: 'OBX-3.1', type: 'value'});
Mapping.outbound.write(outItem2, ['resource', 'code', 'coding', 0, 'code'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.code.text</name>
                      <sequenceNumber>1-1-2</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.code.text';
var mappedValue = Mapping.pick(inItem2, ['OBX.3', 'OBX.3.2'], {name: 'OBX-3.2', type: 'value'});
Mapping.outbound.write(outItem2, ['resource', 'code', 'text'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.status</name>
                      <sequenceNumber>1-1-3</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.status';
var mappedValue = Mapping.pick(inItem2, ['OBX.11'], {name: 'OBX-11', type: 'value', levels: 2});
mappedValue = Mapping.code(mappedValue, [
    ['F', 'final'],
    ['P', 'preliminary'],
    ['C', 'corrected'],
    ['X', 'cancelled'],
    ['W', 'entered-in-error']
]);
Mapping.outbound.write(outItem2, ['resource', 'status'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.valueString</name>
                      <sequenceNumber>1-1-4</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.valueString';
var mappedValue = Mapping.pick(inItem2, ['OBX.5'], {take: 'all', name: 'OBX-5', type: 'OBX-2'});
Mapping.outbound.write(outItem2, ['resource', 'valueString'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.effectiveDateTime</name>
                      <sequenceNumber>1-1-5</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.effectiveDateTime';
var mappedValue = Mapping.pick(inItem2, ['OBX.14'], {name: 'OBX-14', type: 'value', levels: 2});
mappedValue = Mapping.date(mappedValue, 'HL7', 'ISO');
Mapping.outbound.write(outItem2, ['resource', 'effectiveDateTime'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set resource.subject.reference</name>
                      <sequenceNumber>1-1-6</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = 'resource.subject.reference';
var mappedValue = 'Patient/';
mappedValue = Mapping.join(mappedValue, '', Mapping.pick(msg, ['PID', 'PID.3', 'PID.3.1'], {take: 'first', name: 'PID-3.1', type: 'value'}));
Mapping.outbound.write(outItem2, ['resource', 'subject', 'reference'], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                  </children>
                </properties>
              </com.mirth.connect.model.IteratorStep>
            </children>
          </properties>
        </com.mirth.connect.model.IteratorStep>
        <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
          <name>Remove empty values</name>
          <sequenceNumber>2</sequenceNumber>
          <enabled>true</enabled>
          <script>// FHIR allows no empty strings, arrays or objects. Keep this step after those that set values.
(function isEmpty(value) {
    var isArray = Array.isArray(value);
    if (value === undefined || value === null)
        return true;
    if (!isArray &amp;&amp; (typeof value != 'object' || Object.getPrototypeOf(value) !== Object.prototype))
        return String(value) === '';
    for (var keys = Object.keys(value), n = (isArray ? value : keys).length - 1; n &gt;= 0; n--) {
        if (isArray &amp;&amp; isEmpty(value[n]))
            value.splice(n, 1);
        else if (!isArray &amp;&amp; isEmpty(value[keys[n]]))
            delete value[keys[n]];
    }
    return Object.keys(value).length == 0;
})(tmp);</script>
        </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
        <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
          <name>End of the mapping</name>
          <sequenceNumber>3</sequenceNumber>
          <enabled>true</enabled>
          <script>// Keep this step last. It checks and finishes the rows of the table.
Mapping.inbound.checkGroups('resource.code.coding[0].code', ['OBR', 'OBX'], ['OBX', 'OBX.3', 'OBX.3.1']);
Mapping.inbound.checkGroups('resource.code.text', ['OBR', 'OBX'], ['OBX', 'OBX.3', 'OBX.3.2']);
Mapping.inbound.checkGroups('resource.status', ['OBR', 'OBX'], ['OBX', 'OBX.11']);
Mapping.inbound.checkGroups('resource.valueString', ['OBR', 'OBX'], ['OBX', 'OBX.5']);
Mapping.inbound.checkGroups('resource.effectiveDateTime', ['OBR', 'OBX'], ['OBX', 'OBX.14']);
Mapping.inbound.checkRead('resource.subject.reference', ['PID', 'PID.3', 'PID.3.1']);</script>
        </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
      </elements>
      <outboundTemplate encoding="base64">ewogICJyZXNvdXJjZVR5cGUiOiAiQnVuZGxlIiwKICAidHlwZSI6ICJjb2xsZWN0aW9uIiwKICAiZW50cnkiOiBbCiAgICB7CiAgICAgICJyZXNvdXJjZSI6IHsKICAgICAgICAicmVzb3VyY2VUeXBlIjogIk9ic2VydmF0aW9uIgogICAgICB9CiAgICB9CiAgXQp9</outboundTemplate>
      <inboundDataType>HL7V2</inboundDataType>
      <outboundDataType>JSON</outboundDataType>
      <inboundProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DataTypeProperties" version="4.5.2">
        <serializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2SerializationProperties" version="4.5.2">
          <handleRepetitions>true</handleRepetitions>
          <handleSubcomponents>true</handleSubcomponents>
          <useStrictParser>false</useStrictParser>
          <useStrictValidation>false</useStrictValidation>
          <stripNamespaces>false</stripNamespaces>
          <segmentDelimiter>\r</segmentDelimiter>
          <convertLineBreaks>true</convertLineBreaks>
        </serializationProperties>
        <deserializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DeserializationProperties" version="4.5.2">
          <useStrictParser>false</useStrictParser>
          <useStrictValidation>false</useStrictValidation>
          <segmentDelimiter>\r</segmentDelimiter>
        </deserializationProperties>
        <batchProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2BatchProperties" version="4.5.2">
          <splitType>MSH_Segment</splitType>
          <batchScript />
        </batchProperties>
        <responseGenerationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseGenerationProperties" version="4.5.2">
          <segmentDelimiter>\r</segmentDelimiter>
          <successfulACKCode>AA</successfulACKCode>
          <successfulACKMessage />
          <errorACKCode>AE</errorACKCode>
          <errorACKMessage>An Error Occurred Processing Message.</errorACKMessage>
          <rejectedACKCode>AR</rejectedACKCode>
          <rejectedACKMessage>Message Rejected.</rejectedACKMessage>
          <msh15ACKAccept>false</msh15ACKAccept>
          <dateFormat>yyyyMMddHHmmss.SSS</dateFormat>
        </responseGenerationProperties>
        <responseValidationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseValidationProperties" version="4.5.2">
          <successfulACKCode>AA,CA</successfulACKCode>
          <errorACKCode>AE,CE</errorACKCode>
          <rejectedACKCode>AR,CR</rejectedACKCode>
          <validateMessageControlId>true</validateMessageControlId>
          <originalMessageControlId>Destination_Encoded</originalMessageControlId>
          <originalIdMapVariable />
        </responseValidationProperties>
      </inboundProperties>
      <outboundProperties class="com.mirth.connect.plugins.datatypes.json.JSONDataTypeProperties" version="4.5.2">
        <batchProperties class="com.mirth.connect.plugins.datatypes.json.JSONBatchProperties" version="4.5.2">
          <batchScript />
        </batchProperties>
      </outboundProperties>
    </transformer>
    <filter version="4.5.2">
      <elements></elements>
    </filter>
    <transportName>TCP Listener</transportName>
    <mode>SOURCE</mode>
    <enabled>true</enabled>
    <waitForPrevious>true</waitForPrevious>
  </sourceConnector>
  <destinationConnectors>
    <connector version="4.5.2">
      <metaDataId>1</metaDataId>
      <name>Out</name>
      <properties class="com.mirth.connect.connectors.tcp.TcpDispatcherProperties" version="4.5.2">
        <pluginProperties></pluginProperties>
        <destinationConnectorProperties version="4.5.2">
          <queueEnabled>true</queueEnabled>
          <sendFirst>false</sendFirst>
          <retryIntervalMillis>10000</retryIntervalMillis>
          <regenerateTemplate>false</regenerateTemplate>
          <retryCount>0</retryCount>
          <rotate>false</rotate>
          <includeFilterTransformer>false</includeFilterTransformer>
          <threadCount>1</threadCount>
          <threadAssignmentVariable></threadAssignmentVariable>
          <validateResponse>false</validateResponse>
          <resourceIds class="linked-hash-map">
            <entry>
              <string>Default Resource</string>
              <string>[Default Resource]</string>
            </entry>
          </resourceIds>
          <queueBufferSize>0</queueBufferSize>
          <reattachAttachments>true</reattachAttachments>
        </destinationConnectorProperties>
        <transmissionModeProperties class="com.mirth.connect.model.transmission.framemode.FrameModeProperties">
          <pluginPointName>MLLP</pluginPointName>
          <startOfMessageBytes>0B</startOfMessageBytes>
          <endOfMessageBytes>1C0D</endOfMessageBytes>
        </transmissionModeProperties>
        <serverMode>false</serverMode>
        <remoteAddress>127.0.0.1</remoteAddress>
        <remotePort>@OUT@</remotePort>
        <overrideLocalBinding>false</overrideLocalBinding>
        <localAddress>0.0.0.0</localAddress>
        <localPort>0</localPort>
        <sendTimeout>5000</sendTimeout>
        <bufferSize>65536</bufferSize>
        <maxConnections>10</maxConnections>
        <keepConnectionOpen>true</keepConnectionOpen>
        <checkRemoteHost>false</checkRemoteHost>
        <responseTimeout>5000</responseTimeout>
        <ignoreResponse>false</ignoreResponse>
        <queueOnResponseTimeout>true</queueOnResponseTimeout>
        <dataTypeBinary>false</dataTypeBinary>
        <charsetEncoding>DEFAULT_ENCODING</charsetEncoding>
        <template>${message.encodedData}</template>
      </properties>
      <transformer version="4.5.2">
        <elements></elements>
        <inboundDataType>RAW</inboundDataType>
        <outboundDataType>RAW</outboundDataType>
        <inboundProperties class="com.mirth.connect.plugins.datatypes.raw.RawDataTypeProperties" version="4.5.2">
          <batchProperties class="com.mirth.connect.plugins.datatypes.raw.RawBatchProperties" version="4.5.2">
            <splitType>JavaScript</splitType>
            <batchScript></batchScript>
          </batchProperties>
        </inboundProperties>
        <outboundProperties class="com.mirth.connect.plugins.datatypes.raw.RawDataTypeProperties" version="4.5.2">
          <batchProperties class="com.mirth.connect.plugins.datatypes.raw.RawBatchProperties" version="4.5.2">
            <splitType>JavaScript</splitType>
            <batchScript></batchScript>
          </batchProperties>
        </outboundProperties>
      </transformer>
      <responseTransformer version="4.5.2">
        <elements></elements>
        <inboundDataType>HL7V2</inboundDataType>
        <outboundDataType>HL7V2</outboundDataType>
        <inboundProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DataTypeProperties" version="4.5.2">
          <serializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2SerializationProperties" version="4.5.2">
            <handleRepetitions>true</handleRepetitions>
            <handleSubcomponents>true</handleSubcomponents>
            <useStrictParser>false</useStrictParser>
            <useStrictValidation>false</useStrictValidation>
            <stripNamespaces>false</stripNamespaces>
            <segmentDelimiter>\r</segmentDelimiter>
            <convertLineBreaks>true</convertLineBreaks>
          </serializationProperties>
          <deserializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DeserializationProperties" version="4.5.2">
            <useStrictParser>false</useStrictParser>
            <useStrictValidation>false</useStrictValidation>
            <segmentDelimiter>\r</segmentDelimiter>
          </deserializationProperties>
          <batchProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2BatchProperties" version="4.5.2">
            <splitType>MSH_Segment</splitType>
            <batchScript></batchScript>
          </batchProperties>
          <responseGenerationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseGenerationProperties" version="4.5.2">
            <segmentDelimiter>\r</segmentDelimiter>
            <successfulACKCode>AA</successfulACKCode>
            <successfulACKMessage></successfulACKMessage>
            <errorACKCode>AE</errorACKCode>
            <errorACKMessage>An Error Occurred Processing Message.</errorACKMessage>
            <rejectedACKCode>AR</rejectedACKCode>
            <rejectedACKMessage>Message Rejected.</rejectedACKMessage>
            <msh15ACKAccept>false</msh15ACKAccept>
            <dateFormat>yyyyMMddHHmmss.SSS</dateFormat>
          </responseGenerationProperties>
          <responseValidationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseValidationProperties" version="4.5.2">
            <successfulACKCode>AA,CA</successfulACKCode>
            <errorACKCode>AE,CE</errorACKCode>
            <rejectedACKCode>AR,CR</rejectedACKCode>
            <validateMessageControlId>true</validateMessageControlId>
            <originalMessageControlId>Destination_Encoded</originalMessageControlId>
            <originalIdMapVariable></originalIdMapVariable>
          </responseValidationProperties>
        </inboundProperties>
        <outboundProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DataTypeProperties" version="4.5.2">
          <serializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2SerializationProperties" version="4.5.2">
            <handleRepetitions>true</handleRepetitions>
            <handleSubcomponents>true</handleSubcomponents>
            <useStrictParser>false</useStrictParser>
            <useStrictValidation>false</useStrictValidation>
            <stripNamespaces>false</stripNamespaces>
            <segmentDelimiter>\r</segmentDelimiter>
            <convertLineBreaks>true</convertLineBreaks>
          </serializationProperties>
          <deserializationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2DeserializationProperties" version="4.5.2">
            <useStrictParser>false</useStrictParser>
            <useStrictValidation>false</useStrictValidation>
            <segmentDelimiter>\r</segmentDelimiter>
          </deserializationProperties>
          <batchProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2BatchProperties" version="4.5.2">
            <splitType>MSH_Segment</splitType>
            <batchScript></batchScript>
          </batchProperties>
          <responseGenerationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseGenerationProperties" version="4.5.2">
            <segmentDelimiter>\r</segmentDelimiter>
            <successfulACKCode>AA</successfulACKCode>
            <successfulACKMessage></successfulACKMessage>
            <errorACKCode>AE</errorACKCode>
            <errorACKMessage>An Error Occurred Processing Message.</errorACKMessage>
            <rejectedACKCode>AR</rejectedACKCode>
            <rejectedACKMessage>Message Rejected.</rejectedACKMessage>
            <msh15ACKAccept>false</msh15ACKAccept>
            <dateFormat>yyyyMMddHHmmss.SSS</dateFormat>
          </responseGenerationProperties>
          <responseValidationProperties class="com.mirth.connect.plugins.datatypes.hl7v2.HL7v2ResponseValidationProperties" version="4.5.2">
            <successfulACKCode>AA,CA</successfulACKCode>
            <errorACKCode>AE,CE</errorACKCode>
            <rejectedACKCode>AR,CR</rejectedACKCode>
            <validateMessageControlId>true</validateMessageControlId>
            <originalMessageControlId>Destination_Encoded</originalMessageControlId>
            <originalIdMapVariable></originalIdMapVariable>
          </responseValidationProperties>
        </outboundProperties>
      </responseTransformer>
      <filter version="4.5.2">
        <elements></elements>
      </filter>
      <transportName>TCP Sender</transportName>
      <mode>DESTINATION</mode>
      <enabled>true</enabled>
      <waitForPrevious>true</waitForPrevious>
    </connector>
  </destinationConnectors>
  <preprocessingScript>// Modify the message variable below to pre process data
return message;</preprocessingScript>
  <postprocessingScript>// This script executes once after a message has been processed
// Responses returned from here will be stored as "Postprocessor" in the response map
return;</postprocessingScript>
  <deployScript>return;</deployScript>
  <undeployScript>return;</undeployScript>
  <properties version="4.5.2">
    <clearGlobalChannelMap>true</clearGlobalChannelMap>
    <messageStorageMode>PRODUCTION</messageStorageMode>
    <encryptData>false</encryptData>
    <encryptAttachments>false</encryptAttachments>
    <encryptCustomMetaData>false</encryptCustomMetaData>
    <removeContentOnCompletion>false</removeContentOnCompletion>
    <removeOnlyFilteredOnCompletion>false</removeOnlyFilteredOnCompletion>
    <removeAttachmentsOnCompletion>false</removeAttachmentsOnCompletion>
    <initialState>STARTED</initialState>
    <storeAttachments>true</storeAttachments>
    <metaDataColumns>
      <metaDataColumn>
        <name>MRN</name>
        <type>STRING</type>
        <mappingName>mrn</mappingName>
      </metaDataColumn>
    </metaDataColumns>
    <attachmentProperties version="4.5.2">
      <type>None</type>
      <properties></properties>
    </attachmentProperties>
    <resourceIds class="linked-hash-map">
      <entry>
        <string>Default Resource</string>
        <string>[Default Resource]</string>
      </entry>
    </resourceIds>
  </properties>
</channel>