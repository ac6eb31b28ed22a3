package bench.explain.lines.mutation;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.FieldModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.LocalVariableInfo;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import node.Node;

/**
 * A value that code can name without side effects: a variable, a field, a component of a record, or the node's id.
 *
 * @param name as the source would write it
 * @param signature the type with its type arguments
 * @param load emits the code that pushes the value
 */
record Value(String name, ClassDesc type, String signature, Consumer<CodeBuilder> load) {
    private static final ClassDesc NODE = ClassDesc.of(Node.class.getName());

    /** Returns the values in scope at {@code site}. */
    static List<Value> inScope(Site site) {
        List<Value> values = new ArrayList<>();
        for (LocalVariableInfo local : locals(site, site.offset())) {
            Value variable = of(site, local);
            if (!variable.name.equals("this")) {
                values.add(variable);
                values.addAll(variable.components(site.program()));
            } else if (!site.isInConstructor()) {
                values.addAll(membersOfThis(site));
            }
        }
        return values;
    }

    /** Returns the variable that occupies {@code slot} at a bytecode offset, unless the compiler introduced it. */
    static Optional<Value> variable(Site site, int slot, int offset) {
        return locals(site, offset).stream()
                .filter(local -> local.slot() == slot && !local.name().equalsString("this"))
                .map(local -> of(site, local))
                .findFirst();
    }

    /** Returns the generic signature of a field of one of the node's classes. */
    static Optional<String> signatureOfField(Program program, ClassDesc owner, String name) {
        return program.find(owner).stream()
                .flatMap(type -> type.fields().stream())
                .filter(field -> field.fieldName().equalsString(name))
                .map(Value::signatureOf)
                .findFirst();
    }

    private static List<LocalVariableInfo> locals(Site site, int offset) {
        return site.code().findAttributes(Attributes.localVariableTable()).stream()
                .flatMap(table -> table.localVariables().stream())
                .filter(local -> local.startPc() <= offset && offset < local.startPc() + local.length())
                .filter(local -> !local.name().isEmpty())
                .toList();
    }

    private static Value of(Site site, LocalVariableInfo local) {
        String signature = site.code().findAttributes(Attributes.localVariableTypeTable()).stream()
                .flatMap(table -> table.localVariableTypes().stream())
                .filter(generic -> generic.slot() == local.slot() && generic.startPc() == local.startPc())
                .map(generic -> generic.signature().stringValue())
                .findFirst()
                .orElse(local.type().stringValue());
        ClassDesc type = local.typeSymbol();
        return new Value(
                local.name().stringValue(), type, signature, code -> code.loadLocal(TypeKind.from(type), local.slot()));
    }

    private static List<Value> membersOfThis(Site site) {
        ClassDesc owner = site.owner().thisClass().asSymbol();
        List<Value> members = new ArrayList<>();
        for (FieldModel field : instanceFields(site.owner())) {
            String name = field.fieldName().stringValue();
            ClassDesc type = field.fieldTypeSymbol();
            members.add(new Value(
                    name, type, signatureOf(field), code -> code.aload(0).getfield(owner, name, type)));
        }
        if (superclassOf(site.owner()).equals(NODE)) {
            ClassDesc string = ConstantDescs.CD_String;
            Consumer<CodeBuilder> id = code -> code.aload(0).invokevirtual(NODE, "id", MethodTypeDesc.of(string));
            members.add(new Value("id()", string, string.descriptorString(), id));
        }
        return members;
    }

    private List<Value> components(Program program) {
        List<Value> components = new ArrayList<>();
        Optional<ClassModel> model =
                program.find(type).filter(found -> found.findAttribute(Attributes.record()).isPresent());
        for (FieldModel field : model.map(Value::instanceFields).orElse(List.of())) {
            String accessor = field.fieldName().stringValue();
            MethodTypeDesc returns = MethodTypeDesc.of(field.fieldTypeSymbol());
            components.add(new Value(
                    name + "." + accessor + "()",
                    field.fieldTypeSymbol(),
                    signatureOf(field),
                    load.andThen(code -> code.invokevirtual(type, accessor, returns))));
        }
        return components;
    }

    static List<FieldModel> instanceFields(ClassModel type) {
        return type.fields().stream()
                .filter(field -> !field.flags().has(AccessFlag.STATIC))
                .filter(field -> !field.flags().has(AccessFlag.SYNTHETIC))
                .toList();
    }

    static ClassDesc superclassOf(ClassModel type) {
        return type.superclass().map(parent -> parent.asSymbol()).orElse(ConstantDescs.CD_Object);
    }

    static String signatureOf(FieldModel field) {
        return field.findAttribute(Attributes.signature())
                .map(generic -> generic.signature().stringValue())
                .orElse(field.fieldType().stringValue());
    }
}
