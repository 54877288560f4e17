// SPDX-License-Identifier: GPL-3.0-or-later
// The methods of the variable maps that are built from those of map_object.cpp. Run once per realm
// by runtime.js.
(function(kit) {
'use strict';

const {native, define, boxed, call, same} = kit;
const {Object, TypeError} = kit.builtIns;
const {remove} = native.mapPrototype;

const holds = (map, key, value) => map.containsKey(key) && same(map.get(key), boxed(value));
// These methods of HashMap use only the methods that all maps have.
const ofHashMap = (name) => function(
    ...args) { return kit.java().type('java.util.HashMap').prototype[name].apply(this, args); };
// The default methods of java.util.Map, which OIE's global maps do not implement.
const defaultMethods = {
    compute: ofHashMap('compute'),
    computeIfAbsent: ofHashMap('computeIfAbsent'),
    computeIfPresent: ofHashMap('computeIfPresent'),
    merge: ofHashMap('merge'),
    forEach(action) {
        for (const entry of this.entrySet())
            call(action, 'accept')(entry.getKey(), entry.getValue());
    },
    replace(key, ...values) {
        if (values.length < 2)
            return ofHashMap('replace').call(this, key, ...values);
        const matches = holds(this, key, values[0]);
        if (matches)
            this.put(key, values[1]);
        return matches;
    },
    replaceAll(make) {
        for (const entry of this.entrySet())
            entry.setValue(call(make, 'apply')(entry.getKey(), entry.getValue()));
    },
};
const refuseIf = (isRefused, method) => {
    if (isRefused)
        throw new TypeError('this map has no method ' + method);
};
for (const [name, method] of Object.entries(defaultMethods)) {
    define(native.mapPrototype, {
        [name](...args) {
            refuseIf(native.isSharedMap(this), name);
            return method.apply(this, args);
        }
    });
}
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
