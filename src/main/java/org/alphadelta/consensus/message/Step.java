package org.alphadelta.consensus.message;

/**
 * The steps of a consensus round: the paper's three, plus UNSTARTED before a round and DECIDED
 * after the decision.
 */
public enum Step {
  UNSTARTED,
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  DECIDED
}
