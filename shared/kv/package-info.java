// JBang cannot expand a wildcard over HTTP, so a header names this file, which names the others.
//SOURCES Incarnation.java Kv.java Tso.java

/** Clients for Maelstrom's key-value and timestamp services. Start with {@link kv.Kv}. */
package kv;
