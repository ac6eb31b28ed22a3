package twophase;

/** Wrong on purpose: a participant that is in doubt aborts, although the coordinator may have committed. */
// tag::impatient[]
class ImpatientNode extends DurableNode {
    @Override
    void inquire(Entry prepared) {
        store(new Entry(prepared.txn(), prepared.coordinator(), State.ABORTED));
    }
}
// end::impatient[]
