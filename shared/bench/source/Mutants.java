package bench.source;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import node.Node;

/**
 * All mutants of a node in one set of classes, a technique known as <i>mutant schemata</i>. Each mutated instruction
 * becomes a switch between the original and its replacements, and a {@link Controller} picks the case at run time.
 * Loading classes costs far more than a short simulation, so hundreds of mutants share one load.
 *
 * <p>The classes also report their work to the controller, which can end a mutant that loops or grows without bound.
 * One simulation at a time may use an instance.
 */
public final class Mutants {
    /** What {@link Controller#choose} returns to execute the instruction as it was compiled. */
    public static final int ORIGINAL = -1;

    private static final ClassDesc SELF = ClassDesc.of(Mutants.class.getName());
    private static final MethodTypeDesc CHOOSE =
            MethodTypeDesc.of(ConstantDescs.CD_int, ConstantDescs.CD_Class, ConstantDescs.CD_int);
    private static final MethodTypeDesc STEP = MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Class);
    private static final MethodTypeDesc WEIGH = STEP.insertParameterTypes(0, ConstantDescs.CD_Object);
    private static final int CHARACTERS_PER_STEP = 16;

    /**
     * An instruction and its replacements, each of which has the same effect on the operand stack.
     *
     * @param index the position among the method's instructions
     */
    public record Edit(MethodModel method, int index, List<Consumer<CodeBuilder>> replacements) {}

    /** Directs one run of the mutated classes. */
    public interface Controller {
        /** Returns the index of the replacement to execute for the edit with this index, or {@link #ORIGINAL}. */
        int choose(int edit);

        /** Counts work: a step for each call, jump and element copied. Throws an error to end the node. */
        void spend(int steps);
    }

    private final Nodes nodes;
    private Controller controller;
    private int loads;

    /**
     * @param classes the parsed classes of {@code source}, which the edits' methods belong to
     * @throws IllegalArgumentException if the edits make a method too large or its stack inconsistent
     */
    public Mutants(NodeSource source, List<ClassModel> classes, List<Edit> edits) throws SourceProblem {
        Map<MethodModel, Map<Integer, Integer>> editsByMethod = new IdentityHashMap<>();
        for (int i = 0; i < edits.size(); i++) {
            Edit edit = edits.get(i);
            editsByMethod.computeIfAbsent(edit.method(), _ -> new HashMap<>()).put(edit.index(), i);
        }
        ClassFile context = Guard.classFileContext(Compilation.of(source));
        Map<String, byte[]> mutated = new TreeMap<>();
        for (ClassModel type : classes) {
            ClassDesc name = type.thisClass().asSymbol();
            byte[] bytes = context.transformClass(type, (builder, element) -> {
                if (element instanceof MethodModel method) {
                    Map<Integer, Integer> editAt = editsByMethod.getOrDefault(method, Map.of());
                    CodeTransform switches = CodeTransform.ofStateful(() -> new Switches(name, editAt, edits));
                    builder.transformMethod(method, MethodTransform.transformingCode(switches));
                } else {
                    builder.with(element);
                }
            });
            mutated.put(Guard.binaryName(name), bytes);
        }
        nodes = source.loadMutants(mutated, this);
    }

    /**
     * Returns the nodes for one run, which {@code controller} directs until the next call.
     *
     * @param reload whether to load the classes again, so that their static initialisers run under this controller
     */
    public Supplier<Node> nodes(Controller controller, boolean reload) {
        this.controller = controller;
        return reload ? nodes.reloader().get() : nodes;
    }

    /** Returns how often the classes were loaded. A node with static state needs a load for each instance. */
    public int loads() {
        return loads;
    }

    void countLoad() {
        loads++;
    }

    /** Called by mutated code before an edited instruction. */
    public static int choose(Class<?> caller, int edit) {
        return controllerOf(caller).choose(edit);
    }

    /** Called by mutated code at the start of each method and before each jump. */
    public static void step(Class<?> caller) {
        controllerOf(caller).spend(1);
    }

    /** Called by mutated code with a value that library code copies: {@code list.addAll(list)} doubles in one step. */
    public static void weigh(Object value, Class<?> caller) {
        int steps = switch (value) {
            case Collection<?> collection -> collection.size();
            case CharSequence text -> text.length() / CHARACTERS_PER_STEP;
            case null, default -> 0;
        };
        controllerOf(caller).spend(steps);
    }

    private static Controller controllerOf(Class<?> caller) {
        return ((NodeSource.MutantLoader) caller.getClassLoader()).mutants().controller;
    }

    /** Rewrites one method. */
    private static final class Switches implements CodeTransform {
        private final ClassDesc owner;
        private final Map<Integer, Integer> editAt;
        private final List<Edit> edits;
        private int index;

        Switches(ClassDesc owner, Map<Integer, Integer> editAt, List<Edit> edits) {
            this.owner = owner;
            this.editAt = editAt;
            this.edits = edits;
        }

        @Override
        public void atStart(CodeBuilder code) {
            code.loadConstant(owner).invokestatic(SELF, "step", STEP);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (!(element instanceof Instruction instruction)) {
                code.with(element);
                return;
            }
            if (instruction instanceof BranchInstruction) {
                code.loadConstant(owner).invokestatic(SELF, "step", STEP);
            }
            if (instruction instanceof InvokeInstruction call && copiesLastArgument(call)) {
                code.dup().loadConstant(owner).invokestatic(SELF, "weigh", WEIGH);
            }
            Integer edit = editAt.get(index);
            index++;
            if (edit == null) {
                code.with(instruction);
            } else {
                emitSwitch(code, edit, instruction);
            }
            if (instruction instanceof InvokeDynamicInstruction call
                    && call.typeSymbol().returnType().equals(ConstantDescs.CD_String)) {
                code.dup().loadConstant(owner).invokestatic(SELF, "weigh", WEIGH);
            }
        }

        private static boolean copiesLastArgument(InvokeInstruction call) {
            List<ClassDesc> parameters = call.typeSymbol().parameterList();
            return !parameters.isEmpty() && parameters.getLast().equals(ConstantDescs.CD_Collection);
        }

        private void emitSwitch(CodeBuilder code, int edit, Instruction original) {
            List<Consumer<CodeBuilder>> replacements = edits.get(edit).replacements();
            List<SwitchCase> cases = new ArrayList<>();
            for (int i = 0; i < replacements.size(); i++) {
                cases.add(SwitchCase.of(i, code.newLabel()));
            }
            Label unchanged = code.newLabel();
            Label end = code.newLabel();
            code.loadConstant(owner).loadConstant(edit).invokestatic(SELF, "choose", CHOOSE);
            code.tableswitch(unchanged, cases);
            for (SwitchCase each : cases) {
                code.labelBinding(each.target());
                code.block(replacements.get(each.caseValue())::accept);
                code.goto_(end);
            }
            // The nop gives the label an instruction even if the original is the method's last one.
            code.labelBinding(unchanged).with(original).labelBinding(end).nop();
        }
    }
}
