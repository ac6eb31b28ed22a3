package api;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.TypeParameterElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Describes a type as lines, such that a change which breaks a user's source removes a line. So whatever must not grow
 * stands on one line: a record's components, and the methods that a user must implement.
 */
final class Signatures {
    static final String MUST_IMPLEMENT = "must implement ";

    private static final Set<Modifier> RELEVANT_MODIFIERS =
            EnumSet.of(Modifier.PUBLIC, Modifier.PROTECTED, Modifier.STATIC, Modifier.FINAL, Modifier.SEALED);

    private static final Pattern COMMON_PACKAGE =
            Pattern.compile("java\\.(lang|util|util\\.function|time)\\.(?=[A-Z])");

    /** Lines that follow from the kind of the type. */
    private static final Pattern IMPLICIT = Pattern.compile(
            ".* (toString\\(\\)|hashCode\\(\\)|equals\\(Object\\))|subtype of (Object|Record|Enum<.*>)");

    private final Elements elements;
    private final Set<TypeElement> publicTypes;

    /** A type's lines leave out what it inherits from one of {@code publicTypes}, which have their own. */
    Signatures(Elements elements, Set<TypeElement> publicTypes) {
        this.elements = elements;
        this.publicTypes = publicTypes;
    }

    /** A learner's node shares the unnamed package with the course's parts, so it sees all that is not private there. */
    static boolean isVisible(Element element, Elements elements) {
        Set<Modifier> modifiers = element.getModifiers();
        if (elements.getPackageOf(element).isUnnamed()) {
            return !modifiers.contains(Modifier.PRIVATE);
        }
        return modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED);
    }

    List<String> of(TypeElement type) {
        var lines = new ArrayList<>(List.of(declaration(type)));
        Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .filter(supertype -> supertype.getKind() != TypeKind.NONE)
                .forEach(supertype -> lines.add("subtype of " + supertype));
        if (type.getModifiers().contains(Modifier.ABSTRACT)
                && !type.getModifiers().contains(Modifier.SEALED)) {
            lines.add(MUST_IMPLEMENT + sorted(abstractMethods(type)));
        }
        if (type.getKind() == ElementKind.RECORD) {
            lines.add(components(type));
        }
        for (Element member : elements.getAllMembers(type)) {
            if (isVisible(member, elements) && isListedUnder(type, member)) {
                if (member instanceof ExecutableElement method) {
                    lines.add(signature(method));
                } else if (member.getKind().isField()) {
                    lines.add(modifiers(member) + member.asType() + " " + member);
                }
            }
        }
        return lines.stream()
                .map(line -> COMMON_PACKAGE.matcher(line).replaceAll(""))
                .filter(IMPLICIT.asMatchPredicate().negate())
                .toList();
    }

    private boolean isListedUnder(TypeElement type, Element member) {
        Element owner = member.getEnclosingElement();
        return owner.equals(type)
                || !publicTypes.contains(owner) && !owner.toString().startsWith("java.");
    }

    private Stream<ExecutableElement> abstractMethods(TypeElement type) {
        return ElementFilter.methodsIn(elements.getAllMembers(type)).stream()
                .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .filter(method -> method.getDefaultValue() == null);
    }

    private static String declaration(TypeElement type) {
        boolean isAbstractClass =
                type.getKind() == ElementKind.CLASS && type.getModifiers().contains(Modifier.ABSTRACT);
        String kind = isAbstractClass ? "abstract class" : type.getKind().name().toLowerCase(Locale.ROOT);
        return modifiers(type) + typeParameters(type) + kind;
    }

    private static String components(TypeElement type) {
        return type.getRecordComponents().stream()
                .map(component -> component.asType() + " " + component.getSimpleName())
                .collect(joining(", ", "components (", ")"));
    }

    private static String signature(ExecutableElement method) {
        String result = method.getKind() == ElementKind.CONSTRUCTOR ? "new" : String.valueOf(method.getReturnType());
        String nameAndParameters = method.toString().replaceFirst("^<[^>]*>", "");
        String thrown = method.getThrownTypes().isEmpty() ? "" : " throws " + sorted(method.getThrownTypes().stream());
        return modifiers(method) + typeParameters(method) + result + " " + nameAndParameters + thrown;
    }

    private static String modifiers(Element element) {
        return RELEVANT_MODIFIERS.stream()
                .filter(element.getModifiers()::contains)
                .map(modifier -> modifier + " ")
                .collect(joining());
    }

    private static String typeParameters(Parameterizable element) {
        if (element.getTypeParameters().isEmpty()) {
            return "";
        }
        return element.getTypeParameters().stream().map(Signatures::withBounds).collect(joining(", ", "<", "> "));
    }

    private static String withBounds(TypeParameterElement parameter) {
        String bounds = parameter.getBounds().stream().map(TypeMirror::toString).collect(joining(" & "));
        return bounds.equals(Object.class.getName()) ? parameter.toString() : parameter + " extends " + bounds;
    }

    private static List<String> sorted(Stream<?> parts) {
        return parts.map(Object::toString).sorted().toList();
    }
}
