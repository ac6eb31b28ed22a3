package bench.source;

import bench.source.Operands.Origin;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.PseudoInstruction;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.reflect.AccessFlag;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Looks through a node's classes for what would make the same seed give another run, or take its messages away. It sees what
 * the code calls by name. It does not see a hash table with keys that hash by identity, nor static state that a method of the
 * node's made, or that only such a method changes, to which it is handed.
 */
final class Lint {
    private static final Pattern MUTABLE = Pattern.compile(
            "java/util/(concurrent/)?(atomic/)?\\w*(Map|Set|List|Deque|Queue|Stack|Vector|table"
                + "|Atomic\\w*|Adder|Random)\\.<init>\\(.*"
                + "|java/lang/String(Builder|Buffer)\\.<init>\\(.*|java/util/\\w*Hash(Map|Set)\\.new\\w*\\(.*"
                + "|java/util/(Collections|concurrent/ConcurrentHashMap)\\.(synchronized|newSet|newKeySet)\\w*\\(.*");

    /** What holds its arguments, and so changes where one of them does. */
    private static final Pattern HOLDER = Pattern.compile("java/util/(List|Set|Map|Optional)\\.(of|entry)\\(.*");

    /** What changes the array that it is given first. */
    private static final Pattern IN_PLACE = Pattern.compile("java/util/Arrays\\.(fill|sort|setAll)\\(.*");

    /** Types of fields that cannot hold anything that changes. */
    private static final Pattern VALUE =
            Pattern.compile("Ljava/(time/\\w+|lang/(String|Integer|Long|Double|Boolean));");

    /** A line that does something hazardous. */
    record Finding(String file, int line, Hazard hazard) {
        @Override
        public String toString() {
            return file + ":" + line + " " + hazard;
        }
    }

    private final Set<Finding> findings = new TreeSet<>(
            Comparator.comparing(Finding::file).thenComparing(Finding::line).thenComparing(Finding::hazard));
    private final Set<String> enums = new HashSet<>();

    /** Classes whose objects hash by identity, unless they have a method of their own for that, which is called then. */
    private final Set<String> plain = new HashSet<>(Set.of("java/lang/Object", "java/lang/Class", "java/lang/Thread"));

    /** Classes whose objects change, or have a part that may. */
    private final Set<String> mutable = new HashSet<>();

    /** Classes whose objects keep what their constructor is given, and so change where that does. */
    private final Set<String> wrappers = new HashSet<>();

    private Lint() {}

    /** @param classes class files by class name */
    static List<Finding> of(Map<String, byte[]> classes) {
        var lint = new Lint();
        var models = classes.values().stream()
                .map(bytes -> ClassFile.of().parse(bytes))
                .toList();
        int before;
        do { // what is known of one class may show what another one is
            before = lint.learned();
            lint.findings.clear();
            models.forEach(lint::look);
        } while (lint.learned() > before);
        return List.copyOf(lint.findings);
    }

    private int learned() {
        return enums.size() + plain.size() + mutable.size() + wrappers.size();
    }

    private void look(ClassModel type) {
        var parent = type.superclass().map(ClassEntry::asInternalName).orElse("");
        var name = type.thisClass().asInternalName();
        if (parent.equals("java/lang/Enum")) enums.add(name);
        if (mutable.contains(parent)) mutable.add(name);
        if (!type.flags().has(AccessFlag.INTERFACE)) plain.add(name);
        var file = type.findAttribute(Attributes.sourceFile())
                .map(source -> source.sourceFile().stringValue())
                .orElse("?");
        for (var method : type.methods()) {
            var body = new Body(file, name, method);
            if (!method.flags().has(AccessFlag.STATIC)) body.variableTypes.put(0, name);
            method.code().ifPresent(code -> code.forEach(body::look));
        }
    }

    /** Goes through one method's code, and knows of each instruction what the one before it left on the stack. */
    private final class Body {
        private final ClassModel caller;
        private final String file;
        private final boolean initialisesClass;
        private final String made; // the class of which it is a constructor; empty where it is none
        private final Map<Integer, String> variableTypes = new HashMap<>();
        private final Operands operands = new Operands();
        private int line;
        private boolean leftMutable;
        private String leftType; // null where it is not known

        Body(String file, String owner, MethodModel method) {
            this.caller = method.parent().orElseThrow();
            this.file = file;
            this.initialisesClass = method.methodName().equalsString("<clinit>");
            this.made = method.methodName().equalsString("<init>") ? owner : "";
        }

        void look(CodeElement element) {
            if (element instanceof LineNumber number) line = number.line();
            var taken = operands.follow(element);
            if (element instanceof PseudoInstruction || element instanceof TypeCheckInstruction) return;
            var type = leftType;
            boolean isMutable = leftMutable;
            leftType = null;
            leftMutable = false;
            switch (element) {
                case InvokeInstruction call -> {
                    call(call, taken);
                    if (isIdentityHash(call, type)) find(Hazard.IDENTITY);
                }
                case InvokeDynamicInstruction lambda -> lambda(lambda);
                case FieldInstruction field -> field(field, isMutable, taken);
                case ArrayStoreInstruction store -> {
                    storeInto(taken.getFirst());
                    if (taken.getLast() == Origin.MUTABLE && initialisesClass) find(Hazard.STATIC);
                }
                case StoreInstruction store -> variableTypes.put(store.slot(), type);
                case LoadInstruction load -> {
                    leftType = variableTypes.get(load.slot());
                    leftMutable = mutable.contains(leftType);
                }
                case NewPrimitiveArrayInstruction array -> leftMutable = true; // of a table its elements would follow
                case NewReferenceArrayInstruction array -> leftMutable = true;
                case NewMultiArrayInstruction array -> leftMutable = true;
                default -> {}
            }
        }

        private void call(InvokeInstruction call, List<Origin> taken) {
            var owner = call.owner().asInternalName();
            var method = owner + "." + call.name().stringValue() + call.type().stringValue();
            boolean isSubstituted = Substitutes.appliesTo(call, caller);
            if (!isSubstituted) {
                Hazard.ofUsing(method).ifPresent(this::find);
            }
            leftType = call.name().equalsString("<init>")
                    ? owner
                    : known(call.typeSymbol().returnType());
            boolean holds = call.name().equalsString("<init>")
                    ? wrappers.contains(owner)
                    : HOLDER.matcher(method).matches();
            boolean wraps = holds && taken.contains(Origin.MUTABLE);
            // A static `new Random()` holds no data of the node, and each node gets its own.
            boolean createsState = !isSubstituted && MUTABLE.matcher(method).matches();
            leftMutable = wraps || createsState || mutable.contains(leftType);
            if (leftMutable) operands.markMutable();
            if (IN_PLACE.matcher(method).matches()) storeInto(taken.getFirst());
            if (method.startsWith("java/lang/System.arraycopy(")) storeInto(taken.get(2));
        }

        /** An array that is given its elements is a table only as long as nobody changes one. */
        private void storeInto(Origin array) {
            if (array == Origin.STATIC && !initialisesClass) find(Hazard.STATIC);
        }

        /** @param type of what is on the stack; what is declared as an object may be anything */
        private boolean isIdentityHash(InvokeInstruction call, String type) {
            if (!call.name().equalsString("hashCode")) return false;
            var owner = call.owner().asInternalName();
            return enums.contains(owner) || owner.equals("java/lang/Object") && plain.contains(type);
        }

        private static String known(ClassDesc type) {
            if (!type.isClassOrInterface() || type.equals(ConstantDescs.CD_Object)) return null;
            var descriptor = type.descriptorString();
            return descriptor.substring(1, descriptor.length() - 1);
        }

        /** A method reference calls what it names. */
        private void lambda(InvokeDynamicInstruction lambda) {
            if (Substitutes.appliesTo(lambda, caller)) {
                return;
            }
            for (var argument : lambda.bootstrapArgs()) {
                if (!(argument instanceof DirectMethodHandleDesc method)) continue;
                var called = known(method.owner()) + "." + method.methodName() + method.lookupDescriptor();
                Hazard.ofUsing(called).ifPresent(this::find);
            }
        }

        private void field(FieldInstruction field, boolean isMutable, List<Origin> taken) {
            var owner = field.owner().asInternalName();
            var name = owner + "." + field.name().stringValue();
            switch (field.opcode()) {
                case GETFIELD, GETSTATIC -> {
                    Hazard.ofUsing(name).ifPresent(this::find);
                    leftType = known(field.typeSymbol());
                }
                case PUTFIELD -> {
                    if (isMutable || !made.equals(owner)) mutable.add(owner);
                    if (taken.getLast() == Origin.PARAMETER
                            && !VALUE.matcher(field.type()).matches()) wrappers.add(owner);
                }
                case PUTSTATIC -> {
                    boolean isOfJavac = field.name().stringValue().startsWith("$SwitchMap$");
                    if (!isOfJavac && (isMutable || !initialisesClass)) find(Hazard.STATIC);
                }
                default -> throw new IllegalArgumentException(field.toString());
            }
        }

        private void find(Hazard hazard) {
            findings.add(new Finding(file, line, hazard));
        }
    }
}
