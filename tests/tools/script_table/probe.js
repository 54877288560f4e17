// SPDX-License-Identifier: GPL-3.0-or-later
// The start of each script of the table's channels. It runs on Rhino and on QuickJS.

// Describes a value so that null, undefined, empty text and Java's boxes all differ.
function show(value) {
    if (value === null || value === undefined)
        return String(value);
    if (typeof value != 'object')
        return typeof value == 'function' ? 'function' : typeof value + ' ' + value;

    var boxes = ['String', 'Integer', 'Long', 'Double', 'Boolean'];
    for (var i = 0; i < boxes.length; ++i) {
        if (value instanceof java.lang[boxes[i]])
            return boxes[i] + ' ' + value;
    }
    if (value instanceof java.util.Calendar)
        return 'Calendar';
    return 'object ' + value;
}

function showKeys(map) {
    var keys = [];
    for (var each = map.keySet().iterator(); each.hasNext();)
        keys.push(String(each.next()));
    return keys.sort().join();
}

function showResponse(r) {
    return r &&
        [r.getStatus(), r.getMessage(), r.getStatusMessage(), r.getError()].map(show).join();
}

function evaluate(expression) {
    try {
        return show(eval(String(expression)));
    } catch (error) {
        return 'throws';
    }
}

function cellText(place, row, result) { return place + '@@' + row + '@@' + result + '@@@\n'; }

// Writes the cells of a place. A script that runs again, as in a retry, is another place.
function report(prefix, place, runs, rowsOf) {
    var name = [place, place + ' again'].slice(0, runs).find(
        (each) => !java.io.File(prefix + each).exists());
    if (name)
        FileUtil.write(prefix + name, false,
                       rowsOf(name).map((row) => cellText(name, row, evaluate(row))).join(''));
}
