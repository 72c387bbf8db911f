package org.alphadelta.chaos.sim;

import org.alphadelta.core.Labeled;

/**
 * The ways in which a simulated Byzantine validator can misbehave. {@link ByzantineBehavior}
 * implements them.
 */
enum Misbehavior implements Labeled {
  EQUIVOCATE_VOTES,
  EQUIVOCATE_PROPOSALS,
  MUTE,
  MUTE_PROPOSALS,
  MUTE_VOTES,
  AMNESIA,
  NIL_PRECOMMIT,
  OUTDATED,
  SELECTIVE_DELIVERY,
  HIDDEN_LOCK,
  /**
   * The Byzantine validator lets exactly one honest validator see a polka, and is otherwise silent.
   */
  LONE_POLKA,
  FAKE_POLKA,
  STALE_POLKA,
  SKIP_STORM,
  INVALID_BLOCK,
  IMPERSONATOR,
  BAD_SYNC;

  /**
   * Returns whether a Byzantine validator with this misbehaviour withholds all messages except
   * those that its attack needs.
   */
  boolean isSilent() {
    return this == MUTE || this == LONE_POLKA;
  }
}
