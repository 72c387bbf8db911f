package org.alphadelta.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The names that commands had in earlier releases, which keep working for one release. They are
 * replaced before a command line is parsed, so help, completion and suggestions never see them.
 */
public final class OldNames {
  private record Renaming(List<String> old, List<String> current) {
    Renaming(String old, String current) {
      this(List.of(old.split(" ", -1)), List.of(current.split(" ", -1)));
    }
  }

  private static final List<Renaming> ALL =
      List.of(
          new Renaming("validator propose add", "proposal add-validator"),
          new Renaming("validator propose remove", "proposal remove-validator"),
          new Renaming("validator propose replace", "proposal replace-key"),
          new Renaming("validator propose role", "proposal set-role"),
          new Renaming("validator propose parameters", "proposal set-parameters"),
          new Renaming("log level", "debug log-level"),
          new Renaming("certificate verify", "verify certificate"),
          new Renaming("proof verify", "verify proof"),
          new Renaming("proposal verify", "proposal show --verify"));

  private OldNames() {}

  /** Returns the error for a command that has been removed, which names its successor. */
  public static Optional<String> findRemoval(List<String> words) {
    return startsWith(words, List.of("proposal", "draft"))
        ? Optional.of(
            "'adn proposal draft' is gone. Use 'adn upgrade propose', which takes --params DIR too, and writes files with --out DIR.")
        : Optional.empty();
  }

  /** Returns a command line with its command's current name, and tells the user if that differs. */
  public static List<String> toCurrentNameWithNote(List<String> words, Shell shell) {
    for (Renaming one : ALL) {
      if (startsWith(words, one.old())) {
        shell.printNote(
            "note: 'adn "
                + String.join(" ", one.old())
                + "' is now 'adn "
                + String.join(" ", one.current())
                + "'. The next release drops the old name.");
        return replaceStart(words, one.old(), one.current());
      }
    }
    return words;
  }

  /** Returns a command line that both 0.3.0 and this release understand. */
  public static List<String> toOldName(List<String> words) {
    for (Renaming one : ALL) {
      if (startsWith(words, one.current())) {
        return replaceStart(words, one.current(), one.old());
      }
    }
    return words;
  }

  private static boolean startsWith(List<String> words, List<String> name) {
    return words.size() >= name.size() && words.subList(0, name.size()).equals(name);
  }

  private static List<String> replaceStart(List<String> words, List<String> from, List<String> to) {
    List<String> replaced = new ArrayList<>(to);
    replaced.addAll(words.subList(from.size(), words.size()));
    return replaced;
  }
}
