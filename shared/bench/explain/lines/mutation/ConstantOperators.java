package bench.explain.lines.mutation;

import bench.explain.lines.mutation.Mutation.Likelihood;
import bench.trace.Place;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import kv.Kv;

/** Mutates literals and named constants, which the compiler inlines. */
final class ConstantOperators {
    private static final int MAX_OTHER_STRINGS = 3;
    private static final int MAX_KEY_LENGTH = 24;
    private static final double SIMILAR = 0.6;
    private static final Map<String, String> STORES = Map.of(Kv.SEQ, "SEQ", Kv.LWW, "LWW");

    private ConstantOperators() {}

    static void apply(Site site) {
        if (site.instruction() instanceof ConstantInstruction constant) {
            switch (constant.constantValue()) {
                case Integer value -> {
                    changeNumber(site, value, ConstantDescs.CD_int, value);
                    flipBoolean(site, value);
                }
                case Long value -> changeNumber(site, value, ConstantDescs.CD_long, value);
                case String value when !isCaseLabel(site) -> changeString(site, value, CodeBuilder::loadConstant);
                default -> {}
            }
        } else if (site.instruction() instanceof InvokeDynamicInstruction call
                && call.name().equalsString("makeConcatWithConstants")
                && call.bootstrapArgs().size() == 1) {
            changeConcatenation(site, call);
        }
    }

    private static void changeNumber(Site site, ConstantDesc constant, ClassDesc type, long value) {
        boolean isVarargsBookkeeping = site.neighbour(1).instruction().opcode() == Opcode.ANEWARRAY
                || site.neighbour(-1).instruction().opcode() == Opcode.DUP;
        if (isVarargsBookkeeping || Math.abs((double) value) > Integer.MAX_VALUE / 100.0) {
            return;
        }
        Map<Long, Likelihood> others = new LinkedHashMap<>();
        boolean isSmall = Math.abs(value) < 10;
        others.put(value + 1, isSmall ? Likelihood.HIGH : Likelihood.LOW);
        others.put(value - 1, isSmall ? Likelihood.HIGH : Likelihood.LOW);
        if (value > 1) {
            for (long scaled : List.of(value * 2, value / 2, value * 10, value / 10)) {
                others.putIfAbsent(scaled, Likelihood.LOW);
            }
        }
        String digits = String.join("_?", Long.toString(Math.abs(value)).split(""));
        Optional<Place> literal = site.locate("(?<![\\w.])" + digits + "L?(?![\\w.])");
        Optional<String> name = literal.isPresent() ? Optional.empty() : nameOf(site, constant);
        if (literal.isPresent() && isSmall) {
            String written = Long.toString(Math.abs(value));
            ValueOperators.substitute(site, written, Long.toString(value), type, type.descriptorString());
        }
        others.forEach((other, likelihood) -> {
            String change = other + " in place of " + name.orElse(Long.toString(value));
            literal.or(() -> name.flatMap(found -> site.locate(Site.word(found))))
                    .ifPresent(line -> site.offer(line, likelihood, change, code -> Bytecode.push(code, type, other)));
        });
    }

    /** Returns the name of a constant with this value that the statement mentions. */
    private static Optional<String> nameOf(Site site, ConstantDesc value) {
        for (ClassModel type : site.program().classes()) {
            for (FieldModel field : type.fields()) {
                String name = field.fieldName().stringValue();
                boolean hasValue = field.findAttribute(Attributes.constantValue())
                        .filter(constant -> constant.constant().constantValue().toString().equals(value.toString()))
                        .isPresent();
                if (hasValue && site.locate(Site.word(name)).isPresent()) {
                    return Optional.of(name);
                }
            }
        }
        return Optional.empty();
    }

    private static void flipBoolean(Site site, int value) {
        if (value == 0 || value == 1) {
            boolean written = value == 1;
            String change = !written + " in place of " + written;
            site.offer(Site.word(String.valueOf(written)), Likelihood.HIGH, change, code -> {
                code.loadConstant(1 - value);
            });
        }
    }

    /** A switch on a string compares a hidden variable with each label, after it has dispatched on the hash code. */
    private static boolean isCaseLabel(Site site) {
        return site.neighbour(-1).instruction() instanceof LoadInstruction load
                && load.slot() > 0
                && Value.variable(site, load.slot(), site.offset()).isEmpty();
    }

    private static void changeString(Site site, String value, BiConsumer<CodeBuilder, String> emit) {
        if (STORES.containsKey(value)) {
            String change = "Kv.LIN in place of Kv." + STORES.get(value);
            site.offer(Site.word(STORES.get(value)), Likelihood.LOW, change, code -> emit.accept(code, Kv.LIN));
        }
        if (!isKeyLike(value)) {
            return;
        }
        List<String> candidates = site.program().strings().stream()
                .filter(ConstantOperators::isKeyLike)
                .toList();
        Optional<String> name = nameOf(site, value);
        for (String other : Spelling.nearest(value, candidates, MAX_OTHER_STRINGS)) {
            site.offer(
                    name.map(Site::word).orElse(Pattern.quote(quote(value))),
                    Spelling.similarity(value, other) > SIMILAR ? Likelihood.HIGHEST : Likelihood.LOW,
                    quote(other) + " in place of " + name.orElse(quote(value)),
                    code -> emit.accept(code, other));
        }
    }

    /** Long strings are messages for people, and the compiler joins a record's component names with semicolons. */
    private static boolean isKeyLike(String value) {
        return value.length() <= MAX_KEY_LENGTH && value.matches("[ -~&&[^;\"\\\\]]+");
    }

    private static String quote(String value) {
        return '"' + value + '"';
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
        ClassDesc string = ConstantDescs.CD_String;
        for (Value value : Value.inScope(site)) {
            if (value.type().equals(string) && !site.text().contains(value.name())) {
                site.offer("\\+", Likelihood.LOW, value.name() + " appended to the string", code -> {
                    value.load().accept(code.with(call));
                    code.invokevirtual(string, "concat", MethodTypeDesc.of(string, string));
                });
            }
        }
    }
}
