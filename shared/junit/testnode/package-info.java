/** The {@code test-node} verb. Internal: any release may change it. */
package junit.testnode;
