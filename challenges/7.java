///usr/bin/env true; exec "$(dirname "$0")/../jbang" run "$0" "$@"
//JAVA 25+
//DEPS org.apache.ratis:ratis-server:3.3.0
//DEPS org.apache.ratis:ratis-grpc:3.3.0
//DEPS org.apache.ratis:ratis-metrics-default:3.3.0
//DEPS io.scalecube:scalecube-cluster:2.7.10
//DEPS io.projectreactor:reactor-core:3.9.1
//DEPS io.javalin:javalin:7.3.0
//DEPS io.micrometer:micrometer-registry-prometheus:1.18.1
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS info.picocli:picocli:4.7.7
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS org.apache.kafka:kafka-clients:4.4.0
//SOURCES ../shared/broker/package-info.java
//SOURCES ../shared/broker/patch/org/apache/ratis/util/AtomicFileOutputStream.java
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//RUNTIME_OPTIONS -XX:+ExitOnOutOfMemoryError -XX:MaxDirectMemorySize=1g
//MAIN BrokerMain

import broker.Broker;

/**
 * Stage 7: the log of stage 5 as a real broker, with sockets, disks and crashes.
 *
 * <p>Apache Ratis replicates each partition with Raft, ScaleCube finds the live brokers with SWIM, Javalin serves HTTP,
 * Kafka's client library encodes its protocol, and Micrometer exports metrics. The code is in {@code shared/broker}:
 * start reading at {@link Broker}.
 */
final class BrokerMain {
    void main(String[] args) {
        Broker.main(args);
    }
}
