///usr/bin/env jbang "$0" "$@" ; exit $?
//JAVA 25+
//DEPS tools.jackson.core:jackson-databind:3.3.0
//SOURCES ../../../shared/node/*.java
//SOURCES ../../gallery/nodes/messages/LogMessages.java
//SOURCES ../../gallery/nodes/parts/OwnLogsNode.java
//MAIN LogNode

import java.util.List;
import java.util.Map;

/** Takes the offset that was committed last for the one that is committed, though it may be an older one. */
final class LogNode extends OwnLogsNode {
    @Override
    List<Entry> from(List<Entry> log, int offset) {
        return super.from(log, offset).stream().limit(10).toList();
    }

    @Override
    void commit(Map<String, Long> offsets) {
        committed.putAll(offsets); // blamed
    }

    void main() {
        serve();
    }
}
