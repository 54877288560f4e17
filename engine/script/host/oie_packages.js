// SPDX-License-Identifier: GPL-3.0-or-later
// Makes OIE's user API available by qualified name, and defines the parts of OIE's controllers and
// of Log4j that only read or log. Loaded by java/classes.js.
(function(kit) {
'use strict';

const {native, java, api, text, listOf} = kit;
const {Array, Map, Object, Proxy, Set, String, Symbol} = kit.builtIns;

for (const [name, qualifiedName] of api.qualifiedNames())
    java.alias(qualifiedName, api.classNamed(name));
java.alias('com.mirth.connect.userutil.Attachment', api.classNamed('Attachment'));

// The methods of the classes that are built in only in part, by class.
const methodNames = new Map();
const noteMethods = (className, names) =>
    methodNames.set(className, new Set([...methodNames.get(className) ?? [], ...names]));
noteMethods('com.mirth.connect.server.userutil.ContextFactory',
            ['getResourceIds', 'getClassLoader', 'getClass']);

// Creates an object with `methods`. Calling any other method throws an error that names it.
const partial = (className, methods, target = {}) => {
    noteMethods(className, Object.keys(methods));
    const list = Object.entries(methods).map(([name, {length}]) => `${name}:${length}`).join(' ');
    api.addProperties(Object.assign(target, api.checkedMethods(className, list, methods)));
    const isMethodName = (key) => typeof key === 'string' && /^[a-z]+[A-Z]/.test(key)
        && !['toJSON', 'entrySet'].includes(key);
    return new Proxy(Object.freeze(target), {
        __proto__: null,
        get: (object, key) => (kit.hasMember(object, key) || !isMethodName(key)
                                   ? object[key]
                                   : (...args) => api.unsupported(className + '.' + key, args)),
    });
};
const defineClass = (name, statics, construct, constants = {}) => {
    const type = function(...args) {
        return construct && args.length === 0 ? construct() : api.unsupported('new ' + name, args);
    };
    noteMethods(name, construct ? ['new'] : []);
    type[Symbol.toPrimitive] = () => `[JavaClass ${name}]`;
    java.alias(name, partial(name, statics, Object.assign(type, constants)));
};
const setOf = (items, key) =>
    java.use('java.util.HashSet')(listOf(items.map((item) => text(item[key]))));

const {channels, deployedChannels, findBy} = kit.channelUtil();
const channelModel = (channel) => channel && partial('com.mirth.connect.model.Channel', {
                                      getId: () => text(channel.id),
                                      getName: () => text(channel.name),
                                      getDescription: () => text(channel.description),
                                      getRevision: () => native.javaInteger(channel.revision),
                                  });
const channelModels = (list, ids) =>
    listOf(list.filter(({id}) => ids === null || ids.contains(text(id))).map(channelModel));
const dashboardStatus = (channel, status = channel) =>
    channel && partial('com.mirth.connect.model.DashboardStatus', {
        getChannelId: () => text(channel.id),
        getName: () => text(status.name),
        getState: () => status.state,
        getQueued: () => native.javaLong(status.queued),
        getMetaDataId: () => (status === channel ? null : native.javaInteger(status.metaDataId)),
        getChildStatuses: () =>
            listOf((status.connectors ?? []).map((each) => dashboardStatus(channel, each))),
    });

const serverStatuses = {
    STATUS_OK: 0,
    STATUS_UNAVAILABLE: 1,
    STATUS_ENGINE_STARTING: 2,
    STATUS_INITIAL_DEPLOY: 3
};
const controllerPackage = 'com.mirth.connect.server.controllers.';
const controllers = {
    ChannelController: {
        getChannelById: (id) => channelModel(findBy(channels(), 'id', id)),
        getChannelByName: (name) => channelModel(findBy(channels(), 'name', name)),
        getDeployedChannelById: (id) => channelModel(findBy(deployedChannels(), 'id', id)),
        getDeployedChannelByName: (name) => channelModel(findBy(deployedChannels(), 'name', name)),
        getChannelIds: () => setOf(channels(), 'id'),
        getChannelNames: () => setOf(channels(), 'name'),
        getChannels: (ids) => channelModels(channels(), ids),
        getDeployedChannels: (ids) => channelModels(deployedChannels(), ids),
    },
    EngineController: {
        getDeployedIds: () => setOf(deployedChannels(), 'id'),
        isDeployed: (id) => findBy(deployedChannels(), 'id', id) !== null,
        getChannelStatus: (id) => dashboardStatus(findBy(deployedChannels(), 'id', id)),
        getChannelStatusList: () => listOf(deployedChannels().map((each) => dashboardStatus(each))),
    },
    ConfigurationController: {
        getServerId: () => text(native.runIds()[0]),
        getStatus: () => (native.isInitialDeploy() ? serverStatuses.STATUS_INITIAL_DEPLOY
                                                   : serverStatuses.STATUS_OK),
        getConfigurationMap: () => configurationMap,
    },
};
const creators = {};
for (const [name, methods] of Object.entries(controllers)) {
    const controller = partial(controllerPackage + name, methods);
    creators['create' + name] = () => controller;
    defineClass(controllerPackage + name, {getInstance: () => controller}, undefined,
                name === 'ConfigurationController' ? serverStatuses : {});
}
const factory = partial(controllerPackage + 'ControllerFactory', creators);
defineClass(controllerPackage + 'ControllerFactory', {getFactory: () => factory});
defineClass(controllerPackage + 'DefaultControllerFactory', {getFactory: () => factory},
            () => factory);

// The levels of Log4j, the most verbose first.
const levelNames = ['ALL', 'TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL', 'OFF'];
const levels =
    Object.fromEntries(levelNames.map((name) => [name, Object.freeze({toString: () => name})]));
for (const name of ['org.apache.log4j.Level', 'org.apache.logging.log4j.Level'])
    defineClass(name, {}, undefined, levels);

// Every logger writes to the log of scripts. Its level can only hold messages back, since the
// workspace's level applies as well.
const getLogger = (owner) => {
    let level = null;
    const logger = {
        ...kit.logger,
        getName: () =>
            text(typeof owner.getName === 'function' ? owner.getName()
                                                     : java.nameOf(owner) || String(owner)),
        getLevel: () => level,
        setLevel(value) {
            if (value !== null && !Object.values(levels).includes(value))
                api.unsupported('org.apache.log4j.Logger.setLevel', [value]);
            level = value;
        },
    };
    for (const [rank, name] of Array.from(levelNames.entries()).slice(1, -1)) {
        const method = name.toLowerCase(), query = `is${api.titleCase(name)}Enabled`;
        const passes = () => rank >= levelNames.indexOf(String(level));
        logger[method] = (...args) => (passes() ? kit.logger[method](...args) : undefined);
        if (kit.hasMember(logger, query))
            logger[query] = () => passes() && kit.logger[query]();
    }
    return Object.freeze(logger);
};
for (const name of ['org.apache.log4j.Logger', 'org.apache.log4j.LogManager',
                    'org.apache.logging.log4j.LogManager'])
    defineClass(name, {getLogger});

// For inventory() in java/classes.js. The methods of an object are noted when one is made.
return {
    methodNames() {
        channelModel({});
        dashboardStatus({});
        noteMethods('org.apache.log4j.Logger', Object.keys(getLogger('')));
        return Object.fromEntries(
            Array.from(methodNames, ([name, set]) => [name, Array.from(set)]));
    },
};
})
