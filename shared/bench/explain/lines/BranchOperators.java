package bench.explain.lines;

import bench.explain.lines.Mutation.Kind;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;

/** Mutates conditions. */
final class BranchOperators {
    /** The comparisons in opcodes and in Java. Opposites differ in the lowest bit of their index. */
    private static final List<String> SUFFIXES = List.of("EQ", "NE", "LT", "GE", "GT", "LE");

    private static final List<String> SYMBOLS = List.of("==", "!=", "<", ">=", ">", "<=");
    private static final MethodTypeDesc EQUALS = MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;Ljava/lang/Object;)Z");

    private BranchOperators() {}

    static void apply(Site site, BranchInstruction branch) {
        String opcode = branch.opcode().name();
        int compiled = SUFFIXES.indexOf(opcode.substring(opcode.length() - 2));
        if (compiled < 0) {
            return;
        }
        String family = opcode.substring(0, opcode.length() - 2);
        Optional<String> flag = booleanBefore(site);
        if (family.equals("IF_ACMP")) {
            site.offer("[=!]=", Kind.TRAP, "references compared by equals()", code -> {
                code.invokestatic(ClassDesc.of("java.util.Objects"), "equals", EQUALS);
                code.branch(compiled == 0 ? Opcode.IFNE : Opcode.IFEQ, branch.target());
            });
        } else if (flag.isPresent()) {
            String subject = Site.word(flag.get().replace("()", ""));
            Opcode negated = compiled == 0 ? Opcode.IFNE : Opcode.IFEQ;
            site.offer(subject, Kind.LIKELY, flag.get() + " negated", code -> code.branch(negated, branch.target()));
            site.offer(subject, Kind.REMOVAL, flag.get() + " always " + (compiled == 0), code -> code.pop());
            site.offer(subject, Kind.REMOVAL, flag.get() + " always " + (compiled != 0), code -> {
                code.pop().goto_(branch.target());
            });
        } else {
            changeComparison(site, branch, family, compiled);
        }
    }

    /** Returns the name of the boolean call, field or variable that the jump tests. */
    private static Optional<String> booleanBefore(Site site) {
        return switch (site.neighbour(-1)) {
            case InvokeInstruction call
            when call.type().stringValue().endsWith(")Z") -> Optional.of(call.name() + "()");
            case FieldInstruction field
            when field.type().equalsString("Z") -> Optional.of(field.name().toString());
            case LoadInstruction load ->
                site.variable(load.slot())
                        .filter(local -> local.type().equalsString("Z"))
                        .map(local -> local.name().stringValue());
            default -> Optional.of("instanceof").filter(_ -> site.neighbour(-1).opcode() == Opcode.INSTANCEOF);
        };
    }

    /** The compiler may jump on a comparison or on its opposite, so the source text decides which one is written. */
    private static void changeComparison(Site site, BranchInstruction branch, String family, int compiled) {
        int flip = site.locate(operator(compiled)).isPresent() ? 0 : 1;
        boolean isAmbiguous = flip == 0 && site.locate(operator(compiled ^ 1)).isPresent();
        for (int other = 0; other < SYMBOLS.size() && !isAmbiguous; other++) {
            Opcode opcode = Opcode.valueOf(family + SUFFIXES.get(other));
            String change = SYMBOLS.get(other ^ flip) + " in place of " + SYMBOLS.get(compiled ^ flip);
            Kind kind = (compiled < 2) == (other < 2) ? Kind.LIKELY : Kind.UNLIKELY;
            if (other != compiled) {
                site.offer(operator(compiled ^ flip), kind, change, code -> code.branch(opcode, branch.target()));
            }
        }
    }

    /** Matches a comparison operator, but no arrow, shift or bracket of a type argument. */
    private static String operator(int index) {
        String symbol = SYMBOLS.get(index);
        return symbol.length() == 2 ? symbol : "[\\s\\w)\\]]" + symbol + "[a-z0-9(]|\\s" + symbol + "\\s";
    }
}
