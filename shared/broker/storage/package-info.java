//SOURCES AcknowledgementMark.java AppendEntry.java Checkpoint.java CrashRecovery.java DamageException.java
//SOURCES DataDirectory.java Disk.java DiskReserve.java Encoding.java EntryClock.java KafkaProducerTable.java
//SOURCES PartitionLog.java ProducerTable.java Producers.java RaftLogDirectory.java RaftLogFile.java
//SOURCES RaftMetadataFiles.java RecentProducers.java SegmentFile.java StoredLog.java TextBatch.java

/** The broker's files. Internal: any release may change it. */
package broker.storage;
