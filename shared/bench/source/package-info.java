/** Compiles and loads a node. Internal: any release may change it. */
package bench.source;
