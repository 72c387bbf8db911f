package org.alphadelta.consensus.message;

/**
 * The steps of a consensus round: Tendermint's propose, prevote and precommit, plus UNSTARTED
 * before a round begins and DECIDED once the height's block is decided.
 */
public enum Step {
  UNSTARTED,
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  DECIDED
}
