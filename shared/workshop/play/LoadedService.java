package workshop.play;

import bench.source.Compilation;
import bench.source.NodeSource;
import bench.source.Nodes;
import bench.source.SourceProblem;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import node.Json;
import node.Node;
import node.Request;
import node.ServesClients;

/**
 * A replicated service that is ready to run. The Raft library is compiled together with the user's code, so this class
 * knows it only by a few names.
 *
 * @param requests the record of each of the service's own requests, by its type
 * @param fields the service's state, under the names that a trace has for it, such as {@code service.jobs}
 */
record LoadedService(Nodes nodes, Map<String, Class<? extends Record>> requests, List<String> fields) {
    private static final String SERVICE_CLASS = "Service";
    private static final String SERVICE_FIELD = "service";

    /** @param sources the node's file, and then all others */
    static LoadedService of(List<NodeSource> sources) throws SourceProblem {
        NodeSource main = sources.getFirst();
        Map<String, byte[]> classes = Compilation.ofNode(sources);
        main.tryOut(classes, main.nodeClassName(classes));
        Nodes nodes = main.loadUntried(classes);
        Node node = nodes.get();
        try {
            List<Class<?>> own = lineage(serviceOf(node, main).getClass())
                    .takeWhile(type -> !type.getSimpleName().equals(SERVICE_CLASS))
                    .toList();
            var requests = requestsOf(own, classes, ((ServesClients) node).clientRequestTypes());
            if (requests.isEmpty()) {
                throw new SourceProblem(
                        main.file() + ": the service has no requests. Declare one with on() in its constructor.");
            }
            return new LoadedService(nodes, requests, fieldsOf(own));
        } catch (ReflectiveOperationException e) {
            throw new SourceProblem(main.file() + ": the service cannot be inspected: " + e);
        }
    }

    private static Stream<Class<?>> lineage(Class<?> type) {
        return Stream.iterate(type, each -> each != null, Class::getSuperclass);
    }

    private static Object serviceOf(Node node, NodeSource main) throws SourceProblem, IllegalAccessException {
        Field field = lineage(node.getClass())
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(each -> each.getName().equals(SERVICE_FIELD) && node instanceof ServesClients)
                .findFirst()
                .orElseThrow(() -> new SourceProblem(main.file() + ": its node must extend raft.ServiceNode"));
        field.setAccessible(true);
        return field.get(node);
    }

    /** The node accepts requests of its own too, such as {@code status}, but the service's code does not name them. */
    private static Map<String, Class<? extends Record>> requestsOf(
            List<Class<?>> own, Map<String, byte[]> classes, List<String> accepted) throws ClassNotFoundException {
        var requests = new LinkedHashMap<String, Class<? extends Record>>();
        for (Class<?> owner : own) {
            for (String name : classesNamedIn(classes.get(owner.getName()))) {
                if (classes.containsKey(name)) {
                    Class<?> type = owner.getClassLoader().loadClass(name);
                    if (type.isRecord()
                            && Request.class.isAssignableFrom(type)
                            && accepted.contains(Json.typeOf(type))) {
                        requests.put(Json.typeOf(type), type.asSubclass(Record.class));
                    }
                }
            }
        }
        return requests;
    }

    private static List<String> classesNamedIn(byte[] classFile) {
        var names = new ArrayList<String>();
        for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
            if (entry instanceof ClassEntry named) {
                names.add(named.asInternalName().replace('/', '.'));
            }
        }
        return names;
    }

    private static List<String> fieldsOf(List<Class<?>> own) {
        return own.stream()
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field ->
                        !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()))
                .filter(field -> !field.isSynthetic())
                .map(field -> SERVICE_FIELD + "." + field.getName())
                .toList();
    }
}
