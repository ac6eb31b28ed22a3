package bench.explain.lines.mutation;

import bench.explain.lines.mutation.Mutation.Likelihood;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Mutates the values that code reads, computes and assigns. */
final class ValueOperators {
    /** The symbols of the arithmetic opcodes, by their names without the letter for the type. */
    private static final Map<String, String> SYMBOLS = Map.of("ADD", "+", "SUB", "-", "MUL", "*", "DIV", "/", "REM", "%");

    private static final Map<String, List<String>> CONFUSED_WITH = Map.of(
            "ADD", List.of("SUB", "MUL"),
            "SUB", List.of("ADD"),
            "MUL", List.of("ADD", "DIV"),
            "DIV", List.of("REM", "MUL"),
            "REM", List.of("DIV"));

    private ValueOperators() {}

    static void apply(Site site) {
        switch (site.instruction()) {
            case LoadInstruction load when !isCapturedByLambda(site) ->
                Value.variable(site, load.slot(), site.offset()).ifPresent(variable -> changeVariable(site, variable));
            case StoreInstruction store ->
                Value.variable(site, store.slot(), site.endOffset()).ifPresent(variable -> changeStore(site, variable));
            case IncrementInstruction increment ->
                Value.variable(site, increment.slot(), site.offset()).ifPresent(variable -> {
                    String change = "the update of " + variable.name() + " removed";
                    site.offer(Site.word(variable.name()), Likelihood.LOW, change, code -> code.nop());
                });
            case FieldInstruction field when field.opcode() == Opcode.GETFIELD -> changeFieldRead(site, field);
            case FieldInstruction field when field.opcode() == Opcode.PUTFIELD -> changeFieldWrite(site, field);
            case InvokeInstruction call -> changeResult(site, call);
            case OperatorInstruction operator -> changeArithmetic(site, operator);
            default -> {}
        }
    }

    /** The loads just before a lambda is created stand for uses in its body, which have their own sites. */
    private static boolean isCapturedByLambda(Site site) {
        int distance = 1;
        while (site.neighbour(distance).instruction() instanceof LoadInstruction) {
            distance++;
        }
        return site.neighbour(distance).instruction() instanceof InvokeDynamicInstruction lambda
                && lambda.bootstrapMethod().methodName().equals("metafactory")
                && distance <= lambda.typeSymbol().parameterCount();
    }

    private static void changeVariable(Site site, Value variable) {
        offByOne(site, variable.name(), variable.type(), "the value of " + variable.name(), Likelihood.MEDIUM);
        substitute(site, variable.name(), variable.name(), variable.type(), variable.signature());
    }

    private static void changeFieldRead(Site site, FieldInstruction field) {
        String name = field.name().stringValue();
        ClassDesc owner = field.owner().asSymbol();
        offByOne(site, name, field.typeSymbol(), "the value of " + name, Likelihood.MEDIUM);
        Optional<String> signature = Value.signatureOfField(site.program(), owner, name);
        signature.ifPresent(found -> substitute(site, name, name, field.typeSymbol(), found));
        boolean isOfThis = site.neighbour(-1).instruction().opcode() == Opcode.ALOAD_0;
        if (!isOfThis) {
            useOtherField(site, field);
        }
    }

    private static void changeResult(Site site, InvokeInstruction call) {
        String name = call.name().stringValue();
        ClassDesc owner = call.owner().asSymbol();
        ClassDesc type = call.typeSymbol().returnType();
        // A wrong result of the node's own method is better repaired inside that method.
        Likelihood likelihood = site.program().find(owner).isPresent() ? Likelihood.LOW : Likelihood.HIGH;
        if (name.equals("intValue") || name.equals("longValue")) {
            offByOne(site, "", type, "an unboxed number", Likelihood.MEDIUM);
        } else {
            offByOne(site, name, type, "the result of " + name + "()", likelihood);
        }
        if (call.typeSymbol().parameterCount() == 0) {
            Optional<String> signature = name.equals("id") && type.equals(ConstantDescs.CD_String)
                    ? Optional.of(type.descriptorString())
                    : Value.signatureOfField(site.program(), owner, name);
            signature.ifPresent(found -> substitute(site, name, name + "()", type, found));
        }
    }

    private static void offByOne(Site site, String name, ClassDesc type, String what, Likelihood likelihood) {
        if (!Bytecode.isInteger(type)) {
            return;
        }
        for (int delta : List.of(-1, 1)) {
            String change = (delta < 0 ? "1 subtracted from " : "1 added to ") + what;
            site.offer(name.isEmpty() ? "." : Site.word(name), likelihood, change, code -> {
                Bytecode.push(code.with(site.instruction()), type, delta);
                Bytecode.add(code, type);
            });
        }
    }

    /** Replaces the value that the instruction pushes with each other value of its type that is in scope. */
    static void substitute(Site site, String name, String shown, ClassDesc type, String signature) {
        for (Value other : Value.inScope(site)) {
            boolean isSame = other.name().equals(shown) || other.name().endsWith("." + shown) && shown.endsWith(")");
            if (!isSame && other.type().equals(type) && other.signature().equals(signature)) {
                Likelihood likelihood = other.name().contains(".") ? Likelihood.LOW : Likelihood.MEDIUM;
                site.offer(Site.word(name), likelihood, other.name() + " in place of " + shown, code -> {
                    Bytecode.pop(code.with(site.instruction()), type);
                    other.load().accept(code);
                });
            }
        }
    }

    private static void useOtherField(Site site, FieldInstruction field) {
        String name = field.name().stringValue();
        ClassDesc owner = field.owner().asSymbol();
        Optional<String> signature = Value.signatureOfField(site.program(), owner, name);
        for (FieldModel other : site.program().find(owner).map(Value::instanceFields).orElse(List.of())) {
            String otherName = other.fieldName().stringValue();
            if (!otherName.equals(name)
                    && other.fieldTypeSymbol().equals(field.typeSymbol())
                    && signature.equals(Optional.of(Value.signatureOf(other)))) {
                site.offer(Site.word(name), Likelihood.MEDIUM, otherName + " in place of " + name, code -> {
                    code.fieldAccess(field.opcode(), owner, otherName, field.typeSymbol());
                });
            }
        }
    }

    private static void changeStore(Site site, Value variable) {
        String assignment = Site.word(variable.name()) + "\\s*[=:]";
        if (Bytecode.isCollection(variable.type())) {
            site.offer(assignment, Likelihood.MEDIUM, "a copy assigned to " + variable.name(), code -> {
                Bytecode.copy(code, variable.type());
                code.with(site.instruction());
            });
        } else if (Bytecode.isInteger(variable.type())) {
            for (int delta : List.of(-1, 1)) {
                String change = (delta < 0 ? "1 less" : "1 more") + " assigned to " + variable.name();
                site.offer(assignment, Likelihood.LOW, change, code -> {
                    Bytecode.push(code, variable.type(), delta);
                    Bytecode.add(code, variable.type());
                    code.with(site.instruction());
                });
            }
        }
    }

    private static void changeFieldWrite(Site site, FieldInstruction field) {
        if (site.isInConstructor()) {
            return;
        }
        String name = field.name().stringValue();
        ClassDesc type = field.typeSymbol();
        useOtherField(site, field);
        site.offer(Site.word(name), Likelihood.LOW, "the assignment to " + name + " removed", code -> {
            Bytecode.pop(code, type);
            code.pop();
        });
        if (!Bytecode.isInteger(type)) {
            return;
        }
        for (boolean adds : List.of(true, false)) {
            String change = adds ? "+= in place of =" : "the greater of the old and the new value assigned to " + name;
            site.offer(Site.word(name) + "\\s*=[^=]", Likelihood.MEDIUM, change, code -> {
                int assigned = Bytecode.spill(code, List.of(type))[0];
                code.dup().getfield(field.field()).loadLocal(TypeKind.from(type), assigned);
                if (adds) {
                    Bytecode.add(code, type);
                } else {
                    code.invokestatic(Bytecode.MATH, "max", MethodTypeDesc.of(type, type, type));
                }
                code.with(field);
            });
        }
    }

    private static void changeArithmetic(Site site, OperatorInstruction operator) {
        ClassDesc type = operator.typeKind().upperBound();
        String prefix = operator.opcode().name().substring(0, 1);
        String operation = operator.opcode().name().substring(1);
        if (!Bytecode.isInteger(type) || !SYMBOLS.containsKey(operation)) {
            return;
        }
        String symbol = SYMBOLS.get(operation);
        String subject = Pattern.quote(symbol);
        for (String other : CONFUSED_WITH.get(operation)) {
            OperatorInstruction replacement = OperatorInstruction.of(Opcode.valueOf(prefix + other));
            String change = SYMBOLS.get(other) + " in place of " + symbol;
            site.offer(subject, Likelihood.MEDIUM, change, code -> code.with(replacement));
        }
        site.offer(subject, Likelihood.LOW, symbol + " and its right operand removed", code -> Bytecode.pop(code, type));
        site.offer(subject, Likelihood.LOW, symbol + " and its left operand removed", code -> {
            int[] slots = Bytecode.spill(code, List.of(type, type));
            code.loadLocal(operator.typeKind(), slots[1]);
        });
        if (operation.equals("REM")) {
            site.offer(subject, Likelihood.HIGHEST, "Math.floorMod() in place of %", code -> {
                code.invokestatic(Bytecode.MATH, "floorMod", MethodTypeDesc.of(type, type, type));
            });
        }
    }
}
