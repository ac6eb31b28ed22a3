package node;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** A record component that a message set to null, although its type does not allow that. */
record NullComponent(RecordComponent component) {
    /** Returns nothing if the message has another problem, or if the record is the kernel's own. */
    static Optional<NullComponent> of(JacksonException misfit) {
        if (!Misfit.isNull(misfit) || misfit.getPath().isEmpty()) {
            return Optional.empty();
        }
        JacksonException.Reference field = misfit.getPath().getLast();
        if (!(field.from() instanceof Class<?> type) || !type.isRecord() || type == Node.Init.class) {
            return Optional.empty();
        }
        String name = String.valueOf(field.getPropertyName()).replace("_", "");
        return Stream.of(type.getRecordComponents())
                .filter(component -> component.getName().replace("_", "").equalsIgnoreCase(name))
                .findFirst()
                .map(NullComponent::new);
    }

    /** Returns a clause for the text of an error. */
    String summary() {
        return name() + " is null (declare it " + optionalType() + ")";
    }

    /** Returns the place, the problem and the remedy, for the node's log. */
    String advice() {
        return declaration().map(place -> place + ": ").orElse("") + "a message has null for " + name() + ". "
                + remedy();
    }

    String remedy() {
        return "To accept null, declare the component as `" + optionalType() + " " + component.getName() + "`.";
    }

    private String name() {
        return component.getDeclaringRecord().getSimpleName() + "." + component.getName();
    }

    private String optionalType() {
        Type boxed = component.getType().isPrimitive()
                ? MethodType.methodType(component.getType()).wrap().returnType()
                : component.getGenericType();
        String unqualified = boxed.getTypeName().replaceAll("\\w+[.$]\\d*", "");
        return "Optional<" + unqualified + ">";
    }

    /** Returns the record's file and line. Reflection has neither, but the class file has both. */
    private Optional<String> declaration() {
        Class<?> type = component.getDeclaringRecord();
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (in == null) {
                return Optional.empty();
            }
            ClassModel model = ClassFile.of().parse(in.readAllBytes());
            return model.findAttribute(Attributes.sourceFile())
                    .flatMap(source ->
                            firstLine(model).map(line -> source.sourceFile().stringValue() + ":" + line));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<Integer> firstLine(ClassModel model) {
        return model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(CodeModel::elementStream)
                .filter(LineNumber.class::isInstance)
                .map(element -> ((LineNumber) element).line())
                .min(Integer::compare);
    }
}
