package org.alphadelta;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Predicates that remember their answers, because a rule asks about each of very many uses. */
public final class Remembered {
  private Remembered() {}

  /** Returns a predicate that is evaluated once for each text. */
  public static Predicate<String> perText(Predicate<String> slow) {
    Map<String, Boolean> answers = new ConcurrentHashMap<>();
    return text -> answers.computeIfAbsent(text, slow::test);
  }

  /** Returns a predicate that is evaluated once for each class. */
  public static DescribedPredicate<JavaClass> perClass(DescribedPredicate<JavaClass> slow) {
    Map<String, Boolean> answers = new ConcurrentHashMap<>();
    return DescribedPredicate.describe(
        slow.getDescription(),
        type -> answers.computeIfAbsent(type.getName(), name -> slow.test(type)));
  }

  /** Returns a predicate that is evaluated once for the full name of each accessed member. */
  static DescribedPredicate<JavaAccess<?>> perTarget(String description, Predicate<String> slow) {
    Predicate<String> known = perText(slow);
    return DescribedPredicate.describe(
        description, access -> known.test(access.getTarget().getFullName()));
  }
}
