package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.codec.FieldType;
import org.alphadelta.core.codec.Numbered;

/**
 * The steps of a consensus round: Tendermint's propose, prevote and precommit, plus UNSTARTED
 * before a round begins and DECIDED once the height's block is decided.
 */
public enum Step implements Numbered {
  UNSTARTED,
  PROPOSE,
  PREVOTE,
  PRECOMMIT,
  DECIDED;

  public static final FieldType<Step> TYPE = Numbered.type("step", Step.class);
}
