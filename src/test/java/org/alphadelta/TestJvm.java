package org.alphadelta;

import java.util.Collections;

/** Runs a class of the tests in a separate JVM. */
public final class TestJvm {
  private TestJvm() {}

  /** Returns the command with this JVM's class path. Append arguments to its {@code command()}. */
  public static ProcessBuilder of(Class<?> main, String... options) {
    ProcessBuilder java = new ProcessBuilder(System.getProperty("java.home") + "/bin/java");
    Collections.addAll(java.command(), options);
    Collections.addAll(
        java.command(), "-cp", System.getProperty("java.class.path"), main.getName());
    return java;
  }
}
