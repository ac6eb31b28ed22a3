/** Puts a cluster under load, and measures it. Internal, except for the types that docs/testing.adoc lists. */
package sim.load;
