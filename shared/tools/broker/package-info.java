/** The broker's benchmarks. Internal: any release may change it. */
package tools.broker;
