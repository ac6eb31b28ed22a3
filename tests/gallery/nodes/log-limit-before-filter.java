///usr/bin/env jbang "$0" "$@" ; exit $?
//SOURCES ../../../shared/node/*.java
//SOURCES parts/BaseLogNode.java
//MAIN LogNode

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** All keys share one log. A poll looks at ten lines of it, of whatever key, for the next messages of its own. */
final class LogNode extends BaseLogNode {
    record Line(String key, Entry entry) {}

    private final List<Line> lines = new ArrayList<>();

    LogNode() {
        on(Send.class, m -> {
            lines.add(new Line(m.key(), new Entry(lines.size(), m.msg()))); // blamed
            return new SendOk(lines.size() - 1);
        });
        on(Poll.class, m -> {
            var msgs = new TreeMap<String, List<Entry>>();
            m.offsets().forEach((key, offset) -> msgs.put(key, from(key, offset)));
            return new PollOk(msgs); // blamed
        });
        ignoreCommits();
    }

    @Override
    List<Entry> from(String key, int offset) {
        return lines.stream()
                .skip(offset)
                .limit(10)
                .filter(line -> line.key().equals(key))
                .map(Line::entry)
                .toList();
    }
}
