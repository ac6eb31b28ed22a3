/** The broker's benchmark. Internal: any release may change it. */
package broker.benchmark;
