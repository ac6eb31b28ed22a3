/**
 * Runs a node on a real network. A program calls {@link network.NetworkNode#serve}. Everything else here is internal:
 * any release may change it.
 *
 * <ul>
 *   <li>{@code NetworkDriver} is the node's {@link node.Driver}. It routes each message by its destination.
 *   <li>{@code PeerLink} sends messages to one peer over TCP, and {@code PeerListener} receives those of all peers.
 *   <li>{@code Inbox} brings messages to the node, and limits how many can wait.
 *   <li>{@code Identities} refuses a process that has lost its disk, or that belongs to another cluster.
 *   <li>{@code Watchdog} names a handler that does not return.
 *   <li>{@code ClientServer} turns HTTP requests into messages, and replies into HTTP responses.
 *   <li>{@code StoreNode} or {@code EtcdStore} stands in for Maelstrom's services.
 * </ul>
 */
package network;
