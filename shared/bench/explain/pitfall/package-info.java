/**
 * Finds what a node expected of the kernel and did not get, such as a message that JSON changed. Internal: any release
 * may change it.
 */
package bench.explain.pitfall;
