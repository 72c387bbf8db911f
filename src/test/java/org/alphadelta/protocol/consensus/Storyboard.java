package org.alphadelta.protocol.consensus;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.protocol.consensus.engine.EngineStories;
import org.alphadelta.protocol.consensus.engine.PauseStories;
import org.alphadelta.protocol.consensus.message.CrashStories;
import org.alphadelta.protocol.consensus.message.HeightStories;
import org.alphadelta.protocol.consensus.round.DriverStories;
import org.alphadelta.protocol.consensus.round.LineStories;
import org.junit.jupiter.api.Test;

/** A story is a short scripted consensus test whose name states the behaviour that it checks. */
record Storyboard(Method test) {
  private static final List<Class<?>> STORIES =
      List.of(
          DriverStories.class,
          EngineStories.class,
          CrashStories.class,
          HeightStories.class,
          PauseStories.class,
          LineStories.class);

  /** Returns all stories, ordered by class and name. */
  static List<Storyboard> all() {
    return STORIES.stream()
        .flatMap(
            stories ->
                Stream.of(stories.getDeclaredMethods())
                    .filter(m -> m.isAnnotationPresent(Test.class))
                    .sorted(Comparator.comparing(Method::getName)))
        .map(Storyboard::new)
        .toList();
  }

  String name() {
    return test.getName();
  }

  /** Runs the story and returns whether it fails. */
  boolean fails() {
    try {
      var constructor = test.getDeclaringClass().getDeclaredConstructor();
      constructor.setAccessible(true);
      test.setAccessible(true);
      test.invoke(constructor.newInstance());
      return false;
    } catch (InvocationTargetException e) {
      return true;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(this + " cannot be played", e);
    }
  }

  @Override
  public String toString() {
    return name();
  }
}
