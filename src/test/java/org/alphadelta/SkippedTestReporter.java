package org.alphadelta;

import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Ends a run with the reason for every skipped test, and the number of tests that passed. */
public final class SkippedTestReporter implements TestExecutionListener {
  private final Set<String> skipped = new ConcurrentSkipListSet<>();
  private final AtomicInteger passed = new AtomicInteger();

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    String name =
        test.getUniqueId().replaceAll("\\[engine:[^]]*]/|\\[[a-z-]+:|]|org.alphadelta.", "");
    skipped.add("SKIPPED " + name + ": " + reason);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
      executionSkipped(test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
    } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
      passed.incrementAndGet();
    }
  }

  @Override
  public void testPlanExecutionFinished(TestPlan plan) {
    skipped.forEach(System.out::println);
    skipped.clear();
    System.out.println("Tests passed: " + passed.getAndSet(0));
  }
}
