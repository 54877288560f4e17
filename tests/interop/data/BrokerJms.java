// SPDX-License-Identifier: GPL-3.0-or-later
// Uses the embedded broker through Apache Qpid JMS. Arguments: port. See tests/interop/broker.py.
import jakarta.jms.*;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.apache.qpid.jms.JmsConnectionFactory;

public class BrokerJms {
    static final long PATIENCE = 60_000;
    static ConnectionFactory factory;

    interface Action {
        void run() throws JMSException;
    }

    public static void main(String[] arguments) throws Exception {
        factory = new JmsConnectionFactory("amqp://127.0.0.1:" + arguments[0]);
        queues();
        durableSubscriptions();
        sharedSubscriptions("shared");
        sharedSubscriptions(null);
        transactions();
        temporaryDestinations();
        System.out.println("done");
    }

    static void queues() throws JMSException {
        try (Connection connection = connect(null)) {
            Session session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
            Queue queue = session.createQueue("jms.queue");
            send(session, queue, "a", "b", "c");
            expect(Collections.list((java.util.Enumeration<?>) session.createBrowser(queue).getEnumeration()).size(), 3);
            expectFailure(JMSException.class, () -> session.createConsumer(session.createQueue("no\tname")));
            expect(receiveAll(session.createConsumer(queue, "text <> 'b'")), List.of("a", "c"));
            session.close(); // Without acknowledging.

            MessageConsumer consumer = connection.createSession().createConsumer(queue);
            Message first = consumer.receive(PATIENCE);
            expect(List.of(first.getBody(String.class), first.getJMSRedelivered()), List.of("a", true));
            expect(receiveAll(consumer), List.of("b", "c"));
        }
    }

    static void durableSubscriptions() throws JMSException {
        try (Connection connection = connect("ward")) {
            Session session = connection.createSession();
            Topic topic = session.createTopic("jms.topic");
            session.createDurableConsumer(topic, "audit", "text LIKE 'a%'", false).close();
            MessageConsumer noLocal = session.createConsumer(topic, null, true);
            send(session, topic, "a1", "b", "a2");
            expect(receiveAll(noLocal), List.of());
        }
        try (Connection connection = connect("ward")) {
            Session session = connection.createSession();
            Topic topic = session.createTopic("jms.topic");
            MessageConsumer consumer = session.createDurableConsumer(topic, "audit", "text LIKE 'a%'", false);
            expect(receiveAll(consumer), List.of("a1", "a2"));
            consumer.close();
            session.unsubscribe("audit");
            expectFailure(InvalidDestinationException.class, () -> session.unsubscribe("audit"));
        }
    }

    static void sharedSubscriptions(String clientId) throws JMSException {
        try (Connection connection = connect(clientId)) {
            Session session = connection.createSession();
            Topic topic = session.createTopic("jms.shared");
            List<List<MessageConsumer>> groups = List.of(
                List.of(session.createSharedDurableConsumer(topic, "d"), session.createSharedDurableConsumer(topic, "d")),
                List.of(session.createSharedConsumer(topic, "v"), session.createSharedConsumer(topic, "v")));
            send(session, topic, "a", "b", "c", "d");
            for (List<MessageConsumer> group : groups) {
                List<String> all = new ArrayList<>();
                for (MessageConsumer consumer : group)
                    all.addAll(receiveAll(consumer));
                Collections.sort(all);
                expect(all, List.of("a", "b", "c", "d"));
                for (MessageConsumer consumer : group)
                    consumer.close();
            }
            session.unsubscribe("d");
            expectFailure(InvalidDestinationException.class, () -> session.unsubscribe("d"));
        }
    }

    static void transactions() throws JMSException {
        try (Connection connection = connect(null)) {
            Session session = connection.createSession(Session.SESSION_TRANSACTED), plain = connection.createSession();
            Queue in = session.createQueue("jms.in"), out = session.createQueue("jms.out");
            MessageConsumer consumer = session.createConsumer(in), observer = plain.createConsumer(out);
            send(plain, in, "1", "2", "3");
            expect(consumer.receive(PATIENCE).getBody(String.class), "1");
            send(session, out, "dropped");
            session.rollback();

            Message again = consumer.receive(PATIENCE);
            expect(List.of(again.getBody(String.class), again.getJMSRedelivered()), List.of("1", true));
            expect(receiveAll(consumer), List.of("2", "3"));
            send(session, out, "x", "y");
            expect(receiveAll(observer), List.of());
            session.commit();
            expect(receiveAll(observer), List.of("x", "y"));
            session.close();
            expect(receiveAll(plain.createConsumer(in)), List.of());
        }
    }

    static void temporaryDestinations() throws JMSException {
        try (Connection connection = connect(null)) {
            Session session = connection.createSession();
            TemporaryQueue queue = session.createTemporaryQueue();
            for (Destination destination : List.of(queue, session.createTemporaryTopic())) {
                MessageConsumer consumer = session.createConsumer(destination);
                session.createProducer(null).send(destination, session.createTextMessage("reply"));
                expect(receiveAll(consumer), List.of("reply"));
                consumer.close();
            }
            queue.delete();
        }
    }

    static Connection connect(String clientId) throws JMSException {
        Connection connection = factory.createConnection();
        if (clientId != null)
            connection.setClientID(clientId);
        connection.start();
        return connection;
    }

    static void send(Session session, Destination destination, String... texts) throws JMSException {
        try (MessageProducer producer = session.createProducer(destination)) {
            for (String text : texts) {
                Message message = session.createTextMessage(text);
                message.setStringProperty("text", text);
                producer.send(message);
            }
        }
    }

    // receiveNoWait() drains the link, so it misses nothing that the broker has.
    static List<String> receiveAll(MessageConsumer consumer) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (Message message; (message = consumer.receiveNoWait()) != null;)
            texts.add(message.getBody(String.class));
        return texts;
    }

    static void expect(Object actual, Object expected) {
        if (!Objects.equals(actual, expected))
            throw new AssertionError("expected " + expected + ", got " + actual);
    }

    static void expectFailure(Class<? extends JMSException> type, Action action) {
        try {
            action.run();
        } catch (JMSException error) {
            if (type.isInstance(error))
                return;
            throw new AssertionError("expected " + type, error);
        }
        throw new AssertionError("expected " + type);
    }
}
