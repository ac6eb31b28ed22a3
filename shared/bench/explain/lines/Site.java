package bench.explain.lines;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import sim.event.Place;

/** One instruction of a node. */
record Site(MethodModel method, Instruction instruction, Place place) {
    static List<Site> allOf(ClassModel owner, MethodModel method) {
        String file = owner.findAttribute(Attributes.sourceFile())
                .orElseThrow()
                .sourceFile()
                .stringValue();
        List<Site> sites = new ArrayList<>();
        int line = 0;
        for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
            if (element instanceof LineNumber number) {
                line = number.line();
            } else if (element instanceof Instruction instruction) {
                sites.add(new Site(method, instruction, new Place(file, line)));
            }
        }
        return sites;
    }

    boolean isInInitialiser() {
        return method.methodName().stringValue().startsWith("<");
    }

    /** Whether this instruction calls a method that puts something into a collection. */
    boolean inserts() {
        return instruction instanceof InvokeInstruction call
                && call.name().stringValue().matches("(add|put|merge).*");
    }

    /** Whether this instruction reads a local variable, other than {@code this}, that {@code other} reads or assigns. */
    boolean readsVariableOf(Site other) {
        if (!(instruction instanceof LoadInstruction read) || !method.equals(other.method)) {
            return false;
        }
        boolean isThis = read.slot() == 0 && !method.flags().has(AccessFlag.STATIC);
        return switch (other.instruction) {
            case LoadInstruction load -> !isThis && load.slot() == read.slot();
            case StoreInstruction store -> store.slot() == read.slot();
            default -> false;
        };
    }

    /** Whether {@code other} assigns a field that this instruction reads, or is in a method that it calls. */
    boolean dependsOn(Site other) {
        if (instruction instanceof InvokeInstruction call) {
            return call.name().equals(other.method.methodName())
                    && call.owner().equals(other.method.parent().orElseThrow().thisClass());
        }
        return instruction instanceof FieldInstruction read
                && other.instruction instanceof FieldInstruction write
                && read.opcode().name().startsWith("GET")
                && write.opcode().name().startsWith("PUT")
                && read.field().equals(write.field());
    }
}
