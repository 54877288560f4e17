// SPDX-License-Identifier: GPL-3.0-or-later
import java.nio.file.*;
import javax.jms.*;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;

/**
 * Runs ActiveMQ Classic at the AMQP URL in the first argument. With ActiveMQ's own client, it takes
 * from the topics and queues that the third argument names, and appends the address and text of
 * each message to the file in the second.
 */
public class ClassicBroker {
    public static void main(String[] arguments) throws Exception {
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.start();

        Connection connection = new ActiveMQConnectionFactory("vm://localhost").createConnection();
        Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
        Path file = Files.createFile(Path.of(arguments[1]));
        for (String name : arguments[2].split(",")) {
            for (Destination each : new Destination[] {session.createTopic(name), session.createQueue(name)})
                session.createConsumer(each).setMessageListener(message -> record(file, each, message));
        }
        connection.start();

        broker.startTransportConnector(broker.addConnector(arguments[0] + "?transport.transformer=jms"));
        broker.waitUntilStopped();
    }

    private static void record(Path file, Destination source, Message message) {
        try {
            Files.writeString(file, source + " " + ((TextMessage) message).getText() + "\n", StandardOpenOption.APPEND);
        } catch (Exception error) {
            error.printStackTrace();
        }
    }
}
