package bench.explain.lines;

import bench.explain.lines.Mutation.Kind;
import java.lang.classfile.CodeBuilder;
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
import java.util.Map;

/** Mutates calls: which method is called, and with which arguments. */
final class CallOperators {
    private static final Map<ClassDesc, ClassDesc> COPY_CLASSES = Map.of(
            ConstantDescs.CD_List, ClassDesc.of("java.util.ArrayList"),
            ConstantDescs.CD_Set, ClassDesc.of("java.util.LinkedHashSet"),
            ConstantDescs.CD_Map, ClassDesc.of("java.util.LinkedHashMap"));

    private CallOperators() {}

    static void apply(Site site) {
        if (site.instruction instanceof InvokeInstruction call) {
            callLookalike(site, call);
            changeArguments(site, call);
        } else if (site.instruction instanceof InvokeDynamicInstruction reference
                && reference.bootstrapMethod().methodName().equals("metafactory")
                && reference.bootstrapArgs().get(1) instanceof DirectMethodHandleDesc target) {
            referToLookalike(site, reference, target);
        }
    }

    private static void callLookalike(Site site, InvokeInstruction call) {
        ClassDesc owner = call.owner().asSymbol();
        String name = call.name().stringValue();
        List<String> others =
                Lookalikes.ofMethod(site.program, owner, name, call.type().stringValue());
        for (String other : others) {
            Kind kind = other.equals(others.getFirst()) ? Kind.LIKELY : Kind.UNLIKELY;
            site.offer(Site.word(name), kind, other + "() in place of " + name + "()", code -> {
                code.invoke(call.opcode(), owner, other, call.typeSymbol(), call.isInterface());
            });
        }
        if (call.opcode() != Opcode.INVOKESTATIC && call.type().equalsString("()V")) {
            site.offer(Site.word(name), Kind.UNLIKELY, "the call to " + name + "() removed", code -> code.pop());
        }
    }

    private static void referToLookalike(Site site, InvokeDynamicInstruction reference, DirectMethodHandleDesc target) {
        String name = target.methodName();
        List<ConstantDesc> arguments = reference.bootstrapArgs();
        for (String other : Lookalikes.ofMethod(site.program, target.owner(), name, target.lookupDescriptor())) {
            ConstantDesc handle = MethodHandleDesc.of(target.kind(), target.owner(), other, target.lookupDescriptor());
            site.offer("::" + Site.word(name), Kind.LIKELY, "::" + other + " in place of ::" + name, code -> {
                code.invokedynamic(
                        reference.invokedynamic().asSymbol().withArgs(arguments.get(0), handle, arguments.get(2)));
            });
        }
    }

    /** Swaps the last two arguments, and copies each collection that the node passes to its own code. */
    private static void changeArguments(Site site, InvokeInstruction call) {
        boolean isConstructor = call.name().equalsString(ConstantDescs.INIT_NAME);
        String name = isConstructor
                ? call.owner().asInternalName().replaceAll(".*[$/]", "")
                : call.name().toString();
        List<ClassDesc> types = call.typeSymbol().parameterList();
        if (types.size() >= 2 && types.getLast().equals(types.get(types.size() - 2))) {
            boolean isWide = TypeKind.from(types.getLast()).slotSize() == 2;
            site.offer(Site.word(name), Kind.UNLIKELY, "the last two arguments of " + name + "() swapped", code -> {
                CodeBuilder swapped = isWide ? code.dup2_x2().pop2() : code.swap();
                swapped.with(call);
            });
        }
        boolean isOwn = site.program.classes.containsKey(call.owner().asSymbol());
        for (int i = 0; i < types.size() && isOwn; i++) {
            ClassDesc type = types.get(i);
            List<TypeKind> later =
                    types.stream().skip(i + 1).map(TypeKind::from).toList();
            if (COPY_CLASSES.containsKey(type)) {
                String change = "a copy of the " + type.displayName() + " passed to " + name + "()";
                site.offer(
                        Site.word(name),
                        Kind.LIKELY,
                        change,
                        code -> copy(code, type, later).with(call));
            }
        }
    }

    /** Replaces the collection that lies under the values {@code above} on the stack with a copy. */
    private static CodeBuilder copy(CodeBuilder code, ClassDesc type, List<TypeKind> above) {
        if (!above.isEmpty()) {
            int slot = code.allocateLocal(above.getLast());
            code.storeLocal(above.getLast(), slot);
            return copy(code, type, above.subList(0, above.size() - 1)).loadLocal(above.getLast(), slot);
        }
        ClassDesc copy = COPY_CLASSES.get(type);
        ClassDesc source = type.equals(ConstantDescs.CD_Map) ? type : ConstantDescs.CD_Collection;
        code.new_(copy).dup_x1().swap();
        return code.invokespecial(copy, ConstantDescs.INIT_NAME, MethodTypeDesc.of(ConstantDescs.CD_void, source));
    }
}
