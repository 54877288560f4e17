// SPDX-License-Identifier: GPL-3.0-or-later
// SMTPConnectionFactory and AttachmentEntry. Loaded on first use by runtime.js.
(function(kit) {
'use strict';

const {native, api, javaException, text} = kit;
const {Number, Object, String} = kit.builtIns;

const plain = (value) => (value === null || value === undefined ? '' : String(value));
const addresses = (value) => plain(value).replace(/;/g, ',');

function addTextAccessors(type, names) {
    for (const name of names) {
        const suffix = name[0].toUpperCase() + name.slice(1);
        type.prototype['get' + suffix] = function() { return text(this[name]); };
        type.prototype['set' + suffix] = function(value) { this[name] = plain(value); };
    }
}

// Connectors read these properties; see engine/connectors/attachment_entries.h.
class AttachmentEntry {
    // (), (other) and (name, content, mimeType)
    constructor(...values) {
        const [name, content, mimeType] =
            values.length === 1 ? [values[0].name, values[0].content, values[0].mimeType] : values;
        Object.assign(this,
                      {name: plain(name), content: plain(content), mimeType: plain(mimeType)});
    }
    equals(other) {
        return other instanceof AttachmentEntry &&
            ['name', 'content', 'mimeType'].every((key) => plain(this[key]) === plain(other[key]));
    }
}
addTextAccessors(AttachmentEntry, ['name', 'content', 'mimeType']);
Object.freeze(api.checkMethods('AttachmentEntry', AttachmentEntry.prototype));
Object.freeze(AttachmentEntry);

class SMTPConnection {
    constructor(host, port, useAuthentication, secure, username, password, from, socketTimeout) {
        Object.assign(this, {
            host: plain(host),
            port: plain(port),
            useAuthentication: api.flagArgument(useAuthentication),
            secure: plain(secure),
            username: plain(username),
            password: plain(password),
            from: plain(from),
            socketTimeout: Number(socketTimeout || 5000)
        });
    }
    getSocketTimeout() { return this.socketTimeout; }
    setSocketTimeout(milliseconds) { this.socketTimeout = Number(milliseconds); }
    // (to, cc, from, subject, body, charset), (to, cc, from, subject, body) and (to, cc, subject,
    // body)
    send(to, cc, ...rest) {
        const [from, subject, body, charset] = rest.length > 2 ? rest : [this.from, ...rest];
        const refuse =
            (reason) => { throw javaException('java.lang.IllegalArgumentException', reason); };
        if (!/^(|none|SSL|TLS|STARTTLS)$/i.test(this.secure))
            refuse('secure must be none, TLS, STARTTLS or SSL, not "' + this.secure + '"');
        if (this.useAuthentication && this.username === '')
            refuse('Authentication requires a user name');
        native.sendMail(
            [
                this.host, this.port, this.socketTimeout, this.secure, this.useAuthentication,
                this.username, this.password, ...(this.useAuthentication && this.oAuth || [])
            ],
            [
                plain(from), addresses(to), addresses(cc), plain(subject), plain(body),
                plain(charset) || 'UTF-8'
            ]);
    }
}
addTextAccessors(SMTPConnection, ['host', 'port', 'secure', 'username', 'password', 'from']);
SMTPConnection.prototype.isUseAuthentication = function() { return this.useAuthentication; };
SMTPConnection.prototype.setUseAuthentication = function(
    value) { this.useAuthentication = api.flagArgument(value); };
Object.freeze(api.checkMethods('SMTPConnection', SMTPConnection.prototype));

const SMTPConnectionFactory = Object.freeze({
    createSMTPConnection(...settings) {
        if (settings.length > 0)
            return new SMTPConnection(...settings);
        const setting = (name) => native.smtpSetting('smtp' + name);
        if (setting('Host') === '')
            throw javaException('java.lang.Exception',
                                'The workspace settings name no mail server (smtpHost)');
        const usesOAuth = setting('AuthType') === 'OAUTH';
        const connection = new SMTPConnection(
            setting('Host'), setting('Port'), usesOAuth || setting('Auth') === 'true',
            setting('Secure'), setting('Username'), setting('Password'), setting('From'),
            setting('Timeout') || 60000);
        if (usesOAuth) {
            connection.oAuth = ['TokenEndpointUrl', 'ClientId', 'ClientSecret', 'Scope'].map(
                (name) => setting('OAuth' + name));
        }
        return connection;
    },
});
return {
    AttachmentEntry,
    SMTPConnectionFactory,
    SMTPConnection: {
        // With eight arguments, the third is the socket timeout.
        construct: (host, port, ...rest) => new SMTPConnection(
            host, port, ...(rest.length > 5 ? [...rest.slice(1), rest[0]] : rest)),
        isInstance: (value) => value instanceof SMTPConnection,
    },
};
})
