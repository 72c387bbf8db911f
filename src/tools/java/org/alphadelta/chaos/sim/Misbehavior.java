package org.alphadelta.chaos.sim;

/** Kinds of misbehaviour of simulated Byzantine validators. */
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
  /** Helps one victim to a polka that nobody else has, and says nothing else. */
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

  /** Whether a validator sends nothing but what its misdeed needs. */
  boolean isSilent() {
    return this == MUTE || this == LONE_POLKA;
  }

  String label() {
    return label;
  }
}
