<saved><sourceConnector><filter><elements>
<com.mirth.connect.plugins.rulebuilder.RuleBuilderRule version="4.5.2">
          <name></name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <field>(function () { /* Condition: every OBX-2 is &quot;NM&quot;, ${none} where (OBX-3.1 is not &quot;PDF&quot; and OBX-5 is not empty) */
    var tested = valuesOf(msg, [&apos;OBX&apos;, &apos;OBX.2&apos;], [{up: 1, key: [&apos;OBX.3&apos;, &apos;OBX.3.1&apos;], quantifier: &apos;every&apos;, name: &apos;is not&apos;, values: [&apos;PDF&apos;]}, {up: 1, key: [&apos;OBX.5&apos;], quantifier: &apos;any&apos;, name: &apos;is not empty&apos;}]);
    return holds(tested, {quantifier: &apos;every&apos;, name: &apos;is&apos;, values: [&apos;NM&apos;, ($(&apos;none&apos;) /* end */)]});
    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, &apos;&apos;).replace(/\ufdd1/g, &apos;^&apos;).replace(/\ufdd2/g, &apos;&amp;&apos;);
            return /not/.test(test.name) !== (test.values || [&apos;&apos;]).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at &gt;= 0;
                if (text.charAt(0) === &apos;\ufdd4&apos; &amp;&amp; /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, &apos;&apos;);
                return whole === wanted || (typeof value === &apos;number&apos; &amp;&amp; whole !== &apos;&apos; &amp;&amp; Number(whole) === value)
                    || (at === 0 &amp;&amp; wanted !== &apos;&apos; &amp;&amp; /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === &apos;any&apos; ? values.some(passes) : (values.length &gt; 0 ? values : [&apos;&apos;]).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? &apos;&apos; : textOf(item); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === &apos;number&apos; ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
    function find(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        var list = /\.\d+\.1$/.test(path[0]) &amp;&amp; node.hasSimpleContent() ? [node] : node[path[0]];
        if (typeof path[1] === &apos;number&apos;)
            return find(list[path[1]], path.slice(2));
        for (var n = 0, found = []; n === 0 || list[n] !== undefined; n++)
            found = found.concat(find(list[n], path.slice(1)));
        return found;
    }
    function textOf(node) {
        if (node.hasSimpleContent())
            return unescaped(String(node));
        var depth = String(node.localName()).split(&apos;.&apos;).length, children = node.elements();
        for (var n = 0, parts = []; n &lt; children.length(); n++)
            parts[depth === 1 ? n : String(children[n].localName()).split(&apos;.&apos;).pop() - 1] = textOf(children[n]);
        return parts.join(depth === 3 ? &apos;\ufdd2&apos; : &apos;\ufdd1&apos;).replace(/[\ufdd1\ufdd2]+$/, &apos;&apos;);
    }
    function unescaped(text) {
        var header = unescaped.marks ? undefined : msg.child(0)[0];
        if (header !== undefined)
            unescaped.marks = /^(MSH|FHS|BHS)$/.test(header.localName()) ? String(header.child(0)) + String(header.child(1)) : &apos;|^~\\&amp;&apos;;
        var marks = unescaped.marks, escape = marks.charAt(3) || &apos;\\&apos;;
        return text.indexOf(escape) &lt; 0 ? text : text.split(escape).map(function (piece, n, pieces) {
            var known = [&apos;F&apos;, &apos;S&apos;, &apos;R&apos;, &apos;E&apos;, &apos;T&apos;].indexOf(piece);
            if (n % 2 === 0 || n === pieces.length - 1)
                return n % 2 === 0 ? piece : escape + piece;
            if (known &gt;= 0 || piece === &apos;.br&apos;)
                return known &gt;= 0 ? marks.charAt(known) : &apos;\n&apos;;
            if (!/^X([0-7][0-9A-F])+$/i.test(piece))
                return escape + piece + escape;
            return piece.slice(1).replace(/../g, function (hex) { return String.fromCharCode(parseInt(hex, 16)); });
        }).join(&apos;&apos;);
    }
})()</field>
          <condition>EQUALS</condition>
          <values>
            <string>true</string>
          </values>
        </com.mirth.connect.plugins.rulebuilder.RuleBuilderRule>
<com.mirth.connect.plugins.rulebuilder.RuleBuilderRule version="4.5.2">
          <name></name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <field>(function () { /* Condition: any /*\/n/g is empty where /*\/n/@use is not &quot;a&quot; */ /* One value is expected. */
    var tested = valuesOf(msg, [&apos;n&apos;, &apos;g&apos;], [{up: 1, key: [&apos;@use&apos;], quantifier: &apos;every&apos;, name: &apos;is not&apos;, values: [&apos;a&apos;]}]);
    return holds(tested, {quantifier: &apos;any&apos;, name: &apos;is empty&apos;});
    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, &apos;&apos;).replace(/\ufdd1/g, &apos;^&apos;).replace(/\ufdd2/g, &apos;&amp;&apos;);
            return /not/.test(test.name) !== (test.values || [&apos;&apos;]).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at &gt;= 0;
                if (text.charAt(0) === &apos;\ufdd4&apos; &amp;&amp; /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, &apos;&apos;);
                return whole === wanted || (typeof value === &apos;number&apos; &amp;&amp; whole !== &apos;&apos; &amp;&amp; Number(whole) === value)
                    || (at === 0 &amp;&amp; wanted !== &apos;&apos; &amp;&amp; /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === &apos;any&apos; ? values.some(passes) : (values.length &gt; 0 ? values : [&apos;&apos;]).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? &apos;&apos; : textOf(item); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === &apos;number&apos; ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
    function find(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        var list = path[0].charAt(0) === &apos;@&apos; ? node.@*::[path[0].split(/[@:]/).pop()] : node.*::[path[0]];
        if (typeof path[1] === &apos;number&apos;)
            return find(list[path[1]], path.slice(2));
        for (var n = 0, found = []; n === 0 || list[n] !== undefined; n++)
            found = found.concat(find(list[n], path.slice(1)));
        return found;
    }
    function textOf(node) {
        if (node.hasSimpleContent())
            return String(node);
        for (var n = 0, parts = [], children = node.children(); n &lt; children.length(); n++) {
            if (/^(element|text)$/.test(children[n].nodeKind()))
                parts.push(textOf(children[n]) || String(children[n].attributes()));
        }
        return parts.join(&apos; &apos;).replace(/\s+/g, &apos; &apos;).trim();
    }
})()</field>
          <condition>EQUALS</condition>
          <values>
            <string>true</string>
          </values>
        </com.mirth.connect.plugins.rulebuilder.RuleBuilderRule>
<com.mirth.connect.plugins.rulebuilder.RuleBuilderRule version="4.5.2">
          <name></name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <field>(function () { /* Condition: SV1-1 contains &quot;9921&quot; */ /* One value is expected. */
    var tested = valuesOf(msg, [&apos;SV1&apos;, &apos;SV1.01&apos;]);
    return holds(tested, {quantifier: &apos;any&apos;, name: &apos;contains&apos;, values: [&apos;9921&apos;]});
    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, &apos;&apos;).replace(/\ufdd1/g, &apos;^&apos;).replace(/\ufdd2/g, &apos;&amp;&apos;);
            return /not/.test(test.name) !== (test.values || [&apos;&apos;]).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at &gt;= 0;
                if (text.charAt(0) === &apos;\ufdd4&apos; &amp;&amp; /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, &apos;&apos;);
                return whole === wanted || (typeof value === &apos;number&apos; &amp;&amp; whole !== &apos;&apos; &amp;&amp; Number(whole) === value)
                    || (at === 0 &amp;&amp; wanted !== &apos;&apos; &amp;&amp; /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === &apos;any&apos; ? values.some(passes) : (values.length &gt; 0 ? values : [&apos;&apos;]).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? &apos;&apos; : textOf(item); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === &apos;number&apos; ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
    function find(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        var list = path[0].charAt(0) === &apos;@&apos; ? node.@*::[path[0].split(/[@:]/).pop()] : node.*::[path[0]];
        if (typeof path[1] === &apos;number&apos;)
            return find(list[path[1]], path.slice(2));
        for (var n = 0, found = []; n === 0 || list[n] !== undefined; n++)
            found = found.concat(find(list[n], path.slice(1)));
        return found;
    }
    function textOf(node) {
        if (node.hasSimpleContent())
            return String(node);
        var depth = String(node.localName()).split(&apos;.&apos;).length, children = node.elements();
        for (var n = 0, parts = []; n &lt; children.length(); n++)
            parts[depth === 1 ? n : String(children[n].localName()).split(&apos;.&apos;).pop() - 1] = textOf(children[n]);
        return parts.join(depth === 3 ? &apos;\ufdd2&apos; : &apos;\ufdd1&apos;).replace(/[\ufdd1\ufdd2]+$/, &apos;&apos;);
    }
})()</field>
          <condition>EQUALS</condition>
          <values>
            <string>true</string>
          </values>
        </com.mirth.connect.plugins.rulebuilder.RuleBuilderRule>
<com.mirth.connect.plugins.rulebuilder.RuleBuilderRule version="4.5.2">
          <name></name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <field>(function () { /* Condition: any $.id.v is &quot;1&quot; where $.id.k is &quot;MR&quot; */
    var tested = valuesOf(msg, [&apos;id&apos;, &apos;v&apos;], [{up: 1, key: [&apos;k&apos;], quantifier: &apos;any&apos;, name: &apos;is&apos;, values: [&apos;MR&apos;]}]);
    return holds(tested, {quantifier: &apos;any&apos;, name: &apos;is&apos;, values: [&apos;1&apos;]});
    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, &apos;&apos;).replace(/\ufdd1/g, &apos;^&apos;).replace(/\ufdd2/g, &apos;&amp;&apos;);
            return /not/.test(test.name) !== (test.values || [&apos;&apos;]).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at &gt;= 0;
                if (text.charAt(0) === &apos;\ufdd4&apos; &amp;&amp; /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, &apos;&apos;);
                return whole === wanted || (typeof value === &apos;number&apos; &amp;&amp; whole !== &apos;&apos; &amp;&amp; Number(whole) === value)
                    || (at === 0 &amp;&amp; wanted !== &apos;&apos; &amp;&amp; /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === &apos;any&apos; ? values.some(passes) : (values.length &gt; 0 ? values : [&apos;&apos;]).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? &apos;&apos; : textOf(item); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === &apos;number&apos; ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
    function find(node, path) {
        if (typeof path[0] === &apos;number&apos;)
            return find([].concat(node)[path[0]], path.slice(1));
        if (Array.isArray(node)) {
            for (var n = 0, found = []; n === 0 || n &lt; node.length; n++)
                found = found.concat(find(node[n], path));
            return found;
        }
        if (path.length === 0)
            return [node];
        var hasKey = node &amp;&amp; typeof node === &apos;object&apos; &amp;&amp; Object.prototype.hasOwnProperty.call(node, path[0]);
        return hasKey ? find(node[path[0]], path.slice(1)) : [undefined];
    }
    function textOf(node, isPart) {
        if (node === null || node === undefined)
            return &apos;&apos;;
        if (typeof node === &apos;number&apos; &amp;&amp; !isPart)
            return &apos;\ufdd4&apos; + node;
        if (!Array.isArray(node) &amp;&amp; (typeof node !== &apos;object&apos; || Object.getPrototypeOf(node) !== Object.prototype))
            return String(node);
        return Object.keys(node).map(function (key) { return textOf(node[key], true); }).join(&apos; &apos;).trim();
    }
})()</field>
          <condition>EQUALS</condition>
          <values>
            <string>true</string>
          </values>
        </com.mirth.connect.plugins.rulebuilder.RuleBuilderRule>
<com.mirth.connect.plugins.rulebuilder.RuleBuilderRule version="4.5.2">
          <name></name>
          <sequenceNumber>0</sequenceNumber>
          <enabled>true</enabled>
          <field>(function () { /* Condition: any flag is &quot;HH&quot; */
    var tested = valuesOf(msg, [&apos;row&apos;, &apos;flag&apos;]);
    return holds(tested, {quantifier: &apos;any&apos;, name: &apos;is&apos;, values: [&apos;HH&apos;]});
    function holds(values, test) {
        function passes(text) {
            var whole = text.replace(/^\ufdd4/, &apos;&apos;).replace(/\ufdd1/g, &apos;^&apos;).replace(/\ufdd2/g, &apos;&amp;&apos;);
            return /not/.test(test.name) !== (test.values || [&apos;&apos;]).some(function (value) {
                var wanted = String(value), at = whole.indexOf(wanted);
                if (/contain/.test(test.name))
                    return at &gt;= 0;
                if (text.charAt(0) === &apos;\ufdd4&apos; &amp;&amp; /^-?\d+\.\d+$/.test(wanted))
                    return whole === wanted.replace(/\.?0+$/, &apos;&apos;);
                return whole === wanted || (typeof value === &apos;number&apos; &amp;&amp; whole !== &apos;&apos; &amp;&amp; Number(whole) === value)
                    || (at === 0 &amp;&amp; wanted !== &apos;&apos; &amp;&amp; /[\ufdd1\ufdd2]/.test(text.charAt(wanted.length)));
            });
        }
        return test.quantifier === &apos;any&apos; ? values.some(passes) : (values.length &gt; 0 ? values : [&apos;&apos;]).every(passes);
    }
    function valuesOf(node, path, where) {
        if (!where || where.length === 0)
            return find(node, path).map(function (item) { return item === undefined ? &apos;&apos; : textOf(item); });
        var end = path.length - where[0].up, last = typeof path[end - 1] === &apos;number&apos; ? end - 2 : end - 1;
        var start = /^\w+\.\d+$/.test(path[last]) ? last : end, values = [];
        var here = where.filter(function (test) { return test.up === where[0].up; });
        find(node, path.slice(0, start)).forEach(function (outer) {
            (outer === undefined ? [] : find(outer, path.slice(start, end))).forEach(function (item) {
                if (here.every(function (test) { return holds(valuesOf(item, test.key), test); }))
                    values = values.concat(valuesOf(item, path.slice(end), where.slice(here.length)));
            });
        });
        return values;
    }
    function find(node, path) {
        if (node === undefined || path.length === 0)
            return [node];
        var list = named(node, path[0]);
        if (typeof path[1] === &apos;number&apos;)
            return find(list[path[1]], path.slice(2));
        for (var n = 0, found = []; n === 0 || list[n] !== undefined; n++)
            found = found.concat(find(list[n], path.slice(1)));
        return found;
    }
    function named(node, name) {
        var found = [], titles = msg.child(0).children(), n;
        if (!node.parent()) {
            for (n = 1; n &lt; msg.children().length(); n++)
                found.push(msg.child(n)[0]);
            return found;
        }
        for (n = 0; n &lt; titles.length(); n++) {
            if (keyOf(titles[n]) === keyOf(name))
                return node.child(n);
        }
        if (/^column\d+$/.test(name))
            return node.child(name.slice(6) - 1);
        throw &apos;The header row has no column &quot;&apos; + name + &apos;&quot;.&apos;;
    }
    function keyOf(title) {
        return String(title).replace(/[\s&quot;&apos;\ufeff]/g, &apos;&apos;).toLowerCase();
    }
    function textOf(node) {
        if (node.hasSimpleContent())
            return String(node);
        for (var n = 0, parts = [], children = node.children(); n &lt; children.length(); n++) {
            if (/^(element|text)$/.test(children[n].nodeKind()))
                parts.push(textOf(children[n]) || String(children[n].attributes()));
        }
        return parts.join(&apos; &apos;).replace(/\s+/g, &apos; &apos;).trim();
    }
})()</field>
          <condition>EQUALS</condition>
          <values>
            <string>true</string>
          </values>
        </com.mirth.connect.plugins.rulebuilder.RuleBuilderRule>
</elements></filter></sourceConnector></saved>
