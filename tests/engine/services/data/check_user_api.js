// SPDX-License-Identifier: GPL-3.0-or-later
// Runs as a postprocessor, with the text of oie_user_api.txt in `list`. Logs the classes, methods
// and overloads that are missing, then the methods that are not supported, then their number.
var source = message.getConnectorMessages().get(0);
var connect = () =>
    DatabaseConnectionFactory.createDatabaseConnection('org.sqlite.JDBC', 'jdbc:sqlite::memory:');
var rows = connect().executeCachedQuery('select 1');
var connection = connect(); // None can be opened after an unsupported call.
var instances = {
    ACKGenerator: () => new ACKGenerator(),
    AlertSender: () => new AlertSender(source),
    Attachment: () => new Attachment(),
    AttachmentEntry: () => new AttachmentEntry(),
    AuthenticationResult: () => AuthenticationResult.Success(),
    ChannelMap: () => channelMap,
    ContentType: () => ContentType.RAW,
    ContextFactory: () => contextFactory,
    DatabaseConnection: () => connection,
    DatabaseConnectionFactory: () => DatabaseConnectionFactory,
    DeployedState: () => DeployedState.STARTED,
    DestinationSet: () => new DestinationSet(source),
    EncryptedData: () => new EncryptedData('', null),
    Future: () => ChannelUtil.startChannel(channelId),
    ImmutableConnectorMessage: () => source,
    ImmutableMessage: () => message,
    ImmutableMessageContent: () => source.getRaw(),
    ImmutableResponse: () => new ImmutableResponse(new Response('')),
    ListBuilder: () => Lists.list(),
    MapBuilder: () => Maps.map(),
    MessageHeaders: () => new MessageHeaders({}),
    MessageParameters: () => new MessageParameters({}),
    MirthCachedRowSet: () => rows,
    RawMessage: () => new RawMessage(''),
    Response: () => new Response(''),
    ResponseMap: () => responseMap,
    SMTPConnection: () => new SMTPConnection('', '', false, '', '', '', ''),
    SourceMap: () => sourceMap,
    VMRouter: () => new VMRouter(),
};
// Fails as soon as a method uses it, so that calls have no effects.
var unusable = new Proxy({}, {
    get(target, key) {
        if (typeof key === 'string' || key === Symbol.toPrimitive)
            throw new Error('used');
    }
});
var errorOf = (holder, method, count) => {
    try {
        holder[method](...Array(Number(count)).fill(unusable));
        return '';
    } catch (error) {
        return String(error);
    }
};

var missing = [], unsupported = new Set(), total = 0, name, type;
for (var word of list.replace(/^#.*/gm, '').trim().split(/\s+/)) {
    if (!word.includes(':')) {
        name = word.replace(/.*\./, '');
        type = eval('Packages.' + word);
        if (String(type) !== '[JavaClass ' + word + ']')
            missing.push(word);
        if (name !== 'DatabaseConnectionFactory' && eval(name) !== type)
            missing.push(name);
        continue;
    }
    // Neither OIE nor Millrace gives a script an object of this class.
    if (name === 'ImmutableAttachment')
        continue;
    var [, isStatic, method, counts] = /(\*?)(\w+):(.*)/.exec(word);
    var holder = isStatic ? type : instances[name]();
    ++total;
    if (typeof holder[method] !== 'function') {
        missing.push(name + '.' + method);
        continue;
    }
    for (var count of counts.split(',')) {
        var error = errorOf(holder, method, count);
        if (error.includes("Can't find method"))
            missing.push(name + '.' + method + ':' + count);
        if (error.includes(name + '.' + method + '(') && error.includes('is not supported'))
            unsupported.add(name + '.' + method);
    }
    if (isStatic && !errorOf(holder, method, 9).includes(name + '.' + method + '(object,'))
        missing.push(name + '.' + method + ' accepts 9 arguments');
}
var isOfRows = (each) => each.startsWith('MirthCachedRowSet');
logger.info('missing: ' + missing.join(' '));
logger.info('unsupported: ' + [...unsupported].filter((each) => !isOfRows(each)).join(' ') + ' and '
            + [...unsupported].filter(isOfRows).length + ' of MirthCachedRowSet');
logger.info(total + ' methods');
