//SOURCES JsonCodec.java Membership.java Peer.java Profile.java UdpTransport.java

/** Gossip between brokers. Internal: any release may change it. */
package broker.membership;
