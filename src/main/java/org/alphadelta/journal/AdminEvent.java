package org.alphadelta.journal;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Field;

/**
 * Who has asked this node to change something. The journal is public, so these events hold no
 * secret and no free text of the caller. They are in the stream {@link Streams#AUDIT}. Old journals
 * have them in {@link Streams#NODE}, which the names of their types still show.
 */
public sealed interface AdminEvent extends NodeEvent.Informational {
  String ACCEPTED = "accepted";

  /** The outcome of a request that may or may not have been carried out. */
  String UNKNOWN = "unknown";

  /** Returns the name of the admin token. */
  String caller();

  /** Returns the cluster's machine at which the caller has asked, or "" outside a cluster. */
  String machine();

  /** Returns a label such as {@code cast-vote}. */
  String operation();

  /** Returns the public arguments, such as {@code ballot yes}. */
  String detail();

  /**
   * Returns the id of an upgrade or a validator change. It is no {@link Correlation}, because a
   * caller may name a proposal that does not exist.
   */
  Optional<Hash> proposal();

  /**
   * A request is about to be handled. If no {@link AdminOutcome} follows, its outcome is unknown.
   */
  record AdminRequested(
      @Field(1) String caller,
      @Field(2) String machine,
      @Field(3) String operation,
      @Field(4) String detail,
      @Field(5) Optional<Hash> proposal)
      implements AdminEvent {
    public AdminOutcome toOutcome(String outcome) {
      return new AdminOutcome(
          caller, machine, operation, detail, proposal, outcome, Optional.empty(), 0);
    }
  }

  /**
   * A request has been answered.
   *
   * @param outcome {@link #ACCEPTED}, {@link #UNKNOWN}, or the code of the refusal
   * @param result the id in the answer, usually that of a transaction that is not in a block yet
   * @param skipped how many of this caller's requests were refused without a record since its
   *     previous outcome. Old records also count repeats.
   */
  record AdminOutcome(
      @Field(1) String caller,
      @Field(2) String machine,
      @Field(3) String operation,
      @Field(4) String detail,
      @Field(5) Optional<Hash> proposal,
      @Field(6) String outcome,
      @Field(7) Optional<Hash> result,
      @Field(8) long skipped)
      implements AdminEvent {
    public boolean isAccepted() {
      return outcome.equals(ACCEPTED);
    }
  }
}
