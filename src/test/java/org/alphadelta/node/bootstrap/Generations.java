package org.alphadelta.node.bootstrap;

import java.util.List;
import org.alphadelta.Records;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.TestChains;

/** Three generations of a network, and the certificates of both upgrades. */
public final class Generations {
  public static final GenesisPair FIRST = Pairs.testnet(4);
  public static final GenesisPair SECOND = Pairs.successor(FIRST, 3, 1000);
  public static final GenesisPair THIRD = Pairs.successor(SECOND, 3, 1000);
  public static final UpgradeCertificate ONE =
      Pairs.certificate(FIRST, SECOND, 40, List.of(1, 2, 3));
  public static final UpgradeCertificate TWO =
      Pairs.certificate(SECOND, THIRD, 40, List.of(1, 2, 3));

  /** Contradicts {@link #ONE}: it leads from the same source to another target. */
  public static final UpgradeCertificate RIVAL =
      Pairs.certificate(FIRST, Pairs.successor(FIRST, 3, 999), 40, List.of(1, 2, 3));

  private Generations() {}

  /** Returns a valid certificate of the same proposal whose activation block has a later time. */
  public static UpgradeCertificate resigned(UpgradeCertificate real, long laterMillis) {
    Header block =
        Records.with(real.activation(), "timeMillis", real.activation().timeMillis() + laterMillis);
    CommitCertificate commit =
        TestChains.commit(block.chain(), block.height(), 0, block.hash(), real.committee().keys());
    return Records.with(Records.with(real, "activation", block), "commit", commit);
  }
}
