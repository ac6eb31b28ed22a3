/** Packs the running judge's classes into jars, for a workspace's tests and for {@code install}. */
package junit.library;
