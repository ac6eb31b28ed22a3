/** Explains a failure. Internal: any release may change it. */
package bench.explain;
