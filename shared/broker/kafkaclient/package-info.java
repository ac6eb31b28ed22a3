/** Kafka's Java client, for checks of brokers. Internal: any release may change it. */
package broker.kafkaclient;
