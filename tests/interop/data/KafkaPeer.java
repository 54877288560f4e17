// SPDX-License-Identifier: GPL-3.0-or-later
import java.io.*;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/** Kafka's own client, for tests/support/kafka_cluster.py: SERVERS COMMAND NAME [ARGUMENT...]. */
public class KafkaPeer {
    static final HexFormat HEX = HexFormat.of();
    static final Properties settings = new Properties();

    public static void main(String[] args) throws Exception {
        settings.put("bootstrap.servers", args[0]);
        String name = args[2];
        List<String> rest = List.of(args).subList(3, args.length);
        try (Admin admin = Admin.create(settings)) {
            switch (args[1]) {
                case "create" -> create(admin, name, Integer.parseInt(args[3]), Short.parseShort(args[4]));
                case "write" -> write(name, rest);
                case "read" -> read(name);
                case "delete" -> admin.deleteRecords(Map.of(new TopicPartition(name, 0),
                    RecordsToDelete.beforeOffset(Long.parseLong(args[3])))).all().get();
                case "in-sync" -> admin.describeTopics(List.of(name)).allTopicNames().get().get(name)
                    .partitions().forEach(each -> System.out.println(each.isr().size()));
                case "offsets" -> admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get()
                    .values().forEach(each -> System.out.println(each.offset()));
                case "group" -> describe(admin.describeConsumerGroups(List.of(name)).all().get().get(name));
                default -> throw new IllegalArgumentException(args[1]);
            }
        }
    }

    static void create(Admin admin, String topic, int partitions, short replicas) throws Exception {
        while (admin.describeCluster().nodes().get().size() < replicas)
            Thread.sleep(200);
        admin.createTopics(List.of(new NewTopic(topic, partitions, replicas)
            .configs(Map.of("min.insync.replicas", "" + Math.min(replicas, 2))))).all().get();
    }

    /** Prints the coordinator, and then the number of partitions of each member. */
    static void describe(ConsumerGroupDescription group) {
        System.out.println(group.coordinator().id());
        group.members().forEach(each -> System.out.println(each.assignment().topicPartitions().size()));
    }

    /** The options are a compression type, and then "commit" or "abort" for a transaction. */
    static void write(String topic, List<String> options) throws Exception {
        settings.put("compression.type", options.isEmpty() ? "none" : options.get(0));
        // A request that overtakes a refused one while a new topic gets its leader is never accepted.
        settings.put("max.in.flight.requests.per.connection", "1");
        boolean isTransaction = options.size() > 1;
        if (isTransaction)
            settings.put("transactional.id", "peer");
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            if (isTransaction) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            var sends = new ArrayList<java.util.concurrent.Future<RecordMetadata>>();
            for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
                String[] parts = line.split(" ", -1);
                Integer partition = parts[0].equals("-1") ? null : Integer.valueOf(parts[0]);
                var record = new ProducerRecord<>(topic, partition, HEX.parseHex(parts[1]), HEX.parseHex(parts[2]));
                record.headers().add("from", "java".getBytes());
                sends.add(producer.send(record));
            }
            for (var send : sends)
                send.get();
            if (isTransaction && options.get(1).equals("commit"))
                producer.commitTransaction();
            else if (isTransaction)
                producer.abortTransaction();
        }
    }

    static void read(String topic) {
        try (var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var partitions = consumer.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            var ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    var headers = new StringJoiner(",");
                    record.headers().forEach(each -> headers.add(each.key() + "=" + new String(each.value())));
                    System.out.println(record.partition() + " " + HEX.formatHex(record.key()) + " "
                        + HEX.formatHex(record.value()) + " " + headers);
                }
            }
        }
    }
}
