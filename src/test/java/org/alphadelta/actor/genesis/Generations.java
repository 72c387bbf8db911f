package org.alphadelta.actor.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.Pairs;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.Actors;

/** Three generations of a network, and the certificates of both upgrades. */
public final class Generations {
  public static final GenesisPair FIRST = Pairs.testnet(Actors.committee(4, 0), 1000);
  public static final GenesisPair SECOND = after(FIRST, 1, 1000);
  public static final GenesisPair THIRD = after(SECOND, 2, 1000);
  public static final UpgradeCertificate ONE =
      Pairs.certificate(FIRST, SECOND, 40, List.of(1, 2, 3));
  public static final UpgradeCertificate TWO =
      Pairs.certificate(SECOND, THIRD, 40, List.of(1, 2, 3));

  private Generations() {}

  static GenesisPair after(GenesisPair source, int generation, long balance) {
    return Pairs.pair(
        generation, Actors.committee(3, 0), balance, Optional.of(source.alpha().hash()));
  }
}
