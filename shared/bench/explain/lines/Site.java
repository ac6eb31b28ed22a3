package bench.explain.lines;

import bench.explain.lines.Mutation.Kind;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import sim.event.Place;

/**
 * One instruction of a node, and its mutations. An operator names the source text that it changes, and {@link #offer}
 * drops the mutation unless the statement has that text. So the code that only the compiler wrote is left alone, and
 * each description fits the line that it cites.
 */
final class Site {
    private static final int MAX_STATEMENT_LINES = 5;

    final Program program;
    final MethodModel method;
    final Instruction instruction;
    final Place place;
    final List<Mutation> mutations = new ArrayList<>();
    private final List<Site> siblings;
    private final int index;
    private final int offset;

    private Site(Program program, MethodModel method, List<Site> earlier, Instruction instruction, Place place) {
        this.program = program;
        this.method = method;
        this.siblings = earlier;
        this.index = earlier.size();
        this.offset = index == 0
                ? 0
                : earlier.getLast().offset + earlier.getLast().instruction.sizeInBytes();
        this.instruction = instruction;
        this.place = place;
    }

    static List<Site> allOf(Program program, ClassModel owner, MethodModel method) {
        String file = owner.findAttribute(Attributes.sourceFile())
                .orElseThrow()
                .sourceFile()
                .stringValue();
        List<Site> sites = new ArrayList<>();
        int line = 0;
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                sites.add(new Site(program, method, sites, instruction, new Place(file, line)));
            }
        }
        return sites;
    }

    boolean isInInitialiser() {
        return method.methodName().stringValue().startsWith("<");
    }

    /** Whether {@code other} assigns a field that this instruction reads, or is in a method that it calls. */
    boolean dependsOn(Site other) {
        if (instruction instanceof InvokeInstruction call) {
            return call.name().equals(other.method.methodName())
                    && call.owner().equals(other.method.parent().orElseThrow().thisClass());
        }
        return instruction instanceof FieldInstruction read
                && other.instruction instanceof FieldInstruction write
                && read.opcode().name().startsWith("GET")
                && write.opcode().name().startsWith("PUT")
                && read.field().equals(write.field());
    }

    /** Returns the instruction {@code distance} places later (earlier if negative), within the method's bounds. */
    Instruction neighbour(int distance) {
        return siblings.get(Math.clamp(index + distance, 0, siblings.size() - 1)).instruction;
    }

    /** Returns the named local variables in scope. */
    List<LocalVariableInfo> variables() {
        return method.code().orElseThrow().findAttributes(Attributes.localVariableTable()).stream()
                .flatMap(table -> table.localVariables().stream())
                .filter(local -> local.startPc() <= offset && offset < local.startPc() + local.length())
                .filter(local -> !local.name().isEmpty() && !local.name().equalsString("this"))
                .toList();
    }

    Optional<LocalVariableInfo> variable(int slot) {
        return variables().stream().filter(local -> local.slot() == slot).findFirst();
    }

    /** Adds a mutation if the statement contains a match of the regular expression {@code subject}. */
    void offer(String subject, Kind kind, String change, Consumer<CodeBuilder> replacement) {
        Kind actual = isTiming(instruction) || isTiming(neighbour(1)) ? Kind.TIMING : kind;
        locate(subject).ifPresent(line -> mutations.add(new Mutation(this, line, actual, change, replacement)));
    }

    private static boolean isTiming(Instruction instruction) {
        return instruction instanceof InvokeInstruction call
                && (call.name().equalsString("sleep") || call.owner().name().equalsString("java/time/Duration"));
    }

    /** Finds {@code subject} on this line or a continuation line, for which the compiler may record no number. */
    Optional<Place> locate(String subject) {
        Pattern pattern = Pattern.compile(subject);
        for (int i = 0; i < MAX_STATEMENT_LINES; i++) {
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

    /** Returns a regular expression that matches the identifier or number {@code name}. */
    static String word(Object name) {
        return "(?<![\\w$])" + Pattern.quote(name.toString()) + "L?(?![\\w$])";
    }
}
