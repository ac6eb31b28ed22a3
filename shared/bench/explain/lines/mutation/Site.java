package bench.explain.lines.mutation;

import bench.explain.lines.mutation.Mutation.Likelihood;
import bench.source.Mutants;
import bench.trace.Place;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * One instruction of a node, with the context that the mutation operators need.
 *
 * <p>An operator names the source text that it changes, and {@link #offer} drops the mutation unless that text is in
 * the statement. So code that only the compiler wrote is left alone, and each description fits the line that it cites.
 */
public final class Site {
    private static final int MAX_CONTINUATION_LINES = 4;
    private static final Pattern RECORD_HEADER = Pattern.compile("\\brecord\\s+\\w+\\s*[(<]");

    private final Program program;
    private final ClassModel owner;
    private final MethodModel method;
    private final List<Site> siblings;
    private final int index;
    private final int offset;
    private final Instruction instruction;
    private final Place place;
    private List<Mutation> mutations;

    private Site(
            Program program,
            ClassModel owner,
            MethodModel method,
            List<Site> siblings,
            Instruction instruction,
            int line) {
        this.program = program;
        this.owner = owner;
        this.method = method;
        this.siblings = siblings;
        this.index = siblings.size();
        this.offset = siblings.isEmpty() ? 0 : siblings.getLast().endOffset();
        this.instruction = instruction;
        this.place = new Place(fileOf(owner), line);
    }

    static List<Site> allOf(Program program, ClassModel owner, MethodModel method) {
        List<Site> sites = new ArrayList<>();
        int line = 0;
        for (CodeElement element : method.code().map(code -> code.elementList()).orElse(List.of())) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                sites.add(new Site(program, owner, method, sites, instruction, line));
            }
        }
        return sites;
    }

    static String fileOf(ClassModel type) {
        return type.findAttribute(Attributes.sourceFile())
                .map(file -> file.sourceFile().stringValue())
                .orElse("?");
    }

    /** Returns the mutations of this instruction. */
    public List<Mutation> mutations() {
        if (mutations == null) {
            mutations = new ArrayList<>();
            if (!isImplicitInRecord()) {
                BranchOperators.apply(this);
                CallOperators.apply(this);
                ConstantOperators.apply(this);
                ValueOperators.apply(this);
            }
        }
        return mutations;
    }

    /** The compiler gives a record's accessors and constructor the line of its header. */
    private boolean isImplicitInRecord() {
        return RECORD_HEADER.matcher(text()).find() && !text().contains(";");
    }

    /** Returns the edit whose replacements are the {@link #mutations}, in the same order. */
    public Mutants.Edit edit() {
        return new Mutants.Edit(
                method, index, mutations().stream().map(Mutation::replacement).toList());
    }

    public Instruction instruction() {
        return instruction;
    }

    public Place place() {
        return place;
    }

    public boolean isInStaticInitialiser() {
        return method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME);
    }

    /** Whether this is in a constructor or in the initialiser of an instance field. */
    public boolean isInConstructor() {
        return method.methodName().equalsString(ConstantDescs.INIT_NAME);
    }

    Program program() {
        return program;
    }

    ClassModel owner() {
        return owner;
    }

    CodeAttribute code() {
        return method.findAttribute(Attributes.code()).orElseThrow();
    }

    int offset() {
        return offset;
    }

    int endOffset() {
        return offset + instruction.sizeInBytes();
    }

    /** Returns the site {@code distance} instructions later (earlier if negative), within the method's bounds. */
    Site neighbour(int distance) {
        return siblings.get(Math.clamp(index + distance, 0, siblings.size() - 1));
    }

    /** Returns the later instructions of the method. */
    List<Site> following() {
        return siblings.subList(index + 1, siblings.size());
    }

    /** Returns the method's instructions on the same line, including this one. */
    List<Site> siblingsOnLine() {
        return siblings.stream().filter(other -> other.place.equals(place)).toList();
    }

    String text() {
        return program.text(place);
    }

    /** Adds a mutation if the statement contains a match of the regular expression {@code subject}. */
    void offer(String subject, Likelihood likelihood, String change, Consumer<CodeBuilder> replacement) {
        locate(subject).ifPresent(line -> offer(line, likelihood, change, replacement));
    }

    void offer(Place line, Likelihood likelihood, String change, Consumer<CodeBuilder> replacement) {
        mutations.add(new Mutation(line, likelihood, change, replacement));
    }

    /** Finds {@code subject} on this line or a continuation line, for which the compiler may record no number. */
    Optional<Place> locate(String subject) {
        Pattern pattern = Pattern.compile(subject);
        for (int i = 0; i <= MAX_CONTINUATION_LINES; i++) {
            Place line = new Place(place.file(), place.line() + i);
            String text = program.text(line);
            if (pattern.matcher(text).find()) {
                return Optional.of(line);
            }
            if (text.endsWith(";") || text.endsWith("{") || text.endsWith("}")) {
                break;
            }
        }
        return Optional.empty();
    }

    /** Returns a regular expression that matches the identifier {@code name}. */
    static String word(String name) {
        return "(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])";
    }
}
