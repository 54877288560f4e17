// SPDX-License-Identifier: GPL-3.0-or-later
// Uses the embedded broker through rhea. Arguments: port. See tests/interop/broker.py.
const assert = require('node:assert/strict');
const { on, once } = require('node:events');
const rhea = require('rhea');

async function connect(id, options = {}) {
    const container = rhea.create_container({ id });
    const connection = container.connect({ host: '127.0.0.1', port: +process.argv[2], reconnect: false, ...options });
    await once(connection, 'connection_open');
    return connection;
}

async function send(connection, target, ...messages) {
    const sender = connection.open_sender(target);
    await once(sender, 'sendable');
    for (const message of messages) {
        sender.send({ durable: true, ...message });
        await once(sender, 'accepted');
    }
}

async function receiver(connection, options) {
    const link = connection.open_receiver({ autoaccept: false, ...options });
    const events = on(link, 'message');
    await once(link, 'receiver_open');
    return { link, next: async () => (await events.next()).value[0] };
}

async function main() {
    let connection = await connect('rhea', { username: 'ann', password: 'anything' });
    assert.equal(connection.properties.product, 'Millrace');

    const large = Buffer.alloc(500000, 'x');
    await send(connection, 'rhea.queue', { body: 'skipped', application_properties: { n: 1 } },
               { body: large, application_properties: { n: 2 } },
               { body: 'urgent', priority: 9, application_properties: { n: 3 } });
    const selective = await receiver(connection, {
        source: { address: 'rhea.queue', filter: rhea.filter.selector('n > 1') }, rcv_settle_mode: 1 });
    for (const expected of ['urgent', large]) {
        const { message, delivery } = await selective.next();
        assert.deepEqual(message.body, expected);
        delivery.update(false, rhea.message.accepted().described());
        await once(selective.link, 'settled');
    }

    const plain = await receiver(connection, { source: 'rhea.queue' });
    (await plain.next()).delivery.modified({ delivery_failed: true });
    const again = await plain.next();
    assert.deepEqual([again.message.body, again.message.delivery_count], ['skipped', 1]);
    again.delivery.reject({ condition: 'example:bad', description: 'unreadable' });
    const dead = await (await receiver(connection, { source: 'mq.sys.dmq' })).next();
    assert.equal(dead.message.application_properties.JMS_SUN_DMQ_UNDELIVERED_REASON, 'UNDELIVERABLE');

    const idle = await receiver(connection, { source: 'rhea.empty', credit_window: 0 });
    idle.link.add_credit(10);
    idle.link.drain_credit();
    await once(idle.link, 'receiver_drained');

    const replies = await receiver(connection, { source: { dynamic: true } });
    await send(connection, { target: {} }, { to: replies.link.source.address, body: 'reply' });
    assert.equal((await replies.next()).message.body, 'reply');

    const durable = { name: 'audit',
                      source: { address: 'rhea.topic', durable: 2, expiry_policy: 'never', capabilities: ['topic'] } };
    await receiver(connection, durable);
    connection.close();
    await once(connection, 'connection_close');
    connection = await connect('rhea');
    await send(connection, 'topic://rhea.topic', { body: 'while away' });
    assert.equal((await (await receiver(connection, durable)).next()).message.body, 'while away');
    connection.close();
    await once(connection, 'connection_close');
    console.log('done');
}

main();
