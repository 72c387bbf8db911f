package org.alphadelta.chaos.sim;

/**
 * The ways in which a simulated Byzantine validator can misbehave. {@link ByzantineBehavior}
 * implements them.
 */
enum Misbehavior {
  EQUIVOCATE_VOTES("equivocate-votes"),
  EQUIVOCATE_PROPOSALS("equivocate-proposals"),
  MUTE("mute"),
  MUTE_PROPOSALS("mute-proposals"),
  MUTE_VOTES("mute-votes"),
  AMNESIA("amnesia"),
  NIL_PRECOMMIT("nil-precommit"),
  OUTDATED("outdated"),
  SELECTIVE_DELIVERY("selective-delivery"),
  HIDDEN_LOCK("hidden-lock"),
  /**
   * Lets a single honest validator see a polka that no other validator sees, and is otherwise
   * silent.
   */
  LONE_POLKA("lone-polka"),
  FAKE_POLKA("fake-polka"),
  STALE_POLKA("stale-polka"),
  SKIP_STORM("skip-storm"),
  INVALID_BLOCK("invalid-block"),
  IMPERSONATOR("impersonator"),
  BAD_SYNC("bad-sync");

  private final String label;

  Misbehavior(String label) {
    this.label = label;
  }

  /** Returns whether the validator sends only the messages that its attack needs. */
  boolean isSilent() {
    return this == MUTE || this == LONE_POLKA;
  }

  String label() {
    return label;
  }
}
