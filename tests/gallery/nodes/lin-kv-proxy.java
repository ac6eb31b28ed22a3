///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/StoredRegistersNode.java
//MAIN RegisterNode

/** Right: every operation is one operation on lin-kv. */
final class RegisterNode extends StoredRegistersNode {}
