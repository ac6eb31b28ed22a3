package score;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * Finds the constants in a source file, with the compiler's parser. A constant is a final or static field, or a method
 * that only returns its value. The value must be a literal, such as {@code 4} or {@code Duration.ofMillis(330)}.
 */
final class ConstantFinder extends TreeScanner<Void, Void> {
    private static final Map<String, BigDecimal> MILLIS_PER_UNIT = Map.of(
            "ofNanos", BigDecimal.ONE.movePointLeft(Constant.NANOS_DIGITS),
            "ofMillis", BigDecimal.ONE,
            "ofSeconds", BigDecimal.valueOf(1_000),
            "ofMinutes", BigDecimal.valueOf(60_000),
            "ofHours", BigDecimal.valueOf(3_600_000));

    private final Path file;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Constant> found = new ArrayList<>();

    private ConstantFinder(Path file, CompilationUnitTree unit, SourcePositions positions) {
        this.file = file;
        this.unit = unit;
        this.positions = positions;
    }

    static List<Constant> in(Path file, String text) throws IOException {
        JavaFileObject source = SimpleJavaFileObject.forSource(file.toUri(), text);
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, _ -> {}, List.of("-proc:none"), null, List.of(source));
        CompilationUnitTree unit = task.parse().iterator().next();
        var finder = new ConstantFinder(file, unit, Trees.instance(task).getSourcePositions());
        finder.scan(unit, null);
        return finder.found;
    }

    @Override
    public Void visitClass(ClassTree type, Void unused) {
        for (Tree member : type.getMembers()) {
            switch (member) {
                case VariableTree field
                when isFixed(field, type) -> add(field.getName(), field.getType(), field.getInitializer());
                case MethodTree method -> add(method.getName(), method.getReturnType(), returnedBy(method));
                default -> {}
            }
        }
        return super.visitClass(type, unused);
    }

    private static boolean isFixed(VariableTree field, ClassTree owner) {
        Set<Modifier> modifiers = field.getModifiers().getFlags();
        return modifiers.contains(Modifier.FINAL)
                || modifiers.contains(Modifier.STATIC)
                || owner.getKind() == Tree.Kind.INTERFACE;
    }

    /** Returns null unless the method has no parameters and begins with a return statement. */
    private static ExpressionTree returnedBy(MethodTree method) {
        if (!method.getParameters().isEmpty()
                || method.getBody() == null
                || method.getBody().getStatements().isEmpty()) {
            return null;
        }
        return method.getBody().getStatements().getFirst() instanceof ReturnTree first ? first.getExpression() : null;
    }

    private void add(CharSequence name, Tree declaredType, ExpressionTree expression) {
        Optional<Constant.Type> type = Constant.Type.named(String.valueOf(declaredType));
        Optional<BigDecimal> value =
                type.flatMap(known -> known == Constant.Type.DURATION ? millis(expression) : number(expression));
        if (value.isPresent()) {
            int start = (int) positions.getStartPosition(unit, expression);
            int end = (int) positions.getEndPosition(unit, expression);
            found.add(new Constant(name.toString(), type.get(), Constant.plain(value.get()), file, start, end));
        }
    }

    private static Optional<BigDecimal> number(ExpressionTree expression) {
        return expression instanceof LiteralTree literal && literal.getValue() instanceof Number number
                ? Optional.of(new BigDecimal(number.toString()))
                : Optional.empty();
    }

    private static Optional<BigDecimal> millis(ExpressionTree expression) {
        if (!(expression instanceof MethodInvocationTree call)
                || call.getArguments().size() != 1) {
            return Optional.empty();
        }
        String factory = call.getMethodSelect().toString().replaceFirst("^(java\\.time\\.)?Duration\\.", "");
        return Optional.ofNullable(MILLIS_PER_UNIT.get(factory))
                .flatMap(factor -> number(call.getArguments().getFirst()).map(factor::multiply));
    }
}
