package org.alphadelta.harness;

import java.lang.annotation.Annotation;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.alphadelta.harness.simulator.Sandbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs a test, or each test of a class, on a simulated machine of its own. The nodes that a test
 * starts, its commands, its sockets and its waits are then all in virtual time. {@code
 * -Dadn.seed=N} chooses another order of events.
 *
 * <p>The test runs in a second instance of its class, with the methods before and after each test.
 * That instance gets the temporary directories of the first. A test's arguments must be enums, or
 * of classes of the JDK.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Tag("simulated")
@ExtendWith(Simulated.Runner.class)
@ResourceLock(Simulated.SANDBOX)
public @interface Simulated {
  /**
   * A sandbox runs one simulation at a time. With this lock, the wait for it does not count against
   * a test's time limit.
   */
  String SANDBOX = "sandbox";

  /** Intercepts a test outside the sandbox, and runs it inside. */
  final class Runner
      implements InvocationInterceptor, Function<ReflectiveInvocationContext<Method>, Boolean> {
    @Override
    public void interceptBeforeEachMethod(
        Invocation<Void> outside,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      outside.skip();
    }

    @Override
    public void interceptAfterEachMethod(
        Invocation<Void> outside,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      outside.skip();
    }

    @Override
    public void interceptTestTemplateMethod(
        Invocation<Void> outside,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      interceptTestMethod(outside, call, context);
    }

    @Override
    public void interceptTestMethod(
        Invocation<Void> outside,
        ReflectiveInvocationContext<Method> call,
        ExtensionContext context) {
      outside.skip();
      Sandbox.with(List.of()).run(Long.getLong("adn.seed", 1), Runner.class, call);
    }

    @Override
    public Boolean apply(ReflectiveInvocationContext<Method> call) {
      try {
        Class<?> type = Class.forName(call.getTargetClass().getName());
        Object test = ReflectionSupport.newInstance(type);
        for (Field outer :
            AnnotationSupport.findAnnotatedFields(call.getTargetClass(), TempDir.class)) {
          Field inner =
              Class.forName(outer.getDeclaringClass().getName()).getDeclaredField(outer.getName());
          AccessibleObject.setAccessible(new Field[] {outer, inner}, true);
          inner.set(test, outer.get(call.getTarget().orElseThrow()));
        }
        List<Object> arguments = new ArrayList<>();
        for (Object given : call.getArguments()) {
          arguments.add(
              given instanceof Enum<?> constant
                  ? Class.forName(constant.getDeclaringClass().getName())
                      .getEnumConstants()[constant.ordinal()]
                  : given);
        }
        Method method =
            ReflectionSupport.findMethods(
                    type,
                    one -> one.toString().equals(call.getExecutable().toString()),
                    HierarchyTraversalMode.TOP_DOWN)
                .getFirst();
        invokeAll(BeforeEach.class, test);
        ReflectionSupport.invokeMethod(method, test, arguments.toArray());
        invokeAll(AfterEach.class, test);
        return true;
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    }

    private static void invokeAll(Class<? extends Annotation> mark, Object test) {
      AnnotationSupport.findAnnotatedMethods(test.getClass(), mark, HierarchyTraversalMode.TOP_DOWN)
          .forEach(method -> ReflectionSupport.invokeMethod(method, test));
    }
  }
}
