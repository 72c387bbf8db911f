package org.alphadelta.operator.access;

import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;

/**
 * The environment of the operator who runs a command, and the way to tell or ask them something.
 */
public interface OperatorShell {
  /** Returns the environment variables of the command. */
  Map<String, String> environment();

  /** Returns the source of salts and nonces. */
  SecureRandom random();

  /** Shows a note or a warning as one line. It is no part of the command's result. */
  void printNote(String line);

  /** Reads a line without showing it, or returns empty if there is no terminal. */
  Optional<String> askSecret(String question);
}
