/** The {@code install} verb. Internal: any release may change it. */
package junit.install;
