package org.alphadelta.runtime;

import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;

/** The result of an operator's command: accepted or refused. */
public sealed interface CommandResult {
  /** The refusal of a command whose {@link RequestDeadline} has passed. */
  CommandResult TOO_LATE = new Refused(RequestDeadline.PASSED);

  /** The code of a refusal that may not last. Nothing was done, so the command can be repeated. */
  String NOT_READY = "not-ready";

  /** Returns the refusal of a command that may succeed later. */
  static CommandResult notReady(String message) {
    return new Refused(Rejection.of(NOT_READY, message));
  }

  /**
   * The command was accepted. {@code id} is the hash of the resulting transaction or stored file.
   */
  record Accepted(Hash id) implements CommandResult {}

  /**
   * The command was refused and changed nothing. The components are those of a {@link Rejection}.
   */
  record Refused(String code, String found, String expected) implements CommandResult {
    public Refused(Rejection why) {
      this(why.code(), why.found(), why.expected());
    }
  }
}
