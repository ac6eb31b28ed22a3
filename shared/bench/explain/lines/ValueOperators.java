package bench.explain.lines;

import bench.explain.lines.Mutation.Kind;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Mutates the values that code uses: literals, variables and the results of calls. */
final class ValueOperators {
    /** A string that could be a key or a name. Longer ones are messages for people. */
    private static final Pattern KEY = Pattern.compile("[ -~&&[^;\"\\\\]]{1,24}");

    private ValueOperators() {}

    static void apply(Site site) {
        switch (site.instruction) {
            case ConstantInstruction constant -> changeLiteral(site, constant);
            case InvokeDynamicInstruction call
            when call.name().equalsString("makeConcatWithConstants") -> changeConcatenation(site, call);
            case LoadInstruction load
            when !isCapturedByLambda(site) ->
                site.variable(load.slot()).ifPresent(local -> changeVariable(site, local));
            case InvokeInstruction call ->
                makeOffByOne(site, call.name() + "()", call.typeSymbol().returnType());
            default -> {}
        }
    }

    /** The loads just before a lambda is created stand for uses in its body, which have their own sites. */
    private static boolean isCapturedByLambda(Site site) {
        int distance = 1;
        while (site.neighbour(distance) instanceof LoadInstruction) {
            distance++;
        }
        return site.neighbour(distance) instanceof InvokeDynamicInstruction lambda
                && lambda.bootstrapMethod().methodName().equals("metafactory")
                && distance <= lambda.typeSymbol().parameterCount();
    }

    private static void changeVariable(Site site, LocalVariableInfo local) {
        makeOffByOne(site, local.name().toString(), local.typeSymbol());
        useOtherVariable(site, local.name().toString(), local.typeSymbol());
    }

    private static void makeOffByOne(Site site, String name, ClassDesc type) {
        String subject = Site.word(name.replace("()", ""));
        TypeKind kind = TypeKind.from(type);
        // A wrong result of the node's own method is better repaired inside that method.
        boolean isFromLibrary = site.instruction instanceof InvokeInstruction call
                && !site.program.classes.containsKey(call.owner().asSymbol());
        for (int delta : kind == TypeKind.INT || kind == TypeKind.LONG ? List.of(-1, 1) : List.<Integer>of()) {
            String change = (delta < 0 ? "1 subtracted from " : "1 added to ") + name;
            site.offer(subject, isFromLibrary ? Kind.LIKELY : Kind.UNLIKELY, change, code -> {
                code.with(site.instruction);
                code.loadConstant(delta).conversion(TypeKind.INT, kind);
                code.with(OperatorInstruction.of(kind == TypeKind.LONG ? Opcode.LADD : Opcode.IADD));
            });
        }
    }

    private static void useOtherVariable(Site site, String name, ClassDesc type) {
        for (LocalVariableInfo other : site.variables()) {
            if (other.typeSymbol().equals(type) && !other.name().equalsString(name)) {
                String change = other.name() + " in place of " + name;
                TypeKind kind = TypeKind.from(type);
                site.offer(Site.word(name), Kind.UNLIKELY, change, code -> code.loadLocal(kind, other.slot()));
            }
        }
    }

    private static void changeLiteral(Site site, ConstantInstruction constant) {
        // A switch on a string compares a hidden variable with each label, after it has dispatched on the hash code.
        boolean isCaseLabel = site.neighbour(-1) instanceof LoadInstruction load
                && load.slot() > 0
                && site.variable(load.slot()).isEmpty();
        switch (constant.constantValue()) {
            case String value when !isCaseLabel -> changeString(site, value, CodeBuilder::loadConstant);
            case Integer value -> changeNumber(site, value, ConstantDescs.CD_int);
            case Long value -> changeNumber(site, value, ConstantDescs.CD_long);
            default -> {}
        }
    }

    /** The compiler adds constants for varargs, {@code ++} and comparisons, and has 0 and 1 for false and true. */
    private static void changeNumber(Site site, long value, ClassDesc type) {
        Opcode before = site.neighbour(-1).opcode();
        Opcode after = site.neighbour(1).opcode();
        boolean isForVarargs = after == Opcode.ANEWARRAY || before == Opcode.DUP;
        boolean mayBeImplicit = value == 0
                        && (before == Opcode.GOTO || site.locate("\\bfalse\\b").isPresent())
                || value == 1
                        && (after == Opcode.GOTO
                                || site.locate("\\btrue\\b|\\+\\+|--").isPresent());
        if (isForVarargs || mayBeImplicit || Math.abs((double) value) > Integer.MAX_VALUE / 10.0) {
            return;
        }
        useOtherVariable(site, Long.toString(value), type);
        boolean isSmall = Math.abs(value) < 10;
        for (long other : isSmall ? List.of(value - 1, value + 1) : List.of(value / 10, value / 2, value * 10)) {
            Kind kind = isSmall ? Kind.LIKELY : Kind.TIMING;
            site.offer(Site.word(Math.abs(value)), kind, other + " in place of " + value, code -> {
                code.loadConstant(other).conversion(TypeKind.LONG, TypeKind.from(type));
            });
        }
    }

    private static void changeString(Site site, String value, BiConsumer<CodeBuilder, String> emit) {
        List<String> keys =
                site.program.strings.stream().filter(KEY.asMatchPredicate()).toList();
        for (String other : keys.contains(value) ? Lookalikes.of(value, keys) : List.<String>of()) {
            String change = "\"" + other + "\" in place of \"" + value + "\"";
            site.offer(Pattern.quote("\"" + value + "\""), Kind.LIKELY, change, code -> emit.accept(code, other));
        }
    }

    private static void changeConcatenation(Site site, InvokeDynamicInstruction call) {
        String[] literals = call.bootstrapArgs().getFirst().toString().split(Program.OPERAND, -1);
        for (int i = 0; i < literals.length; i++) {
            int changed = i;
            changeString(site, literals[changed], (code, other) -> {
                String[] recipe = literals.clone();
                recipe[changed] = other;
                code.invokedynamic(call.invokedynamic().asSymbol().withArgs(String.join(Program.OPERAND, recipe)));
            });
        }
    }
}
