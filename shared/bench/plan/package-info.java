/**
 * Decides which runs a check makes. {@link bench.plan.RunKinds} has each stage's table of runs, and {@link
 * bench.plan.Planner} selects from it. Internal: any release may change it.
 */
package bench.plan;
