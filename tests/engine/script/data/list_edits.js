// SPDX-License-Identifier: GPL-3.0-or-later
// Edits a long list at random, and throws if a search differs from a model made of arrays.
function tryEdits(seed) {
    var below = (limit) => (seed = seed * 48271 % 2147483647) % limit;
    var ids = (list) => Array.from(list, (node) => String(node.attribute('id'))).join();
    var root = new XML('<r/>'), model = [], lastId = 0, held = [];
    var named = (name) => model.filter((item) => item.name === name);
    function expect(actual, expected) {
        if (actual !== expected)
            throw new Error('After item ' + lastId + ': ' + actual + ' instead of ' + expected);
    }
    function add(name, at) {
        model.splice(at, 0, {name: name, id: ++lastId, inner: [-lastId]});
        return new XML(`<${name} id="${lastId}"><A id="${- lastId}"/></${name}>`);
    }

    // Each gets a name, an index among the items of that name, and one among all items.
    var edits = [
        (name, i, at) => {
            delete root[name][i];
            model.splice(at, 1);
        },
        (name, i, at) => {
            delete root.children()[at];
            model.splice(at, 1);
        },
        (name, i, at) => root.insertChildAfter(root[name][i], add('B', at + 1)),
        (name, i, at) => root.insertChildBefore(root.child(at)[0], add('A', at)),
        (name) => root.prependChild(add(name, 0)),
        (name) => root[name][root[name].length()] = add(name, model.length),
        (name, i, at) => {
            model.splice(at, 1);
            root[name][i] = add('A', at);
        },
        (name, i, at) => root[name][i].setLocalName(model[at].name = 'AB'[below(2)]),
        (name, i, at) => {
            delete root[name][i].A;
            model[at].inner = [];
        },
        (name, i, at) => {
            root[name][i].appendChild(new XML('<A id="0"/>'));
            model[at].inner.push(0);
        },
        (name) => held[below(2)] = {list: root[name], ids: ids(root[name])},
        () => held = [],
        // This gathers the items at the first one, and detaches what the script still holds.
        (name, i) => {
            for (var round = 0; round < 4; round++) {
                var same = named(name), first = model.indexOf(same[0]);
                model = model.filter((item) => item.name !== name);
                model.splice(first, 0, ...same);
                var old = [
                    () => null, () => root[name][i], () => root[name],
                    () => root[name][i].attribute('id')
                ][round]();
                root[name] += add(name, first + same.length);
                if (old !== null)
                    expect((round === 3 ? old[0].parent() : old[0]).parent(), null);
            }
        },
    ];
    var idsOf = (items) => items.map((item) => item.id).join();
    var checks = [
        () => expect(ids(root.A), idsOf(named('A'))),
        () => expect(ids(root.B), idsOf(named('B'))),
        () => expect(ids(root.children()), idsOf(model)),
        () => expect(ids(root.elements()), idsOf(model)),
        () =>
            expect(ids(root.descendants('A')),
                   model.flatMap((item) => (item.name === 'A' ? [item.id] : []).concat(item.inner))
                       .join()),
        () => held.forEach((old) => expect(ids(old.list), old.ids)),
    ];

    for (var count = seed % 4 === 0 ? 700 : 140; count > 0; count--)
        root.appendChild(add('AAB'[below(3)], model.length));
    for (var step = 0, at = 0; step < 200; step++) {
        at = (below(4) === 0 ? below(model.length) : at + below(3)) % model.length;
        expect(ids(root.child(at)), String(model[at].id));
        var name = model[at].name, index = named(name).indexOf(model[at]);
        expect(root[name][index].childIndex(), at);
        edits[below(edits.length)](name, index, at);
        checks.filter(() => below(3) === 0).forEach((check) => check());
    }
    return 'equal';
}
