package org.alphadelta;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import picocli.CommandLine.Command;

/**
 * A node runs no code that only tests run: nothing in its classes can be exchanged by a subclass, a
 * second constructor, a static field or a system property that no user has.
 */
@ArchTag("slow")
@AnalyzeClasses(locations = ArchitectureTest.Built.class)
class NoTestSwitchTest {
  private static final Path PRODUCT = Path.of(property("adn.classes")).toAbsolutePath().normalize();

  /**
   * The JDK and libraries such as picocli instantiate these classes, and commands, by reflection.
   */
  private static final List<String> MADE_BY_REFLECTION =
      List.of(
          "ClusterTls",
          "Provider",
          "Configurator",
          "Credits",
          "InBlocks",
          "InSeconds",
          "LogAppender",
          "SleepingScheduler",
          "TagSerializer");

  /** Abstract: what every command, and every journaled actor, shares. Those of a tool do, too. */
  private static final List<String> MADE_TO_BE_EXTENDED =
      List.of("AdnCommand", "CommandGroup", "HelpOptions", "JournaledBehavior");

  /** What a user or the launcher sets, or the JDK tells. */
  private static final List<String> READERS_OF_PROPERTIES =
      List.of(
          "Commands",
          "Launcher",
          "LevelEngine",
          "NativeEd25519",
          "NativeLibrary",
          "NoteFolders",
          "NameCache",
          "ProcessText",
          "ProgressLine",
          "VersionCommand");

  /** Reads only the headers of the tests' classes, because importing them would take long. */
  @ArchTest
  static void noTestOrToolExtendsAClassOfTheProduct(JavaClasses built)
      throws IOException, URISyntaxException {
    Set<String> closed =
        product(built).stream()
            .filter(type -> !MADE_TO_BE_EXTENDED.contains(type.getSimpleName()))
            .map(type -> type.getName().replace('.', '/'))
            .collect(Collectors.toSet());
    Path tests =
        Path.of(NoTestSwitchTest.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(tests)) {
      for (Path file : files.filter(one -> one.toString().endsWith(".class")).toList()) {
        String parent = new ClassReader(Files.readAllBytes(file)).getSuperName();
        assertThat(closed.contains(parent)).as("%s extends %s", file, parent).isFalse();
      }
    }
  }

  @ArchTest
  static void theProductCallsEveryConstructorItHas(JavaClasses built) {
    assertThat(product(built))
        .filteredOn(c -> !MADE_BY_REFLECTION.contains(c.getSimpleName()))
        .filteredOn(c -> !c.isAnnotatedWith(Command.class))
        .flatExtracting(JavaClass::getConstructors)
        .filteredOn(c -> !isCanonical(c))
        .filteredOn(c -> !c.getModifiers().contains(JavaModifier.PRIVATE))
        .filteredOn(
            c -> c.getAccessesToSelf().stream().noneMatch(use -> isProduct(use.getOriginOwner())))
        .extracting(JavaConstructor::getFullName)
        .isEmpty();
  }

  /** A record has it whether somebody calls it or not. */
  private static boolean isCanonical(JavaConstructor constructor) {
    JavaClass owner = constructor.getOwner();
    return owner.isRecord()
        && constructor.getParameters().size()
            == owner.getFields().stream()
                .filter(f -> !f.getModifiers().contains(JavaModifier.STATIC))
                .count();
  }

  @ArchTest
  static void noStaticFieldChanges(JavaClasses built) {
    fields().that().areStatic().should().beFinal().check(product(built));
  }

  @ArchTest
  static void systemPropertiesAreReadWhereAUserSetsThem(JavaClasses built) {
    assertThat(product(built))
        .filteredOn(c -> c.getMethodCallsFromSelf().stream().anyMatch(NoTestSwitchTest::reads))
        .extracting(JavaClass::getSimpleName)
        .containsExactlyInAnyOrderElementsOf(READERS_OF_PROPERTIES);
  }

  private static boolean reads(JavaMethodCall call) {
    String method = call.getTargetOwner().getName() + "." + call.getName();
    return List.of(
            "java.lang.System.getProperty",
            "java.lang.System.getProperties",
            "java.lang.Boolean.getBoolean",
            "java.lang.Integer.getInteger",
            "java.lang.Long.getLong")
        .contains(method);
  }

  private static JavaClasses product(JavaClasses built) {
    return built.that(
        DescribedPredicate.describe("are in the product", NoTestSwitchTest::isProduct));
  }

  private static boolean isProduct(JavaClass type) {
    return type.getSource()
        .filter(source -> Path.of(source.getUri()).startsWith(PRODUCT))
        .isPresent();
  }

  private static String property(String key) {
    String value = System.getProperty(key);
    if (value == null) {
      throw new IllegalStateException("system property " + key + ": not set by the build");
    }
    return value;
  }
}
