package bench.run;

import bench.support.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The options of {@code check} that turn a stage's official run into another one. With a seed, they replay it. */
public record RunOptions(List<Option> options) {
    public static final RunOptions NONE = new RunOptions(List.of());

    private static final String AVAILABILITY = "--availability";

    /** @param words as a command line has them: a flag, a name and a value, or both joined by {@code =} */
    public record Option(List<String> words) {
        public String name() {
            return words.getFirst().split("=", 2)[0];
        }

        String value() {
            return words.size() > 1 ? words.getLast() : words.getFirst().replaceFirst("^[^=]*=?", "");
        }

        private boolean setsRule() {
            return name().equals(AVAILABILITY) || name().equals("--consistency-models");
        }

        private boolean addsFaults() {
            return name().equals("--faults") || (name().equals("--nemesis") && !value().isEmpty());
        }
    }

    public static RunOptions of(List<String> words) {
        var options = new ArrayList<Option>();
        int start = 0;
        for (int end = 1; end <= words.size(); end++) {
            if (end == words.size() || words.get(end).startsWith("--")) {
                options.add(new Option(List.copyOf(words.subList(start, end))));
                start = end;
            }
        }
        return new RunOptions(List.copyOf(options));
    }

    /** @param line words that are separated by single spaces, without quotes */
    public static RunOptions parse(String line) {
        return of(List.of(line.split(" ")));
    }

    public boolean isEmpty() {
        return options.isEmpty();
    }

    public boolean has(String name) {
        return value(name).isPresent();
    }

    public Optional<String> value(String name) {
        return options.stream()
                .filter(option -> option.name().equals(name))
                .map(Option::value)
                .findFirst();
    }

    /** Returns those that change only how a run is judged. They hold for every run of a check. */
    public RunOptions rules() {
        return new RunOptions(options.stream().filter(Option::setsRule).toList());
    }

    /** Whether there are no options but {@link #rules}, if any. */
    public boolean hasOnlyRules() {
        return options.stream().allMatch(Option::setsRule);
    }

    /** Returns these for a run that is unlike the official one. A share of successes says nothing there, unless it is all. */
    public RunOptions withoutPartialAvailability() {
        boolean isPartial = value(AVAILABILITY)
                .filter(share -> !share.equals("total") && Double.parseDouble(share) < 1)
                .isPresent();
        return isPartial ? with(AVAILABILITY + " 0") : this;
    }

    /** Returns the names of the options that change the run in another way than by adding faults. */
    public List<String> reshaping() {
        return options.stream()
                .filter(option -> !option.addsFaults() && !option.setsRule())
                .map(Option::name)
                .toList();
    }

    /** Returns these options with those of the line, each in the place of any that has its name. */
    public RunOptions with(String line) {
        var merged = new ArrayList<>(options);
        for (Option override : parse(line).options) {
            if (has(override.name())) {
                merged.replaceAll(option -> option.name().equals(override.name()) ? override : option);
            } else {
                merged.add(override);
            }
        }
        return new RunOptions(List.copyOf(merged));
    }

    /** Whether both have the same values, in whatever order and spelling. */
    public boolean isSameAs(RunOptions others) {
        return options.size() == others.options.size()
                && others.options.stream()
                        .allMatch(option -> value(option.name()).equals(Optional.of(option.value())));
    }

    /** Returns these options followed by more, which may repeat a name. */
    public RunOptions followedBy(List<String> words) {
        return of(Stream.concat(words().stream(), words.stream()).toList());
    }

    public List<String> words() {
        return options.stream().flatMap(option -> option.words().stream()).toList();
    }

    /** @param check the command up to its options, quoted for a shell */
    public String replayCommand(String check, long seed) {
        return check + " "
                + Shell.line(followedBy(List.of("--seed", Long.toString(seed))).words());
    }
}
