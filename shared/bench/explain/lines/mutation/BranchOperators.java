package bench.explain.lines.mutation;

import bench.explain.lines.mutation.Mutation.Likelihood;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Mutates conditions and early exits from loops. */
final class BranchOperators {
    private static final String CONDITION = "\\b(if|while|when)\\b|[?!<]|[^-]>|==|&&|\\|\\|";
    private static final Pattern SIMPLE_IF = Pattern.compile("(} else )?if \\((?!.*(&&|\\|\\||\\?|\\bif\\b)).*[{;]");

    /** Opcodes in pairs of opposites. The first six of each comparison family are in the order of SYMBOLS. */
    private static final List<Opcode> OPCODES = List.of(
            Opcode.IFEQ, Opcode.IFNE, Opcode.IFLT, Opcode.IFGE, Opcode.IFGT, Opcode.IFLE,
            Opcode.IF_ICMPEQ, Opcode.IF_ICMPNE, Opcode.IF_ICMPLT, Opcode.IF_ICMPGE, Opcode.IF_ICMPGT, Opcode.IF_ICMPLE,
            Opcode.IF_ACMPEQ, Opcode.IF_ACMPNE, Opcode.IFNULL, Opcode.IFNONNULL);

    private static final List<String> SYMBOLS = List.of("==", "!=", "<", ">=", ">", "<=");

    private BranchOperators() {}

    static void apply(Site site) {
        Opcode opcode = site.instruction().opcode();
        if (opcode == Opcode.GOTO || opcode == Opcode.RETURN) {
            continueLoop(site, opcode == Opcode.GOTO ? "break" : "return");
        } else if (site.instruction() instanceof BranchInstruction branch
                && OPCODES.contains(opcode)
                && !isOfForEach(site)) {
            compareByEquals(site, branch);
            changeComparison(site, branch);
            negate(site, branch);
            force(site, branch);
        }
    }

    private static boolean isOfForEach(Site site) {
        return site.neighbour(-1).instruction() instanceof InvokeInstruction call
                && call.name().equalsString("hasNext")
                && !site.text().contains("hasNext");
    }

    private static void compareByEquals(Site site, BranchInstruction branch) {
        if (branch.opcode() != Opcode.IF_ACMPEQ && branch.opcode() != Opcode.IF_ACMPNE) {
            return;
        }
        Opcode test = branch.opcode() == Opcode.IF_ACMPEQ ? Opcode.IFNE : Opcode.IFEQ;
        MethodTypeDesc type =
                MethodTypeDesc.of(ConstantDescs.CD_boolean, ConstantDescs.CD_Object, ConstantDescs.CD_Object);
        String change = site.text().contains("!=") ? "references compared by equals()" : "equals() in place of ==";
        site.offer("[=!]=", Likelihood.HIGHEST, change, code -> {
            code.invokestatic(ClassDesc.of("java.util.Objects"), "equals", type);
            code.branch(test, branch.target());
        });
    }

    /** The compiler may jump on a comparison or on its opposite, so the source text decides how a change is named. */
    private static void changeComparison(Site site, BranchInstruction branch) {
        int position = OPCODES.indexOf(branch.opcode());
        boolean testsBoolean = position < 2
                && site.neighbour(-1).instruction() instanceof InvokeInstruction call
                && call.typeSymbol().returnType().equals(ConstantDescs.CD_boolean);
        if (position >= 2 * SYMBOLS.size() || testsBoolean) {
            return;
        }
        int compiled = position % SYMBOLS.size();
        boolean hasSame = site.locate(operator(compiled)).isPresent();
        boolean hasOpposite = site.locate(operator(opposite(compiled))).isPresent();
        int written = hasSame ? compiled : opposite(compiled);
        for (int other = 0; other < SYMBOLS.size(); other++) {
            if (other == compiled || other == opposite(compiled)) {
                continue;
            }
            String symbol = SYMBOLS.get(hasSame ? other : opposite(other));
            String change = hasSame && hasOpposite
                    ? "another comparison operator"
                    : symbol + " in place of " + SYMBOLS.get(written);
            boolean keepsKind = (compiled < 2) == (other < 2);
            Opcode opcode = OPCODES.get(position - compiled + other);
            site.offer(
                    operator(written),
                    keepsKind ? Likelihood.HIGH : Likelihood.MEDIUM,
                    change,
                    code -> code.branch(opcode, branch.target()));
        }
    }

    /** Matches a comparison operator, but no arrow, shift or bracket of a type argument. */
    private static String operator(int position) {
        String symbol = SYMBOLS.get(position);
        return symbol.length() == 2 ? symbol : "\\s" + symbol + "\\s";
    }

    private static int opposite(int position) {
        return position ^ 1;
    }

    private static void negate(Site site, BranchInstruction branch) {
        Opcode opcode = OPCODES.get(opposite(OPCODES.indexOf(branch.opcode())));
        String change = (isSimpleIf(site) ? "the" : "a") + " condition negated";
        site.offer(CONDITION, Likelihood.HIGH, change, code -> code.branch(opcode, branch.target()));
    }

    private static void force(Site site, BranchInstruction branch) {
        boolean hasTwoOperands = branch.opcode().name().contains("CMP");
        for (boolean jumps : List.of(false, true)) {
            // An if statement with one test jumps when its condition is false.
            String change = isSimpleIf(site) ? "the condition always " + !jumps : "a condition replaced by a constant";
            site.offer(CONDITION, Likelihood.LOW, change, code -> {
                code.pop();
                if (hasTwoOperands) {
                    code.pop();
                }
                if (jumps) {
                    code.goto_(branch.target());
                }
            });
        }
    }

    private static boolean isSimpleIf(Site site) {
        long tests = site.siblingsOnLine().stream()
                .filter(other -> OPCODES.contains(other.instruction().opcode()))
                .count();
        return tests == 1 && SIMPLE_IF.matcher(site.text()).matches();
    }

    /** Replaces a {@code break} or {@code return} with the jump that ends the body of the enclosing loop. */
    private static void continueLoop(Site site, String keyword) {
        Optional<Site> loopEnd = site.following().stream()
                .filter(later -> later.instruction().opcode() == Opcode.GOTO)
                .filter(later -> site.code().labelToBci(targetOf(later)) <= site.offset())
                .findFirst();
        boolean jumpsBack = keyword.equals("break") && site.code().labelToBci(targetOf(site)) <= site.offset();
        if (loopEnd.isEmpty() || jumpsBack || !site.text().contains(keyword + ";")) {
            return;
        }
        Instruction update = loopEnd.get().neighbour(-1).instruction();
        site.offer(site.place(), Likelihood.MEDIUM, "continue in place of " + keyword, code -> {
            if (update instanceof IncrementInstruction) {
                code.with(update);
            }
            code.goto_(targetOf(loopEnd.get()));
        });
    }

    private static Label targetOf(Site jump) {
        return ((BranchInstruction) jump.instruction()).target();
    }
}
