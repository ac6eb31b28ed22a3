//SOURCES RaftRouting.java TestHook.java

/** Lets tests slow down or break a broker. Internal: any release may change it. */
package broker.testhook;
