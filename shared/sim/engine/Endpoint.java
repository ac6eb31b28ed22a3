package sim.engine;

/** Anything that receives messages: a node, a client or a service. */
public interface Endpoint {
    /** Called by a task of the engine's loop. */
    void receive(Envelope envelope);
}
