// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the rows of a place on OIE, from the variables in scope and their Java classes.

function addGetters(rows, path, object, depth) {
    if (object instanceof java.util.Map) {
        rows.push('showKeys(' + path + ')', path + '.isEmpty()');
        var hasObjects = path == 'responseMap' || /ConnectorMessages\(\)$/.test(path);
        (hasObjects ? object.keySet().toArray() : []).forEach(function(key) {
            var argument =
                path == 'responseMap' ? "'" + key + "'" : 'java.lang.Integer(' + key + ')';
            addValue(rows, path + '.get(' + argument + ')', depth);
        });
        return;
    }
    if (!/^com\.mirth\..*userutil/.test(object.getClass().getName()))
        return;

    object.getClass().getMethods().forEach(function(method) {
        var getter = /^(?:get|is)([A-Z])(.*)/.exec(method.getName());
        if (!getter || /Class/.test(getter[0]) || method.getParameterCount() > 0)
            return;
        addValue(rows, path + '.' + getter[0] + '()', depth + 1);
        if (depth == 0)
            addValue(rows, path + '.' + getter[1].toLowerCase() + getter[2], Infinity);
    });
}

function addValue(rows, path, depth) {
    var value = evaluate(path) == 'throws' ? null : eval(path);
    // The order in which a map prints its keys is not compared.
    rows.push(value instanceof java.util.Map ? 'typeof ' + path : path);
    if (value instanceof java.lang.Object && depth < 3)
        addGetters(rows, path, value, depth);
}

function reflectedRows(scope) {
    var rows = [];
    Object.keys(scope).forEach(function(name) {
        if (typeof scope[name] != 'function')
            addValue(rows, name, 0);
    });
    return rows;
}

// Returns "name/number of parameters" for the methods of an object, without those of every object.
function reflectedMethods(object) {
    return object.getClass()
        .getMethods()
        .filter((method) => method.getDeclaringClass().getName() != 'java.lang.Object')
        .map((method) => method.getName() + '/' + method.getParameterCount())
        .join();
}
