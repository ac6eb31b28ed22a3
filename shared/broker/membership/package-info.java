//SOURCES JsonCodec.java Membership.java Peer.java Profile.java Seeds.java UdpTransport.java

/** Gossip between brokers. Internal: any release may change it. */
package broker.membership;
