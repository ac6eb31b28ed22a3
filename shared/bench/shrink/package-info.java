/** Makes a failing run small. Internal: any release may change it. */
package bench.shrink;
