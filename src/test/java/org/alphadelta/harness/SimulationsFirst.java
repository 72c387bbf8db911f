package org.alphadelta.harness;

import static org.junit.platform.commons.support.AnnotationSupport.isAnnotated;

import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Puts the classes that lock the {@linkplain Simulated#SANDBOX sandbox} first, and keeps the order
 * otherwise. JUnit's two threads take classes from opposite ends of the list. One of them thus runs
 * all simulations, and the other does not wait for the sandbox.
 */
public final class SimulationsFirst implements ClassOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    context.getClassDescriptors().sort(Comparator.comparing(one -> !locks(one.getTestClass())));
  }

  private static boolean locks(Class<?> test) {
    return isAnnotated(test, ResourceLock.class)
        || Stream.of(test.getDeclaredMethods())
            .anyMatch(method -> isAnnotated(method, ResourceLock.class));
  }
}
