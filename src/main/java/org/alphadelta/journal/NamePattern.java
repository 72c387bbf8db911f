package org.alphadelta.journal;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A thread-safe regular expression that caches matching names. A journal has only a few dozen
 * distinct names, and matching costs more than decoding a record.
 */
final class NamePattern {
  private static final int MAX_CACHED = 256;

  private final Pattern pattern;
  private final Set<String> matched = ConcurrentHashMap.newKeySet();

  NamePattern(String expression) {
    this.pattern = Pattern.compile(expression);
  }

  boolean matches(String name) {
    if (matched.contains(name)) {
      return true;
    }
    boolean matches = pattern.matcher(name).matches();
    if (matches && matched.size() < MAX_CACHED) {
      matched.add(name);
    }
    return matches;
  }
}
