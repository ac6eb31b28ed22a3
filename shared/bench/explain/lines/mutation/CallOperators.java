package bench.explain.lines.mutation;

import bench.explain.lines.mutation.Mutation.Likelihood;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;

/** Mutates calls: which method is called, with which arguments, and whether it is called at all. */
final class CallOperators {
    private static final ClassDesc OBJECT = ConstantDescs.CD_Object;
    private static final ClassDesc COMPARATOR = ClassDesc.of("java.util.Comparator");
    private static final ClassDesc BINARY_OPERATOR = ClassDesc.of("java.util.function.BinaryOperator");
    private static final ClassDesc BI_FUNCTION = ClassDesc.of("java.util.function.BiFunction");

    private final Site site;
    private final InvokeInstruction call;
    private final ClassDesc owner;
    private final List<ClassDesc> parameters;
    private final boolean isStatic;
    private final String name;
    private final String subject;

    private CallOperators(Site site, InvokeInstruction call) {
        this.site = site;
        this.call = call;
        this.owner = call.owner().asSymbol();
        this.parameters = call.typeSymbol().parameterList();
        this.isStatic = call.opcode() == Opcode.INVOKESTATIC;
        String className = owner.displayName().substring(owner.displayName().lastIndexOf('$') + 1);
        this.name = isConstructor() ? "new " + className : call.name().stringValue();
        this.subject = Site.word(isConstructor() ? className : name) + "\\s*[(<]";
    }

    static void apply(Site site) {
        if (site.instruction() instanceof InvokeInstruction call) {
            CallOperators operators = new CallOperators(site, call);
            operators.callSibling();
            operators.swapArguments();
            operators.copyArgument();
            operators.remove();
            operators.bypass();
            operators.keepGreaterValue();
            operators.removeByValue();
            operators.boxAsOtherType();
        } else if (site.instruction() instanceof InvokeDynamicInstruction reference) {
            referToSibling(site, reference);
        }
    }

    private boolean isConstructor() {
        return call.name().equalsString(ConstantDescs.INIT_NAME);
    }

    private void callSibling() {
        List<String> siblings =
                Siblings.of(site.program(), owner, call.name().stringValue(), call.typeSymbol(), isStatic);
        for (String sibling : siblings) {
            site.offer(
                    subject,
                    likelihoodOf(sibling, siblings),
                    sibling + "() in place of " + name + "()",
                    code -> code.invoke(call.opcode(), owner, sibling, call.typeSymbol(), call.isInterface()));
        }
    }

    private static void referToSibling(Site site, InvokeDynamicInstruction reference) {
        List<ConstantDesc> arguments = reference.bootstrapArgs();
        if (!reference.bootstrapMethod().methodName().equals("metafactory")
                || !(arguments.get(1) instanceof DirectMethodHandleDesc target)) {
            return;
        }
        MethodTypeDesc type = MethodTypeDesc.ofDescriptor(target.lookupDescriptor());
        boolean isStatic = type.equals(target.invocationType());
        List<String> siblings = Siblings.of(site.program(), target.owner(), target.methodName(), type, isStatic);
        for (String sibling : siblings) {
            ConstantDesc other = MethodHandleDesc.ofMethod(target.kind(), target.owner(), sibling, type);
            site.offer(
                    "::" + Site.word(target.methodName()),
                    likelihoodOf(sibling, siblings),
                    "::" + sibling + " in place of ::" + target.methodName(),
                    code -> code.invokedynamic(
                            reference.invokedynamic().asSymbol().withArgs(arguments.get(0), other, arguments.get(2))));
        }
    }

    private static Likelihood likelihoodOf(String sibling, List<String> siblings) {
        return switch (siblings.indexOf(sibling)) {
            case 0 -> Likelihood.HIGH;
            case 1 -> Likelihood.MEDIUM;
            default -> Likelihood.LOW;
        };
    }

    private void swapArguments() {
        for (int first = 0; first < parameters.size(); first++) {
            for (int second = first + 1; second < parameters.size(); second++) {
                if (parameters.get(first).equals(parameters.get(second))) {
                    swap(first, second);
                }
            }
        }
    }

    private void swap(int first, int second) {
        String which = parameters.size() == 2 ? "the arguments" : "arguments " + (first + 1) + " and " + (second + 1);
        site.offer(subject, Likelihood.MEDIUM, which + " of " + name + "() swapped", code -> {
            int[] slots = Bytecode.spill(code, parameters);
            for (int i = 0; i < slots.length; i++) {
                int source = i == first ? second : i == second ? first : i;
                code.loadLocal(TypeKind.from(parameters.get(i)), slots[source]);
            }
            code.with(call);
        });
    }

    /** Library methods are left out: they copy what they keep. */
    private void copyArgument() {
        for (int i = 0; i < parameters.size(); i++) {
            int copied = i;
            ClassDesc type = parameters.get(copied);
            if (!Bytecode.isCollection(type) || site.program().find(owner).isEmpty()) {
                continue;
            }
            String change = "a copy of the " + type.displayName() + " passed to " + name + "()";
            site.offer(subject, Likelihood.HIGH, change, code -> {
                int[] slots = Bytecode.spill(code, parameters);
                for (int j = 0; j < slots.length; j++) {
                    code.loadLocal(TypeKind.from(parameters.get(j)), slots[j]);
                    if (j == copied) {
                        Bytecode.copy(code, type);
                    }
                }
                code.with(call);
            });
        }
    }

    /** Removes a call whose result is not used. The arguments are still evaluated. */
    private void remove() {
        ClassDesc result = call.typeSymbol().returnType();
        Opcode next = site.neighbour(1).instruction().opcode();
        boolean isUnused = result.equals(ConstantDescs.CD_void) || next == Opcode.POP || next == Opcode.POP2;
        boolean registersHandler = name.equals("on");
        if (!isUnused || isConstructor() || registersHandler) {
            return;
        }
        site.offer(subject, Likelihood.LOW, "the call to " + name + "() removed", code -> {
            parameters.reversed().forEach(type -> Bytecode.pop(code, type));
            if (!isStatic) {
                code.pop();
            }
            switch (TypeKind.from(result).asLoadable()) {
                case VOID -> {}
                case REFERENCE -> code.aconst_null();
                case LONG, DOUBLE -> code.lconst_0().conversion(TypeKind.LONG, TypeKind.from(result));
                default -> code.iconst_0().conversion(TypeKind.INT, TypeKind.from(result).asLoadable());
            }
        });
    }

    /** Drops one link from a chain such as {@code stream.skip(1).limit(n)}. */
    private void bypass() {
        if (!isStatic && call.typeSymbol().returnType().equals(owner)) {
            site.offer(subject, Likelihood.MEDIUM, "the call to " + name + "() removed", code -> {
                parameters.reversed().forEach(type -> Bytecode.pop(code, type));
            });
        }
    }

    private void keepGreaterValue() {
        if (!name.equals("put") || !owner.packageName().startsWith("java.util") || parameters.size() != 2) {
            return;
        }
        site.offer(subject, Likelihood.MEDIUM, "a merge() that keeps the greater value in place of put()", code -> {
            code.invokestatic(COMPARATOR, "naturalOrder", MethodTypeDesc.of(COMPARATOR), true);
            code.invokestatic(BINARY_OPERATOR, "maxBy", MethodTypeDesc.of(BINARY_OPERATOR, COMPARATOR), true);
            code.invokeinterface(ConstantDescs.CD_Map, "merge", MethodTypeDesc.of(OBJECT, OBJECT, OBJECT, BI_FUNCTION));
        });
    }

    /** {@code list.remove(n)} with an {@code int} removes by index, even from a list of integers. */
    private void removeByValue() {
        if (!name.equals("remove") || isStatic || !call.type().equalsString("(I)Ljava/lang/Object;")) {
            return;
        }
        site.offer(subject, Likelihood.HIGHEST, "remove(Object) in place of remove(int index)", code -> {
            code.invokestatic(ConstantDescs.CD_Integer, "valueOf", boxing(ConstantDescs.CD_Integer));
            code.invokeinterface(ConstantDescs.CD_List, "remove", MethodTypeDesc.of(ConstantDescs.CD_boolean, OBJECT));
            code.pop().aconst_null();
        });
    }

    /** {@code map.get(n)} compiles with an {@code int} for {@code Long} keys, and finds nothing. */
    private void boxAsOtherType() {
        boolean isInteger = owner.equals(ConstantDescs.CD_Integer);
        if (!name.equals("valueOf")
                || !(isInteger || owner.equals(ConstantDescs.CD_Long))
                || !call.typeSymbol().equals(boxing(owner))
                || !(site.neighbour(1).instruction() instanceof InvokeInstruction lookup)
                || !lookup.typeSymbol().parameterList().equals(List.of(OBJECT))) {
            return;
        }
        ClassDesc other = isInteger ? ConstantDescs.CD_Long : ConstantDescs.CD_Integer;
        String method = lookup.name().stringValue();
        String change = "the argument of " + method + "() cast to " + (isInteger ? "long" : "int");
        site.offer(Site.word(method), Likelihood.MEDIUM, change, code -> {
            code.conversion(TypeKind.from(parameters.getFirst()), isInteger ? TypeKind.LONG : TypeKind.INT);
            code.invokestatic(other, "valueOf", boxing(other));
        });
    }

    private static MethodTypeDesc boxing(ClassDesc box) {
        return MethodTypeDesc.of(box, box.equals(ConstantDescs.CD_Long) ? ConstantDescs.CD_long : ConstantDescs.CD_int);
    }
}
