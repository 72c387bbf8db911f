package org.alphadelta.node.runtime;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;

/** The result of an operator's command: accepted, recorded for later, or refused. */
public sealed interface CommandResult {
  /** The refusal of a command whose {@link RequestDeadline} has passed. */
  CommandResult TOO_LATE = new Refused(RequestDeadline.PASSED);

  /** The code of a refusal that may not last. Nothing was done, so the command can be repeated. */
  String NOT_READY = "not-ready";

  /** Returns the refusal of a command that may succeed later. */
  static CommandResult notReady(String message) {
    return new Refused(Rejection.of(NOT_READY, message));
  }

  /** Returns the answer to a journaled decision whose transaction waits for something. */
  static CommandResult waitingFor(String obstacle) {
    return new Recorded(Optional.of(obstacle));
  }

  /**
   * The command's decision is in the journal or on the chain, but the command has made no
   * transaction.
   *
   * @param waitsFor completes the sentence "It waits for"; empty if a block holds the decision
   * @param needsApproval whether it waits for the operator of a remote signer
   */
  record Recorded(Optional<String> waitsFor, boolean needsApproval) implements CommandResult {
    public Recorded(Optional<String> waitsFor) {
      this(waitsFor, false);
    }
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
