/** Decides whether a load has reached a steady state, and whether its clients were served. Internal. */
package bench.load;
