/** Explains stuck clusters, and requests that failed or got no reply. Internal: any release may change it. */
package bench.explain.waits;
