/** The server of {@code play}. Internal: any release may change it. */
package workshop.play;
