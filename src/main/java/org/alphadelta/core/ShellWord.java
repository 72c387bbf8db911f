package org.alphadelta.core;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a path or another value into a command that a person will paste into a POSIX shell. */
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:=@,+-]+");

  private ShellWord() {}

  /** Returns a command line with each of these words quoted. */
  public static String quote(List<String> words) {
    return words.stream().map(ShellWord::quote).collect(Collectors.joining(" "));
  }

  /** Returns the value's text, in single quotes if a shell would split or expand it. */
  public static String quote(Object value) {
    String word = value.toString();
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
