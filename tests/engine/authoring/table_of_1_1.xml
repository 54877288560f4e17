<transformer>
  <elements>
    <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
      <name>Mapping functions</name>
      <sequenceNumber>0</sequenceNumber>
      <enabled>true</enabled>
      <script>// Functions for the steps of the mapping table. Checksum: 427a2cd0
var Mapping = {};

// Returns any value as a string.
Mapping.text = function(value) {
    return value === undefined || value === null ? &apos;&apos; : String(value);
};

// Returns a JSON number, or the text if it is none or has more digits than a number holds.
Mapping.number = function(text) {
    function digits(number) {
        return number.split(&apos;e&apos;)[0].replace(/\D/g, &apos;&apos;).replace(/^0+|0+$/g, &apos;&apos;);
    }
    var isNumber = /^\s*[+-]?(\d+\.?\d*|\.\d+)\s*$/.test(text);
    return isNumber &amp;&amp; digits(String(Number(text))) == digits(text) ? Number(text) : text;
};

// Helpers for E4X elements.
Mapping.e4x = {
    isRoot: function(node) { return typeof node.parent() != &apos;xml&apos;; },
    isBlank: function(node) {
        return node.hasSimpleContent() ? String(node) === &apos;&apos;
                                       : this.array(node.children()).every(this.isBlank, this);
    },
    nameOf: function(node) { return String(node.localName()); },
    named: function(parent, name) { return parent.*::[name]; },
    create: function(name) { return new XML(&apos;&lt;&apos; + name + &apos;&gt;&lt;/&apos; + name + &apos;&gt;&apos;); },
    array: function(list) {
        var items = [];
        for (var n = 0, count = getArrayOrXmlLength(list); n &lt; count; n++)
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
    last: function(list) { return list.length() &gt; 0 ? list[list.length() - 1] : undefined; },
    remove: function(node) { delete node.parent().children()[node.childIndex()]; }
};

// Gives a format that scripts see as XML the functions that follow a path such as [&apos;OBX&apos;, 0,
// &apos;OBX.5&apos;]. The format lists, appends, reads and writes single elements.
Mapping.paths = function(format) {
    var e4x = Mapping.e4x;
    function skipped(node) { return format.hasHeader &amp;&amp; e4x.isRoot(node) ? 1 : 0; }

    format.find = function(node, path, creates) {
        for (var n = 0; node !== undefined &amp;&amp; n &lt; path.length; n++) {
            var parent = node, name = path[n];
            var isIndexed = typeof path[n + 1] == &apos;number&apos;;
            var index = (isIndexed ? path[++n] : 0) + skipped(parent);
            var list = format.list(parent, name, creates);
            var count = getArrayOrXmlLength(list);
            if (!isIndexed &amp;&amp; count &gt; 1 &amp;&amp; format.isUnique &amp;&amp; format.isUnique(name))
                throw &apos;The steps expect one &apos; + name + &apos; segment, but the message has several.&apos;;
            node = index &lt; count ? list[index] : undefined;
            for (; creates &amp;&amp; count &lt;= index; count++)
                node = format.append(parent, name);
        }
        return node;
    };
    format.get = function(node, path) {
        var found = format.find(node, path, false);
        return found === undefined ? &apos;&apos; : format.read(found);
    };
    format.set = function(node, path, text) {
        var found = format.find(node, path, text !== &apos;&apos; || format.keepsEmptyFields);
        if (found !== undefined)
            format.write(found, text, path);
    };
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

// HL7 writes &quot;&quot; for a value that is to be deleted. In other formats, that is a text.
Mapping.readNullsAsEmpty = function() {
    var get = Mapping.inbound.get;
    Mapping.inbound.get = function(node, path) {
        var text = get(node, path);
        return text === &apos;&quot;&quot;&apos; ? &apos;&apos; : text;
    };
};

// JSON. An item is the place of a value, so that a loop can fill an array of strings too.
Mapping.json = function() {
    function Item(owner, key) {
        this.owner = owner;
        this.key = key;
    }
    function isObject(value) {
        return value !== null &amp;&amp; typeof value == &apos;object&apos;
            &amp;&amp; Object.getPrototypeOf(value) === Object.prototype;
    }
    function isNothing(value) { return value === undefined || value === null || value === &apos;&apos;; }
    function clone(value) { return value === undefined ? null : JSON.parse(JSON.stringify(value)); }
    function valueOf(item) { return item &amp;&amp; item.owner[item.key]; }
    function container(item, isArray, path) {
        if (isNothing(valueOf(item)))
            item.owner[item.key] = isArray ? [] : {};
        if (isArray ? !Array.isArray(valueOf(item)) : !isObject(valueOf(item)))
            throw &apos;Cannot write &apos; + path.join(&apos;/&apos;) + &apos;, because another kind of value is there.&apos;;
        return valueOf(item);
    }
    function find(node, path, creates) {
        var item = node instanceof Item ? node : new Item([node], 0);
        for (var n = 0; n &lt; path.length; n++) {
            var key = path[n], isIndex = typeof key == &apos;number&apos;;
            var value = creates ? container(item, isIndex, path) : valueOf(item);
            // Some senders write a list of one as a single value.
            if (isIndex &amp;&amp; key == 0 &amp;&amp; !Array.isArray(value))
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

    // In the structure for messages of any type, a specimen is part of an order. If it comes before
    // the first order, as in OUL^R22, the orders are part of the specimen instead.
    function readStructure() {
        var specimen = names.indexOf(&apos;SPM&apos;), obr = names.indexOf(&apos;OBR&apos;), orc = names.indexOf(&apos;ORC&apos;);
        var text = structure;
        if (specimen &gt;= 0 &amp;&amp; specimen &lt; obr &amp;&amp; (orc &lt; 0 || specimen &lt; orc)) {
            text = text.replace(/\(ORC OBR( .* RXR \(OBX NTE\*\)) \(SPM OBX\*\)\)/,
                                &apos;(SPM OBX* SAC* (&apos; + (obr &lt; orc ? &apos;OBR ORC&apos; : &apos;ORC OBR&apos;) + &apos;$1))&apos;);
        }
        text = text.replace(/[\w*]+/g, &apos;&quot;$&amp;&quot;&apos;).replace(/ +/g, &apos;,&apos;);
        return JSON.parse(&apos;[&apos; + text.replace(/\(/g, &apos;[&apos;).replace(/\)/g, &apos;]&apos;) + &apos;]&apos;);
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
                                     : member === name || member === name + &apos;*&apos;;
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
        var place, members, m;
        for (place = previous; place; place = place.group.parent) {
            members = place.group.members;
            for (m = Math.max(place.index, 0); m &lt; members.length; m++) {
                if (members[m] === name + &apos;*&apos; || (members[m] === name &amp;&amp; m &gt; place.index))
                    return {group: place.group, index: m};
            }
            // An order begins with ORC or, without that, with OBR.
            var parent = place.group.parent;
            if (parent &amp;&amp; members.indexOf(name) &gt;= 0
                &amp;&amp; (members[0] === name || name == &apos;OBR&apos;
                    || names.slice(place.group.start, n).indexOf(name) &gt;= 0))
                return enter(parent.group, parent.index, name, n);
            for (m = place.index + 1; name != &apos;NTE&apos; &amp;&amp; m &lt; members.length; m++) {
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
               &amp;&amp; names[to] != names[n])
            to++;
        return {from: n + 1, to: to};
    }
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
        if (name == &apos;NTE&apos;)
            return notesOf(n);
        for (var place = placeOf(n); place; place = place.group.parent) {
            if (has(place.group.members, name))
                return rangeOf(place.group);
        }
        var next = names.indexOf(names[n], n + 1), end = rangeOf(placeOf(n).group).to;
        return {from: n + 1, to: next &lt; 0 ? end : Math.min(next, end)};
    }

    return {
        forget: function() { names = []; places = []; },
        list: function(node, name) {
            if (e4x.isRoot(node))
                return e4x.named(node, name);
            var scope = scopeOf(node, name), found = [];
            var n = names.indexOf(name, scope.from);
            for (; n &gt;= 0 &amp;&amp; n &lt; scope.to; n = names.indexOf(name, n + 1))
                found.push(node.parent().child(n)[0]);
            return found;
        },
    };
};

// HL7 v2. Text is unescaped when it is read and escaped when it is written. Fields and components
// are created in the order of their numbers, because OIE writes them in the order of the XML.
Mapping.hl7 = function(structure) {
    var e4x = Mapping.e4x;
    var segments = Mapping.segments(structure);
    var codes = [&apos;F&apos;, &apos;S&apos;, &apos;R&apos;, &apos;E&apos;, &apos;T&apos;, &apos;.br&apos;, &apos;X0D&apos;];
    var delimiters; // In the order of their codes.

    function delimitersOf(node) {
        while (!delimiters &amp;&amp; !e4x.isRoot(node))
            node = node.parent();
        if (!delimiters) {
            var header = /^(MSH|FHS|BHS)$/.test(e4x.nameOf(node.child(0)[0]))
                ? e4x.array(node.child(0).children()).slice(0, 2).map(String).join(&apos;&apos;)
                : &apos;&apos;;
            delimiters = (header.length &lt; 5 ? &apos;|^~\\&amp;&apos; : header.slice(0, 5)) + &apos;\n\r&apos;;
        }
        return delimiters;
    }
    // Calls `plain` for ordinary text, and `other` for sequences such as \H\ that are not text.
    function decode(text, marks, plain, other) {
        var pieces = text.split(marks.charAt(3));
        return pieces.map(function(piece, n) {
            if (n % 2 == 0 || n == pieces.length - 1)
                return plain(n % 2 == 0 ? piece : marks.charAt(3) + piece);
            if (codes.indexOf(piece) &gt;= 0)
                return plain(marks.charAt(codes.indexOf(piece)));
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return other(piece);
            return plain(piece.slice(1).replace(/../g, function(hex) {
                return String.fromCharCode(parseInt(hex, 16));
            }));
        }).join(&apos;&apos;);
    }
    function depthOf(name) { return name.split(&apos;.&apos;).length - 1; }
    function numberOf(node) { return Number(e4x.nameOf(node).split(&apos;.&apos;).pop()); }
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

    var format = Mapping.paths({
        // The fields of several patients must not be mixed.
        isUnique: function(name) { return name == &apos;PID&apos; || name == &apos;PV1&apos;; },
        skipsBlank: function(name) { return depthOf(name) &gt; 0; },
        list: function(node, name, creates) {
            if (depthOf(name) == 0)
                return segments.list(node, name);
            var isOwnFirstPart = depthOf(name) &gt; 1 &amp;&amp; /\.1$/.test(name) &amp;&amp; node.hasSimpleContent();
            return isOwnFirstPart &amp;&amp; !creates ? [node] : e4x.named(node, name);
        },
        read: function(node) {
            var marks = delimitersOf(node), content = contentOf(node);
            while (Array.isArray(content))
                content = content[0];
            return decode(content || &apos;&apos;, marks, String, function(sequence) {
                return marks.charAt(3) + sequence + marks.charAt(3);
            });
        },
    });
    // A script may have reordered the segments since the last loop.
    var all = format.all;
    format.all = function(node, path) {
        if (e4x.isRoot(node))
            segments.forget();
        return all(node, path);
    };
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

Mapping.inbound = Mapping.hl7(&apos;MSH SFT* MSA ERR* EVN (PID PD1 NTE* MRG NK1* PV1 PV2 AL1* DG1* (PR1 ROL*) GT1* (IN1 IN2 IN3*) (ORC OBR NTE* (TQ1 TQ2*) RXA RXR (OBX NTE*) (SPM OBX*)))&apos;);
Mapping.outbound = Mapping.json();
Mapping.readNullsAsEmpty();
Mapping.takeTemplateItem(tmp, [&apos;entry&apos;, 0]);</script>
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
            <name>One entry for each OBR/OBX</name>
            <sequenceNumber>1-1</sequenceNumber>
            <enabled>true</enabled>
            <properties>
              <target>inItems2 = itemIndex2 &gt; 0 ? inItems2 : Mapping.inbound.all(inItem1, [&apos;OBX&apos;])</target>
              <indexVariable>itemIndex2</indexVariable>
              <prefixSubstitutions></prefixSubstitutions>
              <children>
                <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                  <name>Next item</name>
                  <sequenceNumber>1-1-0</sequenceNumber>
                  <enabled>true</enabled>
                  <script>var inItems2, inItem2 = inItems2[itemIndex2];
var outItem2 = Mapping.outbound.add(tmp, [&apos;entry&apos;], Mapping.templateItem([&apos;entry&apos;, 0]));</script>
                </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                  <name>Set entry/value</name>
                  <sequenceNumber>1-1-1</sequenceNumber>
                  <enabled>true</enabled>
                  <script>var mappedValue = Mapping.inbound.get(inItem2, [&apos;OBX.5&apos;, 0]);
mappedValue = Mapping.number(mappedValue);
Mapping.outbound.set(outItem2, [&apos;value&apos;], mappedValue);</script>
                </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
                <com.mirth.connect.plugins.javascriptstep.JavaScriptStep version="4.5.2">
                  <name>Set entry/text</name>
                  <sequenceNumber>1-1-2</sequenceNumber>
                  <enabled>true</enabled>
                  <script>var mappedValue = Mapping.inbound.get(inItem2, [&apos;OBX.6&apos;, 0]);
Mapping.outbound.set(outItem2, [&apos;text&apos;], mappedValue);</script>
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
      <script>// FHIR allows no empty strings, arrays or objects. Keep this step last.
tmp = JSON.parse(JSON.stringify(tmp), function (key, value) {
    if (Array.isArray(value))
        value = value.filter(function (item) { return item !== undefined; });
    var isEmpty = value === null || value === &apos;&apos;
        || (typeof value == &apos;object&apos; &amp;&amp; Object.keys(value).length == 0);
    return isEmpty ? undefined : value;
});</script>
    </com.mirth.connect.plugins.javascriptstep.JavaScriptStep>
  </elements>
  <outboundTemplate>{&quot;entry&quot;:[{}]}</outboundTemplate>
  <inboundDataType>HL7V2</inboundDataType>
  <outboundDataType>JSON</outboundDataType>
</transformer>
