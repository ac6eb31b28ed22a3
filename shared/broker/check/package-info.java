/** Checks real brokers under faults. Internal: any release may change it. */
package broker.check;
