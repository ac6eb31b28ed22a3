//JAVA 25+
// This comes first, or JBang would take the formatter's older jackson-annotations:
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS org.junit.jupiter:junit-jupiter:6.1.3
//DEPS org.junit.platform:junit-platform-launcher:6.1.3
//DEPS org.slf4j:slf4j-nop:2.0.20
//DEPS org.apache.kafka:kafka-clients:4.4.0
//DEPS org.apache.ratis:ratis-server:3.3.0
//DEPS org.apache.ratis:ratis-grpc:3.3.0
//DEPS org.apache.ratis:ratis-metrics-default:3.3.0
//DEPS io.scalecube:scalecube-cluster:2.7.10
//DEPS io.projectreactor:reactor-core:3.9.1
//DEPS io.javalin:javalin:7.3.0
//DEPS io.micrometer:micrometer-registry-prometheus:1.18.1
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS org.apache.commons:commons-compress:1.28.0
//DEPS org.asciidoctor:asciidoctorj:3.1.0
//DEPS org.jsoup:jsoup:1.24.1
//DEPS org.webjars.npm:lunr:2.3.9
//DEPS org.commonmark:commonmark:0.33.0
//DEPS org.commonmark:commonmark-ext-gfm-tables:0.33.0
//DEPS com.puppycrawl.tools:checkstyle:14.6.0
//DEPS com.palantir.javaformat:palantir-java-format:2.103.0
//SOURCES Core.java
//SOURCES ../../shared/cli/*.${part.Programs:java}
//SOURCES ../../shared/junit/testnode/*.${part.Programs:java}
//SOURCES ../../shared/broker/*.${part.Programs:java}
//SOURCES ../../shared/broker/api/*.${part.Programs:java}
//SOURCES ../../shared/broker/core/*.${part.Programs:java}
//SOURCES ../../shared/broker/http/*.${part.Programs:java}
//SOURCES ../../shared/broker/kafka/*.${part.Programs:java}
//SOURCES ../../shared/broker/membership/*.${part.Programs:java}
//SOURCES ../../shared/broker/metadata/*.${part.Programs:java}
//SOURCES ../../shared/broker/raft/*.${part.Programs:java}
//SOURCES ../../shared/broker/storage/*.${part.Programs:java}
//SOURCES ../../shared/broker/testhook/*.${part.Programs:java}
//SOURCES ../../shared/broker/kafkaclient/*.${part.Programs:java}
//SOURCES ../../shared/cli/catalog/*.${part.Programs:java}
//SOURCES ../../shared/junit/install/*.${part.Programs:java}
//SOURCES ../../shared/tools/**.${part.Programs:java}
//SOURCES ../../docs/site/*.${part.Programs:java}
//SOURCES ../../docs/scenarios/*.${part.Programs:java}
//SOURCES ../../docs/puzzles/*.${part.Programs:java}
// This replaces a class of a library. JBang puts libraries before parts, so the tests compile it again:
//SOURCES ../../shared/broker/patch/**.java

// Everything above Core that the tests call: the verbs, the broker and the site builder.
// .jbang/parts.sh explains this file.
