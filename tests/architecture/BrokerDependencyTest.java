package architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The broker and the judge share no code, and each of the broker's libraries stays in the packages that wrap it. */
class BrokerDependencyTest {
    /** A package of the broker, and what it may use beyond {@link #COMMON}. */
    enum Part {
        API("broker.api", "com.sun.management", "org.apache.kafka.common.."),
        TEST_HOOK("broker.testhook", "org.apache.ratis.."),
        STORAGE("broker.storage", "org.apache.kafka.common.record..", "org.apache.ratis.."),
        METADATA("broker.metadata", "broker.storage"),
        RAFT("broker.raft", "broker.storage", "broker.metadata", "org.apache.ratis.."),
        CORE("broker.core", "broker.raft", "broker.storage", "broker.metadata", "org.apache.ratis.."),
        MEMBERSHIP("broker.membership", "io.scalecube..", "reactor..", "org.reactivestreams"),
        HTTP(
                "broker.http",
                "broker.membership",
                "io.javalin..",
                "org.eclipse.jetty..",
                "jakarta.servlet..",
                "io.micrometer.."),
        KAFKA("broker.kafka", "broker.membership", "org.apache.kafka.common.."),
        MAIN(
                "broker",
                "broker.kafka",
                "broker.core",
                "broker.membership",
                "broker.http",
                "com.sun.management",
                "picocli");

        private final String name;
        private final List<String> mayUse;

        Part(String name, String... mayUse) {
            this.name = name;
            this.mayUse = List.of(mayUse);
        }
    }

    private static final List<String> COMMON = List.of(
            "broker.api",
            "broker.testhook",
            "java..",
            "org.slf4j",
            "tools.jackson..",
            "com.fasterxml.jackson.annotation");

    /** The packages that test a broker from outside. */
    static final String[] CLIENTS = {"broker.check", "broker.kafkaclient"};

    private static final JavaClasses SHARED = SharedClasses.ALL;

    @ParameterizedTest
    @EnumSource
    void aPackageUsesOnlyWhatItMay(Part part) {
        var allowed = new ArrayList<>(COMMON);
        allowed.add(part.name);
        allowed.addAll(part.mayUse);
        classes()
                .that()
                .resideInAPackage(part.name)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(allowed.toArray(String[]::new))
                .check(SHARED);
    }

    @Test
    void everyPackageHasARule() {
        String[] known = Stream.of(Part.values()).map(part -> part.name).toArray(String[]::new);
        classes()
                .that()
                .resideInAPackage("broker..")
                .and()
                .resideOutsideOfPackages(CLIENTS)
                .should()
                .resideInAnyPackage(known)
                .check(SHARED);
    }

    /** Otherwise {@code ./jbang check} would have to download the broker's libraries. */
    @Test
    void theJudgeDoesNotUseTheBrokersCode() {
        var check = resideInAPackage("broker.check");
        noClasses()
                .that(check.or(resideOutsideOfPackages("broker..", "tools.broker")))
                .should()
                .dependOnClassesThat(
                        resideInAnyPackage("broker..", "org.apache.kafka..").and(not(check)))
                .check(SHARED);
    }
}
