//SOURCES BatchValidator.java BoundedReader.java Codecs.java ConfigsHandler.java Connection.java ConsumerGroup.java
//SOURCES Dispatcher.java ErrorCodes.java FetchHandler.java GroupCoordinator.java GroupMember.java GroupsHandler.java
//SOURCES KafkaServer.java Limits.java MetadataHandler.java OffsetsHandler.java Operations.java Pipeline.java
//SOURCES ProduceHandler.java Reservation.java StorageHandler.java TopicSetting.java TopicsHandler.java Versions.java

/** Kafka's protocol. Internal: any release may change it. */
package broker.kafka;
