package bench.world;

import bench.world.service.Service;

/** A service on the network. */
record ServiceHost(World world, String id, Service service) implements Inhabitant {
    @Override
    public void receive(Envelope envelope) {
        var trace = world.trace();
        if (trace != null) trace.received(envelope, id);
        answer(envelope);
        if (trace != null) trace.ended();
    }

    private void answer(Envelope envelope) {
        var request = envelope.message();
        var answer = service.answer(request);
        if (answer.isEmpty()) {
            var text = " a request of the unsupported type \"" + request.type() + "\" and will get no reply";
            world.warn(new Warning("unknown request", request.src() + " sent " + id + text));
            return;
        }
        world.network().send(Envelope.seal(answer.get()));
    }
}
