package org.alphadelta.storage.signing;

import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * What a node's home records about the chains of its validator: that a chain has a signing state,
 * and its last signable height. Changes are durable on return, and can be repeated after a crash.
 */
public interface HomeStates {
  /**
   * Gives both chains of a pair a state, if they have none and the validator cannot have signed
   * there.
   *
   * @param hasRun whether other files show that the home has had these states
   * @return whether the chains may run
   */
  boolean tryCreate(GenesisPairId pair, boolean hasRun);

  /** Returns a chain's {@linkplain SignRecord#toRemoteSignerStub stub}. Close it after use. */
  SignState open(ChainId chain);

  /** The stub files of a home whose signer has a directory of its own. */
  record Stubs(Disk disk, HomeLayout home, ValidatorId validator) implements HomeStates {
    @Override
    public boolean tryCreate(GenesisPairId pair, boolean hasRun) {
      boolean isStopped = new SigningHold(disk, home).stoppedMarker().isSet();
      for (ChainKind kind : ChainKind.values()) {
        if (!disk.exists(home.signState(pair.chain(kind), validator))) {
          FileSignState.overwrite(
              disk,
              home,
              SigningHistory.initialRecord(pair.chain(kind), validator, isStopped)
                  .toRemoteSignerStub());
        }
      }
      return true;
    }

    @Override
    public SignState open(ChainId chain) {
      return new FileSignState(disk, home, chain, validator);
    }
  }
}
