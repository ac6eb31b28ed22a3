/** Reads a user's text, and writes durations, plurals and markup tables. It needs only the JDK. */
package text;
