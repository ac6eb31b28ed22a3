package bench.explain.lines;

import bench.explain.lines.Mutation.Kind;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.util.List;

/** Mutates a call so that it calls another method, or none. */
final class CallOperators {
    private CallOperators() {}

    static void apply(Site site, InvokeInstruction call) {
        ClassDesc owner = call.owner().asSymbol();
        String name = call.name().stringValue();
        String descriptor = call.type().stringValue();
        boolean isStatement = descriptor.endsWith("V") || site.neighbour(1).opcode() == Opcode.POP;
        List<String> others = Lookalikes.ofMethod(site.program, owner, name, descriptor);
        for (String other : others) {
            Kind kind = other.equals(others.getFirst()) ? Kind.LIKELY : Kind.UNLIKELY;
            if (isStatement && Lookalikes.similarity(name, other) == 0) {
                kind = kind == Kind.LIKELY ? Kind.UNDOING : Kind.REMOVAL;
            }
            site.offer(Site.word(name), kind, other + "() in place of " + name + "()", code -> {
                code.invoke(call.opcode(), owner, other, call.typeSymbol(), call.isInterface());
            });
        }
        if (call.opcode() != Opcode.INVOKESTATIC && descriptor.equals("()V")) {
            site.offer(Site.word(name), Kind.REMOVAL, "the call to " + name + "() removed", code -> code.pop());
        }
    }
}
