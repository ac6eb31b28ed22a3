/** The benchmarks that need Apache Kafka's server. Internal: any release may change it. */
package broker.benchmark.comparison;
