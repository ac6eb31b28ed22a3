package bench.slice;

import bench.source.NodeFiles;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.lang.classfile.Attributes;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import sim.event.Trace;

/**
 * A node's classes, instrumented so that a run of them can be recorded. It serves one run at a time.
 */
public final class RecordedProgram {
    private static final AtomicInteger PROGRAMS = new AtomicInteger();

    private final int number = PROGRAMS.incrementAndGet();
    private final List<MethodCode> methods = new ArrayList<>();
    private final Set<String> sendingCalls = new HashSet<>(Set.of("send()"));
    private final String mainFile;
    private final List<String> ownFiles;
    private final List<String> givenFiles;
    private final boolean omitsGivenCode;
    private Nodes nodes;
    private boolean isInstrumented = true;

    public RecordedProgram(NodeSource source) throws SourceProblem {
        this(source, true);
    }

    /** @param recordsGivenCode false to treat the course's code as a library, which leaves room for a longer run */
    public RecordedProgram(NodeSource source, boolean recordsGivenCode) throws SourceProblem {
        mainFile = source.fileName();
        NodeFiles files = NodeFiles.of(source);
        ownFiles = files.own().stream().map(NodeSource::fileName).toList();
        givenFiles = files.all().stream()
                .map(NodeSource::fileName)
                .filter(name -> !ownFiles.contains(name))
                .toList();
        omitsGivenCode = !recordsGivenCode && files.hasGivenCode();
        try {
            nodes = source.loadProbed(this::instrument);
        } catch (IllegalArgumentException | LinkageError _) {
            // A method has outgrown the JVM's limit, or another compiler has left code that cannot be rewritten.
            nodes = source.loadProbed();
            isInstrumented = false;
        }
    }

    /** Returns the nodes, which also have the probes of {@link NodeSource#loadProbed()}. */
    public Nodes nodes() {
        return nodes;
    }

    /** Records the run that fills {@code trace}, until the result is closed. */
    public Recording record(Trace trace) {
        var recording = new Recording(this, trace);
        if (!isInstrumented) {
            recording.abandon(Recording.UNSUPPORTED);
        }
        Hooks.ACTIVE.put(number, recording);
        return recording;
    }

    void stopRecording() {
        Hooks.ACTIVE.remove(number);
    }

    String mainFile() {
        return mainFile;
    }

    boolean omitsGivenCode() {
        return omitsGivenCode;
    }

    boolean isGiven(String file) {
        return givenFiles.contains(file);
    }

    boolean sends(String call) {
        return sendingCalls.contains(call);
    }

    MethodCode method(int index) {
        return methods.get(index);
    }

    List<MethodCode> methods(String signature) {
        return methods.stream()
                .filter(method -> method.signature().equals(signature))
                .toList();
    }

    private CodeTransform instrument(String file, CodeModel code) {
        if (omitsGivenCode && !ownFiles.contains(file) || isGenerated(code)) {
            if (code.elementStream()
                    .anyMatch(element -> element instanceof InvokeInstruction call
                            && call.name().equalsString("send"))) {
                sendingCalls.add(code.parent().orElseThrow().methodName() + "()");
            }
            return CodeTransform.ACCEPT_ALL;
        }
        methods.add(new MethodCode(this, file, code));
        return new Instrumenter(methods.getLast(), number, methods.size() - 1);
    }

    /** The methods that the compiler writes for a record count as library code. */
    private static boolean isGenerated(CodeModel code) {
        MethodModel method = code.parent().orElseThrow();
        boolean isInRecord =
                method.parent().orElseThrow().findAttribute(Attributes.record()).isPresent();
        return isInRecord
                && code.elementStream().allMatch(element -> switch (element) {
                    case LoadInstruction _, ReturnInstruction _ -> true;
                    case FieldInstruction field ->
                        field.opcode() == Opcode.PUTFIELD || field.name().equals(method.methodName());
                    case InvokeInstruction call -> call.owner().name().equalsString("java/lang/Record");
                    case InvokeDynamicInstruction call -> call.name().equals(method.methodName());
                    default -> !(element instanceof Instruction);
                });
    }
}
