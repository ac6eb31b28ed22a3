//JAVA 25+
// These two come first, so that their versions of jackson-annotations and slf4j-api win over Kafka's older ones:
//DEPS tools.jackson.core:jackson-databind:3.3.1
//DEPS org.slf4j:slf4j-simple:2.0.20
//DEPS org.apache.kafka:kafka_2.13:4.4.0
//SOURCES ../shared/tools/broker/*.java
//SOURCES ../shared/tools/Tools.java
//RUNTIME_OPTIONS -Dorg.slf4j.simpleLogger.defaultLogLevel=off
// The judge brings a second SLF4J provider:
//RUNTIME_OPTIONS -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider -Dslf4j.internal.verbosity=WARN
//MAIN tools.broker.BenchBroker

// The header of bench-broker. It stands apart from the sources, so that the tests need not download Kafka's server.
