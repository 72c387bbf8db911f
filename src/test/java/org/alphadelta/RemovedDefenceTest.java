package org.alphadelta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.google.common.base.Ascii;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.consensus.SourceEdit;
import org.alphadelta.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Removes each {@link RemovedDefence} from an in-memory copy of the code and expects its test to
 * fail. {@code -Ddefences.only=REGEX} selects rows by name.
 */
class RemovedDefenceTest {
  private static final Set<String> PASSED_UNEDITED = new HashSet<>();

  @Test
  @Tag("slow")
  void everyRowFitsTheSourcesAndNamesATest() {
    assertThat(RemovedDefence.all()).extracting(RemovedDefence::name).doesNotHaveDuplicates();
    assertThat(RemovedDefence.all())
        .allSatisfy(
            defence -> {
              assertThat(defence.edits())
                  .allSatisfy(
                      edit ->
                          assertThatCode(() -> edit.applied(SourceEdit.source(edit.in())))
                              .doesNotThrowAnyException());
              assertThat(selectors(defence.test(), getClass().getClassLoader()))
                  .as(defence.test())
                  .isNotEmpty();
            });
  }

  static Stream<RemovedDefence> chosen() {
    String only = System.getProperty("defences.only", ".*");
    return RemovedDefence.all().stream().filter(defence -> defence.name().matches(only));
  }

  @Tag("full")
  @ParameterizedTest(name = "{0}")
  @MethodSource("chosen")
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void itsTestPassesWithTheDefenceAndFailsWithoutIt(RemovedDefence defence) throws Exception {
    if (!PASSED_UNEDITED.contains(defence.test())) {
      TestExecutionSummary with = run(defence.test(), EditedProduct.of(List.of()));
      assertThat(with.getFailures()).as("with %s", defence).map(f -> f.getException()).isEmpty();
      PASSED_UNEDITED.add(defence.test());
    }

    TestExecutionSummary without = run(defence.test(), EditedProduct.of(defence.edits()));

    assertThat(without.getTestsFailedCount())
        .as("failures of %s without %s", defence.test(), defence)
        .isPositive();
    without
        .getFailures()
        .forEach(
            failure ->
                System.out.println(
                    "without "
                        + defence
                        + ": "
                        + failure.getTestIdentifier().getDisplayName()
                        + ": "
                        + Ascii.truncate(
                            failure.getException().toString().replaceAll("\\s+", " "),
                            450,
                            "...")));
  }

  private static TestExecutionSummary run(String test, ClassLoader product)
      throws ClassNotFoundException {
    LauncherConfig plain =
        LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // Akka loads the classes that its configuration names with the thread's class loader.
    thread.setContextClassLoader(product);
    try {
      LauncherFactory.create(plain)
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectors(test, product))
                  .filters(
                      EngineFilter.includeEngines("junit-jupiter"), TagFilter.excludeTags("full"))
                  .build(),
              listener);
    } finally {
      thread.setContextClassLoader(before);
    }
    return listener.getSummary();
  }

  private static List<DiscoverySelector> selectors(String test, ClassLoader loader)
      throws ClassNotFoundException {
    String[] name = test.split("#", 2);
    Class<?> type = loader.loadClass("org.alphadelta." + name[0]);
    return name.length == 1
        ? List.of(selectClass(type))
        : Stream.of(type.getDeclaredMethods())
            .filter(method -> method.getName().equals(name[1]))
            .<DiscoverySelector>map(method -> selectMethod(type, method))
            .toList();
  }
}
