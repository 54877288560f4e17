<channel version="4.5.2">
  <id>114f5684-d4be-53b8-819e-923fb131c0a7</id>
  <nextMetaDataId>2</nextMetaDataId>
  <name>hl7_no_steps</name>
  <description></description>
  <revision>1</revision>
  <sourceConnector version="4.5.2">
    <metaDataId>0</metaDataId>
    <name>sourceConnector</name>
    <properties class="com.mirth.connect.connectors.vm.VmReceiverProperties" version="4.5.2">
      <pluginProperties></pluginProperties>
      <sourceConnectorProperties version="4.5.2">
        <responseVariable>Auto-generate (Destinations completed)</responseVariable>
        <respondAfterProcessing>true</respondAfterProcessing>
        <processBatch>false</processBatch>
        <firstResponse>false</firstResponse>
        <processingThreads>1</processingThreads>
        <resourceIds class="linked-hash-map">
          <entry>
            <string>Default Resource</string>
            <string>[Default Resource]</string>
          </entry>
        </resourceIds>
        <queueBufferSize>0</queueBufferSize>
      </sourceConnectorProperties>
    </properties>
    <transformer version="4.5.2">
      <elements>
        <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
          <name>Mapping functions</name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <script>// Do not edit this step. Millrace writes it for the steps below, which are the rows of a table.
// Functions for the steps of the mapping table. Checksum: 338a40a7
var Mapping = {};

// The row that is running, which errors and warnings name.
Mapping.row = &apos;&apos;;

// Fails the message.
Mapping.fail = function(text) {
    throw (Mapping.row &amp;&amp; Mapping.row + &apos;: &apos;) + text;
};

// Stands in for String as a callback.
Mapping.stringOf = function(value) { return String(value); };

// The value that was last found to need no care, which saves looking at it again.
Mapping.simple = &apos;&apos;;

// On its way through a row, a value has the noncharacters U+FDD0, U+FDD1 and U+FDD2 between its
// repetitions, components and subcomponents, and U+FDD3 around HL7&apos;s formatting, as in \H\.
// U+FDD5 is between values that have become lines, so that each is still converted by itself.
// This returns it with line breaks, ^, &amp; and \ instead.
Mapping.plain = function(value) {
    if (value === Mapping.simple || typeof value !== &apos;string&apos; || !/[\ufdd0-\ufdd3\ufdd5]/.test(value))
        return value;
    return value.replace(/^\ufdd0+|\ufdd0+$/g, &apos;&apos;).replace(/[\ufdd0-\ufdd3\ufdd5]/g, function(mark) {
        return &apos;\n^&amp;\\ \n&apos;.charAt(mark.charCodeAt(0) - 0xfdd0);
    });
};

// Returns the value that has these repetitions.
Mapping.repetitions = function(texts) {
    return texts.join(&apos;&apos;) === &apos;&apos; ? &apos;&apos; : texts.join(&apos;\ufdd0&apos;);
};

// Likewise, but with all parts of each value.
Mapping.textsOf = function(node, path) {
    var format = Mapping.inbound;
    return format.texts(node, path).map(function(text) {
        return Mapping.plain(format.withoutNulls ? format.withoutNulls(text) : text);
    });
};

// Returns whether &apos;any&apos; or &apos;every&apos; one of `texts` passes a test such as &apos;=&apos; with these values.
Mapping.holds = function(texts, quantifier, test, values) {
    function passes(text) {
        var isFound = values.some(function(value) {
            return test === &apos;=&apos; || test === &apos;!=&apos; ? text === value : text.indexOf(value) &gt;= 0;
        });
        return isFound === (test === &apos;=&apos; || test === &apos;contains&apos;);
    }
    return quantifier === &apos;any&apos; ? texts.some(passes) : texts.every(passes);
};

// Helpers for E4X elements.
Mapping.e4x = {
    isRoot: function(node) { return !node.parent(); },
    isBlank: function(node) {
        if (node.hasSimpleContent())
            return String(node) === &apos;&apos;;
        for (var children = node.children(), n = 0; n &lt; children.length(); n++) {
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
        for (var n = 0, count = this.count(list); n &lt; count; n++)
            items.push(list[n]);
        return items;
    },
    create: function(name) { return new XML(&apos;&lt;&apos; + name + &apos;&gt;&lt;/&apos; + name + &apos;&gt;&apos;); },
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

// Gives a format that scripts see as XML the functions that follow a path such as [&apos;OBX&apos;, 0,
// &apos;OBX.5&apos;]. The format lists, appends, reads and writes single elements.
Mapping.paths = function(format) {
    var e4x = Mapping.e4x;
    function skipped(node) { return format.hasHeader &amp;&amp; e4x.isRoot(node) ? 1 : 0; }
    function checkCount(name, count) {
        if (count &gt; 1 &amp;&amp; format.isUnique &amp;&amp; format.isUnique(name))
            Mapping.fail(&apos;The steps expect one &apos; + name + &apos; segment, but the message has several.&apos;);
    }

    // Without an index, this finds the first item of a list.
    format.find = function(node, path, creates) {
        for (var n = 0; node !== undefined &amp;&amp; n &lt; path.length; n++) {
            var parent = node, name = path[n];
            var isIndexed = typeof path[n + 1] === &apos;number&apos;;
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
        if (typeof path[1] === &apos;number&apos;)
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
        return found === undefined ? &apos;&apos; : format.firstText(found);
    };
    format.set = function(node, path, text) {
        var found = format.find(node, path, text !== &apos;&apos; || format.keepsEmptyFields);
        if (found !== undefined)
            format.setText(found, text, path);
    };
    format.texts = function(node, path) {
        return format.findAll(node, path).map(function(found) {
            return found === undefined ? &apos;&apos; : format.wholeText(found);
        });
    };
    format.read = function(node, path) {
        if (format.checkRecords)
            format.checkRecords(node, path);
        return Mapping.repetitions(format.texts(node, path));
    };
    format.write = function(node, path, value) {
        format.set(node, path, Mapping.plain(value));
        Mapping.row = &apos;&apos;;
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
    return format;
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
        var specimen = names.indexOf(&apos;SPM&apos;), obr = names.indexOf(&apos;OBR&apos;), orc = names.indexOf(&apos;ORC&apos;);
        var text = structure;
        if (specimen &gt;= 0 &amp;&amp; specimen &lt; obr &amp;&amp; (orc &lt; 0 || specimen &lt; orc)) {
            text = text.replace(/\(ORC OBR( .* RXR \(OBX NTE\*\)) \(SPM OBX\*\)\)/,
                                &apos;(SPM OBX* SAC* (&apos; + (obr &lt; orc ? &apos;OBR ORC&apos; : &apos;ORC OBR&apos;) + &apos;$1))&apos;);
        }
        var words = text.split(&apos;(&apos;).join(&apos;( &apos;).split(&apos;)&apos;).join(&apos; )&apos;).split(&apos; &apos;), members = [], outer = [];
        for (var n = 0; n &lt; words.length; n++) {
            if (words[n] === &apos;(&apos;) {
                outer.push(members);
                members.push(members = []);
            } else if (words[n] === &apos;)&apos;) {
                members = outer.pop();
            } else if (words[n] !== &apos;&apos;) {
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
        var place, members = previous.group.members, m, repeating = name + &apos;*&apos;;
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
            // In a laboratory order, the timing and notes of an ORC come before its OBR.
            if (name === &apos;OBR&apos; &amp;&amp; parent &amp;&amp; members.indexOf(name) &gt;= 0
                &amp;&amp; /^ORC(,(TQ.|NTE|PRT|Z..))*$/.test(names.slice(place.group.start, n).join()))
                return {group: place.group, index: members.indexOf(name)};
            if (parent &amp;&amp; members.indexOf(name) &gt;= 0
                &amp;&amp; (members[0] === name || name === &apos;OBR&apos;
                    || names.slice(place.group.start, n).indexOf(name) &gt;= 0))
                return enter(parent.group, parent.index, name, n);
            for (m = place.index + 1; name !== &apos;NTE&apos; &amp;&amp; m &lt; members.length; m++) {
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
    function comesAfter(first, second) {
        for (var n = 0; n &lt; first.length - 1 &amp;&amp; first[n] === second[n];)
            n++;
        return first[n] &gt; second[n];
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
    // Returns the segments that repeat together with segment `n`.
    function itemAt(n) {
        var place = placeOf(n);
        if (place.group !== top &amp;&amp; place.group.members[place.index] === names[n])
            return rangeOf(place.group);
        for (var to = n + 1; names[n] !== &apos;NTE&apos; &amp;&amp; names[to] === &apos;NTE&apos;;)
            to++;
        return {from: n, to: to};
    }
    function placeFor(node, name, pattern) {
        var scope = scopeOf(node, name), at = scope.to;
        for (var last = at - 1; last &gt;= scope.from &amp;&amp; names[last] !== name;)
            last--;
        if (last &gt;= scope.from) {
            at = itemAt(last).to;
        } else if (scope.group) {
            var wanted = route(scope.group.members, name);
            while (at &gt; scope.from &amp;&amp; comesAfter(routeTo(at - 1, scope.group), wanted))
                at--;
        }
        // Z segments that followed the item in the template stay behind it.
        while (last &lt; scope.from &amp;&amp; pattern &amp;&amp; at &gt; scope.from
               &amp;&amp; pattern.followers.indexOf(names[at - 1]) &gt;= 0)
            at--;
        return at;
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
        if (name === &apos;NTE&apos;)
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
        append: function(node, name, pattern) {
            latest = {};
            // Once two items in a row were placed side by side, the others of that loop are too.
            var isSame = latest.node === node &amp;&amp; latest.name === name &amp;&amp; latest.pattern === pattern;
            var at = isSame &amp;&amp; latest.isAdjacent ? latest.end : placeFor(node, name, pattern);
            if (!isSame)
                latest = {node: node, name: name, pattern: pattern};
            var root = latest.root = latest.root || node.parent() || node;
            var item = latest.item = latest.item || pattern || [e4x.create(name)];
            latest.isAdjacent = at === latest.end;
            latest.end = at + item.length;
            if (places.length &gt; at)
                places.length = at;
            listed = {};
            for (var n = 0, added; n &lt; item.length; n++, at++) {
                var own = item.length === 1 ? name : e4x.nameOf(item[n]);
                if (at === names.length)
                    root.appendChild(item[n].copy());
                else
                    e4x.insert(root, at &gt; 0 ? root.child(at - 1)[0] : undefined, item[n]);
                names.splice(at, 0, own);
                if (added === undefined &amp;&amp; own === name)
                    added = root.child(at)[0];
            }
            return added;
        },
    };
};

// The escape sequences that have been read, by what a change of case makes of them.
Mapping.spellings = Object.create(null);

// HL7 v2. Text is unescaped when it is read and escaped when it is written. Fields and components
// are created in the order of their numbers, because OIE writes them in the order of the XML.
Mapping.hl7 = function(structure) {
    var e4x = Mapping.e4x;
    var groups;
    function segments() { return groups = groups || Mapping.segments(structure); }
    var codes = [&apos;F&apos;, &apos;S&apos;, &apos;R&apos;, &apos;E&apos;, &apos;T&apos;, &apos;.br&apos;, &apos;X0D&apos;];
    var end = {}; // The last field and component of the segment that writeDirectly() has filled last.
    var delimiters; // In the order of their codes.

    function delimitersOf(node) {
        while (!delimiters &amp;&amp; !e4x.isRoot(node))
            node = node.parent();
        if (!delimiters) {
            var first = node.child(0)[0], name = e4x.nameOf(first);
            var header = name === &apos;MSH&apos; || name === &apos;FHS&apos; || name === &apos;BHS&apos;
                ? String(first.child(0)) + String(first.child(1)) : &apos;&apos;;
            delimiters = (header.length &lt; 5 ? &apos;|^~\\&amp;&apos; : header.slice(0, 5)) + &apos;\n\r&apos;;
        }
        return delimiters;
    }
    function encode(text, marks) {
        for (var m = 0; m &lt; marks.length &amp;&amp; text.indexOf(marks.charAt(m)) &lt; 0;)
            m++;
        return m == marks.length ? text : text.split(&apos;&apos;).map(function(c) {
            var n = marks.indexOf(c);
            return n &lt; 0 ? c : marks.charAt(3) + codes[n] + marks.charAt(3);
        }).join(&apos;&apos;);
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
        }).join(&apos;&apos;);
    }
    function depthOf(name) {
        for (var depth = 0, at = name.indexOf(&apos;.&apos;); at &gt;= 0; at = name.indexOf(&apos;.&apos;, at + 1))
            depth++;
        return depth;
    }
    // Takes the name of a field or component apart. A field stands for its first component.
    var partsByName = {};
    function partNamed(name) {
        var words = String(name).split(&apos;.&apos;), isField = words.length === 2;
        return partsByName[name] = !isField &amp;&amp; words.length !== 3 ? {} : {
            isField: isField, segment: words[0], field: words[0] + &apos;.&apos; + words[1], fieldNumber: +words[1],
            component: isField ? name + &apos;.1&apos; : name, number: isField ? 1 : +words[2]
        };
    }
    function numberOf(node) {
        return +e4x.nameOf(node).split(&apos;.&apos;).pop();
    }
    function isWholeField(path) {
        var last = path[path.length - 1];
        return typeof last === &apos;string&apos; &amp;&amp; depthOf(last) === 1;
    }
    function appendPart(node, name) {
        end = {};
        var prefix = e4x.nameOf(node) + &apos;.&apos;, number = Number(name.slice(prefix.length));
        // Text without parts is the first part.
        if (node.hasSimpleContent() &amp;&amp; String(node) !== &apos;&apos;) {
            var first = e4x.create(prefix + 1);
            first.setChildren(String(node));
            node.setChildren(first);
            if (number === 1)
                return node.children()[0];
        }
        for (var parts = node.elements(), at = parts.length() - 1; at &gt;= 0 &amp;&amp; !(numberOf(parts[at]) &lt;= number);)
            at--;
        var previous = at &lt; 0 ? undefined : parts[at];
        for (var n = previous === undefined ? 1 : numberOf(previous) + 1; n &lt; number; n++)
            previous = e4x.insert(node, previous, e4x.create(prefix + n));
        return e4x.insert(node, previous, e4x.create(name));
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
    // Upper case and Lower case also reach formatting such as \H\ and \.sp\, which must keep its case.
    function noteSpelling(sequence) {
        var known = Mapping.spellings;
        if (/^([HN]|\.[a-z]{2}[ +\d-]*|[XCMZ]\w+)$/.test(sequence)) {
            known[sequence.toUpperCase()] = known[sequence.toUpperCase()] || sequence;
            known[sequence.toLowerCase()] = known[sequence.toLowerCase()] || sequence;
        }
        known[sequence] = sequence;
    }
    // Returns the value of the content of a field, if `depth` is 1, or of a part.
    // Without a depth, it is plain text.
    function textOf(content, marks, depth) {
        if (Array.isArray(content) &amp;&amp; content.length === 1)
            return textOf(content[0], marks, depth + 1);
        if (Array.isArray(content)) {
            return content.map(function(part) { return textOf(part, marks, depth + 1); })
                .join(depth === 1 ? &apos;\ufdd1&apos; : &apos;\ufdd2&apos;).replace(/[\ufdd1\ufdd2]+$/, &apos;&apos;);
        }
        return decode(content, marks, Mapping.stringOf, function(sequence) {
            noteSpelling(sequence);
            return depth ? &apos;\ufdd3&apos; + sequence + &apos;\ufdd3&apos; : marks.charAt(3) + sequence + marks.charAt(3);
        });
    }
    // The reverse. Parts for which there is no level at `depth` become text.
    function contentFor(text, marks, depth) {
        var parts = text.split(depth === 1 ? &apos;\ufdd1&apos; : &apos;\ufdd2&apos;);
        if (text === &apos;&apos; || depth &gt; 2 || (depth === 2 &amp;&amp; parts.length === 1)) {
            return text.replace(/^\ufdd0+|\ufdd0+$/g, &apos;&apos;).split(&apos;\ufdd3&apos;).map(function(piece, n) {
                piece = (n % 2 === 1 &amp;&amp; Mapping.spellings[piece]) || piece;
                return encode(Mapping.plain(piece.replace(/\ufdd0/g, &apos;\n&apos;)), marks);
            }).join(marks.charAt(3));
        }
        return parts.map(function(part) { return contentFor(part, marks, depth + 1); });
    }
    function fill(node, content, recode) {
        end = {};
        var only = Array.isArray(content) &amp;&amp; content.length === 1 &amp;&amp; node.elements();
        if (only !== false &amp;&amp; only.length() === 1 &amp;&amp; numberOf(only[0]) === 1)
            return fill(only[0], content[0], recode);
        node.setChildren(Array.isArray(content) ? &apos;&apos; : recode(content));
        if (Array.isArray(content)) {
            content.forEach(function(part, n) {
                fill(appendPart(node, e4x.nameOf(node) + &apos;.&apos; + (n + 1)), part, recode);
            });
        }
    }
    // This is the short way of write(), for a field or component whose text needs no escaping. It
    // assigns as a script would, where that keeps the order of the numbers. Returns false otherwise.
    var special = /[|^~\\&amp;\n\r\ufdd0-\ufdd5]/;
    function writeDirectly(node, path, text) {
        var name = path[path.length - 1], part = partsByName[name] || partNamed(name), n = 0;
        if (!part.field || (delimiters || delimitersOf(node)) !== &apos;|^~\\&amp;\n\r&apos; || text === &apos;&apos; || special.test(text))
            return false;
        if (path[0] === part.segment) {
            end = {}; // Outside loops, steps without these functions may have added fields.
            var list = format.list(node, path[n++]);
            node = list[1] === undefined ? list[0] : undefined;
        }
        if (node === undefined || path[n] !== part.field || (path.length - n &gt; 2 &amp;&amp; path[n + 1] !== 0))
            return false;
        end.segment = undefined;
        if (node[part.field][0] === undefined)
            appendPart(node, part.field); // Scripts may rely on the empty fields before it.

        var children;
        if (end.segment !== node) {
            children = node.children();
            end = {segment: node, field: children[0] === undefined ? 0 : numberOf(children[children.length() - 1])};
        }
        var isNext = part.number === 1 ? part.fieldNumber &gt; end.field
                                       : part.fieldNumber === end.field &amp;&amp; part.number - 1 === end.component;
        if (isNext) {
            end.field = part.fieldNumber;
            end.component = part.number;
            node[part.field][part.component] = text;
            return true;
        }

        var field = node[part.field], count = (children = field.children()).length();
        var isComplete = count === 0 || numberOf(children[count - 1]) === count;
        if (field.length() !== 1 || !isComplete || part.number &gt; count + 1 || (part.isField &amp;&amp; count &gt; 1))
            return false;
        end.component = undefined;
        field[part.component] = text;
        return true;
    }
    function removeOtherRepetitions(field) {
        var list = e4x.named(field.parent(), e4x.nameOf(field));
        if (list.length() &gt; 1)
            e4x.array(list).slice(1).forEach(e4x.remove);
    }

    var topName; // The segment with which the path that is being read has just begun.
    var format = Mapping.paths({
        // The fields of several patients must not be mixed.
        isUnique: function(name) { return name === &apos;PID&apos; || name === &apos;PV1&apos;; },
        skipsBlank: function(name) { return depthOf(name) &gt; 0; },
        list: function(node, name, creates) {
            // A script may have reordered the segments before a path such as OBR[1]/OBX.
            if (name.length === 3 &amp;&amp; topName === e4x.nameOf(node))
                segments().forget();
            topName = name.length === 3 &amp;&amp; !creates &amp;&amp; e4x.isRoot(node) ? name : undefined;
            if (name.length === 3 &amp;&amp; !e4x.isRoot(node))
                return segments().list(node, name);
            var isOwnFirstPart = !creates &amp;&amp; name.slice(-2) === &apos;.1&apos; &amp;&amp; depthOf(name) &gt; 1
                &amp;&amp; node.hasSimpleContent();
            return isOwnFirstPart ? [node] : e4x.named(node, name);
        },
        append: function(node, name) {
            return depthOf(name) === 0 ? segments().append(node, name) : appendPart(node, name);
        },
        addItem: function(node, name, pattern) {
            var list = e4x.named(node, name);
            var item = list.length() === 1 &amp;&amp; e4x.isBlank(list[0]) ? list[0] : appendPart(node, name);
            if (pattern !== undefined)
                fill(item, pattern, Mapping.stringOf);
            return item;
        },
        firstText: function(node) {
            for (var content = contentOf(node); Array.isArray(content);)
                content = content[0];
            return textOf(content || &apos;&apos;, delimitersOf(node));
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
            if (list[1] !== undefined || (part.isField &amp;&amp; list[&apos;*&apos;][1] !== undefined))
                return undefined;

            var text = String(list[part.component]); // This is XML if there are subcomponents.
            if (text === &apos;&apos;)
                return String(node.*::[part.field]) === &apos;&apos; ? &apos;&apos; : undefined;
            var escape = (delimiters || delimitersOf(node))[3];
            return text[0] !== &apos;&lt;&apos; &amp;&amp; text !== &apos;&quot;&quot;&apos; &amp;&amp; text.indexOf(escape) &lt; 0 ? text : undefined;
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
        setText: function(node, text, path) {
            fill(node, contentFor(text, delimitersOf(node), depthOf(e4x.nameOf(node))), Mapping.stringOf);
            if (isWholeField(path))
                removeOtherRepetitions(node);
        }
    });
    // In a field without an index, repetitions stay repetitions.
    format.write = function(node, path, value) {
        if (writeDirectly(node, path, value)) {
            Mapping.row = &apos;&apos;;
            return;
        }
        var end = value.indexOf(&apos;\ufdd0&apos;) &lt; 0 ? 0
            : path.map(function(key) { return depthOf(String(key)); }).indexOf(1) + 1;
        var texts = end &gt; 0 &amp;&amp; typeof path[end] !== &apos;number&apos; ? value.split(&apos;\ufdd0&apos;) : [value];
        format.set(node, path, texts[0]);
        for (var n = 1; n &lt; texts.length; n++) {
            var repetition = path.slice(0, end).concat(n, path.slice(end));
            format.setText(format.find(node, repetition, true), texts[n], repetition);
        }
        Mapping.row = &apos;&apos;;
    };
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
        group = {};
        if (group.start !== node || group.key !== key)
            group = {start: node, key: key, node: format.find(node, path.slice(0, -1), true)};
        return segments().append(group.node, name, pattern);
    };
    return format;
};

Mapping.inbound = Mapping.hl7(&apos;MSH SFT* MSA ERR* EVN (PID PD1 NTE* MRG NK1* PV1 PV2 AL1* DG1* (PR1 ROL*) GT1* (IN1 IN2 IN3*) (ORC OBR NTE* (TQ1 TQ2*) RXA RXR (OBX NTE*) (SPM OBX*)))&apos;);
Mapping.outbound = Mapping.inbound;</script>
        </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
        <com.mirth.connect.model.IteratorStep version="4.5.2">
          <name>For each OBR</name>
          <sequenceNumber>1</sequenceNumber>
          <enabled>true</enabled>
          <properties>
            <target>inItems1 = itemIndex1 &gt; 0 ? inItems1 : Mapping.inbound.all(msg, [&apos;OBR&apos;])</target>
            <indexVariable>itemIndex1</indexVariable>
            <prefixSubstitutions></prefixSubstitutions>
            <children>
              <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                <name>Next item</name>
                <sequenceNumber>1-0</sequenceNumber>
                <enabled>true</enabled>
                <script>var inItems1, inItem1 = inItems1[itemIndex1];</script>
              </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
              <com.mirth.connect.model.IteratorStep version="4.5.2">
                <name>For each OBX</name>
                <sequenceNumber>1-1</sequenceNumber>
                <enabled>true</enabled>
                <properties>
                  <target>inItems2 = itemIndex2 &gt; 0 ? inItems2 : Mapping.inbound.all(inItem1, [&apos;OBX&apos;]).filter(function (inItem2) { var testedValues = Mapping.textsOf(inItem2, [&apos;OBX.8&apos;]); return Mapping.holds(testedValues, &apos;any&apos;, &apos;contains&apos;, [&apos;H&apos;]); })</target>
                  <indexVariable>itemIndex2</indexVariable>
                  <prefixSubstitutions></prefixSubstitutions>
                  <children>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Next item</name>
                      <sequenceNumber>1-1-0</sequenceNumber>
                      <enabled>true</enabled>
                      <script>var inItems2, inItem2 = inItems2[itemIndex2];</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name>Set OBX-4</name>
                      <sequenceNumber>1-1-1</sequenceNumber>
                      <enabled>true</enabled>
                      <script>Mapping.row = &apos;OBX-4&apos;;
var mappedValue = &apos;x&apos;;
Mapping.outbound.write(inItem2, [&apos;OBX.4&apos;], mappedValue);</script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                      <name></name>
                      <sequenceNumber>1-1-2</sequenceNumber>
                      <enabled>true</enabled>
                      <script></script>
                    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                  </children>
                </properties>
              </com.mirth.connect.model.IteratorStep>
            </children>
          </properties>
        </com.mirth.connect.model.IteratorStep>
      </elements>
      <inboundTemplate encoding="base64">TVNIfF5+XCZ8QXxCfEN8RHwyMDI2MDEwMXx8QURUXkEwMXwxfFB8Mi41DVBJRHwxfHw5Xl5eXlNTfjFeXl5eTVINUFYxfDF8SQ1PQlJ8MQ1PQlh8MXxOTXxOQXx8MTQwfHx8Tg1PQlh8MnxOTXxLfHw3fHx8SEgNT0JYfDN8RUR8UERGfHx4DU5URXwxfHxzY2FuDQ==</inboundTemplate>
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
    </transformer>
    <filter version="4.5.2">
      <elements></elements>
    </filter>
    <transportName>Channel Reader</transportName>
    <mode>SOURCE</mode>
    <enabled>true</enabled>
    <waitForPrevious>true</waitForPrevious>
  </sourceConnector>
  <destinationConnectors>
    <connector version="4.5.2">
      <metaDataId>1</metaDataId>
      <name>none</name>
      <properties class="com.mirth.connect.connectors.vm.VmDispatcherProperties" version="4.5.2">
        <pluginProperties></pluginProperties>
        <destinationConnectorProperties version="4.5.2">
          <queueEnabled>false</queueEnabled>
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
        <channelId>none</channelId>
        <channelTemplate>${message.encodedData}</channelTemplate>
        <mapVariables></mapVariables>
      </properties>
      <transformer version="4.5.2">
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
      <transportName>Channel Writer</transportName>
      <mode>DESTINATION</mode>
      <enabled>true</enabled>
      <waitForPrevious>true</waitForPrevious>
    </connector>
  </destinationConnectors>
  <preprocessingScript>// Modify the message variable below to pre process data
return message;</preprocessingScript>
  <postprocessingScript>// This script executes once after a message has been processed
// Responses returned from here will be stored as &quot;Postprocessor&quot; in the response map
return;</postprocessingScript>
  <deployScript>return;</deployScript>
  <undeployScript>return;</undeployScript>
  <properties version="4.5.2">
    <clearGlobalChannelMap>true</clearGlobalChannelMap>
    <messageStorageMode>DEVELOPMENT</messageStorageMode>
    <encryptData>false</encryptData>
    <encryptAttachments>false</encryptAttachments>
    <encryptCustomMetaData>false</encryptCustomMetaData>
    <removeContentOnCompletion>false</removeContentOnCompletion>
    <removeOnlyFilteredOnCompletion>false</removeOnlyFilteredOnCompletion>
    <removeAttachmentsOnCompletion>false</removeAttachmentsOnCompletion>
    <initialState>STARTED</initialState>
    <storeAttachments>true</storeAttachments>
    <metaDataColumns></metaDataColumns>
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
