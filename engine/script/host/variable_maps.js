// SPDX-License-Identifier: GPL-3.0-or-later
// The methods of the variable maps that are built from those of map_object.cpp. Run once per realm
// by runtime.js.
(function(kit) {
'use strict';

const {native, define, boxed, same} = kit;
const {TypeError} = kit.builtIns;
const {remove} = native.mapPrototype;

const holds = (map, key, value) => map.containsKey(key) && same(map.get(key), boxed(value));
const refuseIf = (isRefused, method) => {
    if (isRefused)
        throw new TypeError('this map has no method ' + method);
};
define(native.mapPrototype, {
    remove(key, ...values) {
        if (values.length === 0)
            return remove.call(this, key);
        refuseIf(native.isSharedMap(this), 'remove(key, value)');
        const matches = holds(this, key, values[0]);
        if (matches)
            remove.call(this, key);
        return matches;
    },
    getVariables() {
        refuseIf(!native.isSharedMap(this), 'getVariables');
        const {use} = kit.java();
        return use('java.util.Collections').unmodifiableMap(use('java.util.HashMap')(this));
    },
});
})
