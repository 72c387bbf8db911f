package org.alphadelta.trust;

import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** What the search has met, so that it cannot pass by avoiding the attacks. */
final class Coverage {
  private static final Pattern CODE = Pattern.compile("\\b[a-z]+(?:-[a-z]+)+(?=: |$)");

  private final Set<String> seen = new TreeSet<>();

  void saw(String event) {
    seen.add(event);
  }

  /** Records a lie that has arrived as "LIE CODE", for each rejection code in the reason. */
  void refused(String lie, String reason) {
    CODE.matcher(reason).results().forEach(code -> saw(lie + " " + code.group()));
  }

  Set<String> seen() {
    return seen;
  }
}
