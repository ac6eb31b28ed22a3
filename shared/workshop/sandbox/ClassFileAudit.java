package workshop.sandbox;

import bench.run.Trial;
import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.OwnThreads;
import bench.source.SourceProblem;
import com.fasterxml.jackson.annotation.JsonAutoDetect;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds what a node's class files use beyond the {@link AllowList}. None of the node's code runs. The class files must
 * come from the judge's own compiler, whose bootstrap methods and dynamic constants are trusted.
 */
public final class ClassFileAudit {
    private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([\\w/$]+)[;<]");
    private static final String SHARES_A_FILE = " (nodes could share a file)";

    /** The superclasses that give {@code @JsonAutoDetect} no private member to open. */
    private static final Set<String> PLAIN_SUPERCLASSES =
            Set.of("java/lang/Object", "java/lang/Record", "java/lang/Enum");

    /** By internal name, such as {@code raft/Log$Entry}. */
    private final Map<String, ClassModel> own = new LinkedHashMap<>();

    /** For each forbidden use, the first place that has it. */
    private final Map<String, String> places = new LinkedHashMap<>();

    private final FileAccess files;

    /** Naming these types would only repeat a refusal, without its line. */
    private final Set<String> typesOfRefusedMembers = new HashSet<>();

    private ClassFileAudit(Map<String, byte[]> classes, FileAccess files) {
        this.files = files;
        for (byte[] classFile : classes.values()) {
            ClassModel type = ClassFile.of().parse(classFile);
            own.put(type.thisClass().asInternalName(), type);
        }
    }

    /**
     * Returns phrases such as "Stage1.java:12 uses java.lang.Class.forName", or none if the node may be graded.
     *
     * @param trials the exercise's runs, which decide whether the node has peers
     * @throws SourceProblem if the node does not compile
     */
    public static List<String> forbiddenUses(NodeSource node, List<Trial> trials) throws SourceProblem {
        boolean hasPeers = trials.stream().anyMatch(trial -> trial.options().nodeCount() > 1);
        boolean runsAsProcesses = OwnThreads.in(node).isPresent();
        return forbiddenUses(Compilation.of(node), FileAccess.of(hasPeers, runsAsProcesses));
    }

    static List<String> forbiddenUses(Map<String, byte[]> classes, FileAccess files) {
        var audit = new ClassFileAudit(classes, files);
        audit.own.values().forEach(audit::checkMembers);
        audit.own.values().forEach(audit::checkTypes);
        return audit.places.entrySet().stream()
                .map(use -> use.getValue() + " " + use.getKey())
                .toList();
    }

    private void checkMembers(ClassModel type) {
        String name = type.thisClass().asInternalName();
        if (name.contains("/") && load(name).isPresent()) {
            places.putIfAbsent("replaces the judge's class " + dotted(name), fileOf(type));
        }
        for (MethodModel method : type.methods()) {
            if (method.flags().has(AccessFlag.NATIVE)) {
                places.putIfAbsent("declares the native method " + method.methodName(), fileOf(type));
            }
            if (method.methodName().equalsString("finalize")
                    && method.methodType().equalsString("()V")) {
                places.putIfAbsent("overrides java.lang.Object.finalize", fileOf(type));
            }
            method.code().ifPresent(code -> checkCode(code.elementList(), fileOf(type)));
        }
        checkInheritedImplementations(type);
        checkAutoDetection(type);
    }

    /**
     * A class inherits {@code @JsonAutoDetect} from its supertypes, and Jackson applies it to inherited fields too. On a
     * subclass of {@code Node}, it would open the fields that lead to the simulator.
     */
    private void checkAutoDetection(ClassModel type) {
        List<ClassModel> hierarchy =
                Stream.concat(Stream.of(type), ownSupertypes(type)).toList();
        if (hierarchy.stream().noneMatch(ClassFileAudit::hasAutoDetection)) {
            return;
        }
        hierarchy.stream()
                .flatMap(each -> each.superclass().stream())
                .map(ClassEntry::asInternalName)
                .filter(parent -> !own.containsKey(parent) && !PLAIN_SUPERCLASSES.contains(parent))
                .forEach(parent ->
                        places.putIfAbsent("uses @JsonAutoDetect on a subclass of " + dotted(parent), fileOf(type)));
    }

    private static boolean hasAutoDetection(ClassModel type) {
        return type.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> annotation.className().equalsString(JsonAutoDetect.class.descriptorString()));
    }

    private void checkCode(List<CodeElement> code, String file) {
        String place = file;
        for (CodeElement element : code) {
            if (element instanceof LineNumber number) {
                place = file + ":" + number.line();
            }
            for (MemberRefEntry member : membersUsedBy(element)) {
                checkMember(
                        member.owner().asInternalName(),
                        member.name().stringValue(),
                        member.type().stringValue(),
                        place);
            }
        }
    }

    private static List<MemberRefEntry> membersUsedBy(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> List.of(call.method());
            case FieldInstruction access -> List.of(access.field());
            case InvokeDynamicInstruction site ->
                site.invokedynamic().bootstrap().arguments().stream()
                        .filter(MethodHandleEntry.class::isInstance)
                        .map(handle -> ((MethodHandleEntry) handle).reference())
                        .toList();
            default -> List.of();
        };
    }

    /** A call through the node's own interface can reach a method that the class inherits from a library. */
    private void checkInheritedImplementations(ClassModel type) {
        List<MethodModel> promised = ownSupertypes(type)
                .filter(parent -> parent.flags().has(AccessFlag.INTERFACE))
                .flatMap(parent -> parent.methods().stream())
                .toList();
        for (MethodModel method : promised) {
            checkMember(
                    type.thisClass().asInternalName(),
                    method.methodName().stringValue(),
                    method.methodType().stringValue(),
                    fileOf(type));
        }
    }

    private Stream<ClassModel> ownSupertypes(ClassModel type) {
        return parentsOf(type)
                .filter(own::containsKey)
                .map(own::get)
                .flatMap(parent -> Stream.concat(Stream.of(parent), ownSupertypes(parent)));
    }

    private static Stream<String> parentsOf(ClassModel type) {
        return Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName);
    }

    private void checkMember(String owner, String name, String descriptor, String place) {
        ClassModel ownType = own.get(owner);
        if (ownType == null) {
            load(owner).ifPresent(type -> checkLibraryMember(type, name, descriptor, place));
        } else if (!declares(ownType, name, descriptor)) {
            parentsOf(ownType).forEach(parent -> checkMember(parent, name, descriptor, place));
        }
    }

    private static boolean declares(ClassModel type, String name, String descriptor) {
        return type.methods().stream()
                        .anyMatch(method -> method.methodName().equalsString(name)
                                && method.methodType().equalsString(descriptor))
                || type.fields().stream()
                        .anyMatch(field -> field.fieldName().equalsString(name)
                                && field.fieldType().equalsString(descriptor));
    }

    private void checkLibraryMember(Class<?> owner, String name, String descriptor, String place) {
        boolean isConstructor = name.equals(ConstantDescs.INIT_NAME);
        Optional<Class<?>> declarer = isConstructor ? Optional.of(owner) : declarer(owner, name);
        if (declarer.isEmpty()) {
            return; // The node's class inherits this member from another of its supertypes.
        }
        String use = "uses " + (isConstructor ? "new " + owner.getName() : owner.getName() + "." + name);
        if (!AllowList.has(owner)
                || !AllowList.has(declarer.get(), name)
                || typesIn(descriptor).anyMatch(this::isForbiddenType)) {
            places.putIfAbsent(use, place);
        } else if (!files.allows(declarer.get(), name, descriptor)) {
            places.putIfAbsent(use + SHARES_A_FILE, place);
        } else {
            return;
        }
        typesOfRefusedMembers.add(owner.getName().replace('.', '/'));
        typesIn(descriptor).forEach(typesOfRefusedMembers::add);
    }

    private static Optional<Class<?>> declarer(Class<?> type, String name) {
        boolean declares = Stream.<Member>concat(
                        Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()))
                .anyMatch(member -> member.getName().equals(name) && !Modifier.isPrivate(member.getModifiers()));
        if (declares) {
            return Optional.of(type);
        }
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                .flatMap(parent -> declarer(parent, name).stream())
                .findFirst();
    }

    /** Jackson builds any type that a record, a generic signature or an annotation names, without a call. */
    private void checkTypes(ClassModel type) {
        for (PoolEntry entry : type.constantPool()) {
            Stream<String> named = switch (entry) {
                case ClassEntry used -> Stream.of(used.asInternalName());
                case Utf8Entry text -> typesIn(text.stringValue());
                default -> Stream.empty();
            };
            named.filter(name -> !typesOfRefusedMembers.contains(name)).forEach(name -> checkType(name, fileOf(type)));
        }
    }

    private void checkType(String name, String place) {
        if (isForbiddenType(name)) {
            places.putIfAbsent("uses " + dotted(name), place);
        } else if (!load(name).map(files::allows).orElse(true)) {
            places.putIfAbsent("uses " + dotted(name) + SHARES_A_FILE, place);
        }
    }

    private static Stream<String> typesIn(String descriptor) {
        return TYPE_IN_DESCRIPTOR.matcher(descriptor).results().map(match -> match.group(1));
    }

    private boolean isForbiddenType(String name) {
        return !own.containsKey(name)
                && load(name).filter(type -> !AllowList.has(type)).isPresent();
    }

    /** Returns the class that the node would get, without initialising it. An array has only Object's members. */
    private static Optional<Class<?>> load(String name) {
        if (name.startsWith("[")) {
            return Optional.of(Object.class);
        }
        try {
            return Optional.of(Class.forName(dotted(name), false, ClassFileAudit.class.getClassLoader()));
        } catch (ClassNotFoundException _) {
            return Optional.empty();
        }
    }

    private static String dotted(String internalName) {
        return internalName.replace('/', '.');
    }

    private static String fileOf(ClassModel type) {
        return type.findAttribute(Attributes.sourceFile())
                .orElseThrow()
                .sourceFile()
                .stringValue();
    }
}
