package org.alphadelta.cli;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.security.SecureRandom;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Captures the output of a command that runs without a terminal. */
public final class Typed {
  /** Takes the directory to write, the folder of the new genesis, and the activation height. */
  public static final String DRAFT = "upgrade propose --out %s --params %s --activation-height %s";

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  public Shell shell() {
    return shell(Map.of());
  }

  public Shell shell(Map<String, String> environment) {
    return new Shell(
        new PrintWriter(out, true),
        new PrintWriter(err, true),
        environment,
        Optional.empty(),
        new SecureRandom());
  }

  public String out() {
    return out.toString();
  }

  public String err() {
    return err.toString();
  }

  /** Splits a command line at spaces, and replaces each {@code %s} in it by the next value. */
  public static String[] words(String line, Object... values) {
    Iterator<Object> next = List.of(values).iterator();
    return Stream.of(line.strip().split(" +"))
        .map(word -> word.equals("%s") ? next.next().toString() : word)
        .toArray(String[]::new);
  }
}
