package bench.source;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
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
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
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
    private static final MethodTypeDesc STEP =
            MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object, ConstantDescs.CD_Class);
    private static final int CHARACTERS_PER_STEP = 16;

    /** Directs the runs of the mutated classes. */
    public interface Controller {
        /** Returns the index of the replacement to execute for this instruction, or {@link #ORIGINAL}. */
        int choose(int instruction);

        /** Counts work: a step for each call, jump and element copied. Throws an error to end the node. */
        void spend(int steps);
    }

    private final Nodes nodes;
    private final Controller controller;
    private int loads;

    /**
     * @param classes the parsed classes of {@code source}
     * @param replacements for each of their instructions in order, code with the same effect on the operand stack
     * @throws IllegalArgumentException if the replacements make a method too large or its stack inconsistent
     */
    public Mutants(
            NodeSource source,
            List<ClassModel> classes,
            List<List<Consumer<CodeBuilder>>> replacements,
            Controller controller)
            throws SourceProblem {
        this.controller = controller;
        AtomicInteger instructions = new AtomicInteger();
        ClassFile context = Guard.classFileContext(Compilation.of(source));
        Map<String, byte[]> mutated = new TreeMap<>();
        for (ClassModel type : classes) {
            ClassDesc name = type.thisClass().asSymbol();
            byte[] bytes = context.transformClass(type, (builder, element) -> {
                if (element instanceof MethodModel method) {
                    var code = method.code().stream().flatMap(CodeModel::elementStream);
                    long count = code.filter(Instruction.class::isInstance).count();
                    int first = instructions.getAndAdd((int) count);
                    CodeTransform switches = CodeTransform.ofStateful(() -> new Switches(name, replacements, first));
                    builder.transformMethod(method, MethodTransform.transformingCode(switches));
                } else {
                    builder.with(element);
                }
            });
            mutated.put(Guard.binaryName(name), bytes);
        }
        nodes = source.loadMutants(mutated, this);
    }

    /** Returns the nodes for one run. With {@code reload}, their static initialisers run again. */
    public Supplier<Node> nodes(boolean reload) {
        return reload ? nodes.reloader().get() : nodes;
    }

    /** Returns how often the classes were loaded. A node with static state needs a load for each instance. */
    public int loads() {
        return loads;
    }

    void countLoad() {
        loads++;
    }

    /** Called by mutated code before an instruction that has replacements. */
    public static int choose(Class<?> caller, int instruction) {
        return controllerOf(caller).choose(instruction);
    }

    /** Called by mutated code with null or a value that it copies: {@code list.addAll(list)} doubles in one call. */
    public static void step(Object value, Class<?> caller) {
        int steps = switch (value) {
            case Collection<?> collection -> collection.size();
            case CharSequence text -> text.length() / CHARACTERS_PER_STEP;
            case null, default -> 1;
        };
        controllerOf(caller).spend(steps);
    }

    private static Controller controllerOf(Class<?> caller) {
        return ((NodeSource.MutantLoader) caller.getClassLoader()).mutants().controller;
    }

    /** Rewrites one method. */
    private static final class Switches implements CodeTransform {
        private final ClassDesc owner;
        private final List<List<Consumer<CodeBuilder>>> replacements;
        private int number;

        Switches(ClassDesc owner, List<List<Consumer<CodeBuilder>>> replacements, int first) {
            this.owner = owner;
            this.replacements = replacements;
            this.number = first;
        }

        @Override
        public void atStart(CodeBuilder code) {
            code.aconst_null().loadConstant(owner).invokestatic(SELF, "step", STEP);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            if (!(element instanceof Instruction instruction)) {
                code.with(element);
                return;
            }
            if (instruction instanceof BranchInstruction) {
                code.aconst_null().loadConstant(owner).invokestatic(SELF, "step", STEP);
            }
            if (instruction instanceof InvokeInstruction call && copiesLastArgument(call)) {
                code.dup().loadConstant(owner).invokestatic(SELF, "step", STEP);
            }
            if (replacements.get(number).isEmpty()) {
                code.with(instruction);
            } else {
                emitSwitch(code, replacements.get(number), instruction);
            }
            number++;
            if (instruction instanceof InvokeDynamicInstruction call
                    && call.typeSymbol().returnType().equals(ConstantDescs.CD_String)) {
                code.dup().loadConstant(owner).invokestatic(SELF, "step", STEP);
            }
        }

        private static boolean copiesLastArgument(InvokeInstruction call) {
            List<ClassDesc> parameters = call.typeSymbol().parameterList();
            return !parameters.isEmpty() && parameters.getLast().equals(ConstantDescs.CD_Collection);
        }

        private void emitSwitch(CodeBuilder code, List<Consumer<CodeBuilder>> choices, Instruction original) {
            List<SwitchCase> cases = new ArrayList<>();
            for (int i = 0; i < choices.size(); i++) {
                cases.add(SwitchCase.of(i, code.newLabel()));
            }
            Label unchanged = code.newLabel();
            Label end = code.newLabel();
            code.loadConstant(owner).loadConstant(number).invokestatic(SELF, "choose", CHOOSE);
            code.tableswitch(unchanged, cases);
            for (SwitchCase each : cases) {
                code.labelBinding(each.target());
                code.block(choices.get(each.caseValue())::accept);
                code.goto_(end);
            }
            // The nop gives the label an instruction even if the original is the method's last one.
            code.labelBinding(unchanged).with(original).labelBinding(end).nop();
        }
    }
}
