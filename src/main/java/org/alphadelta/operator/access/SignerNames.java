package org.alphadelta.operator.access;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.signer.store.GenesisCopies;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.StoreDamage;

/** Finds the validators' names for a signer's operator, in files that the signer has verified. */
public final class SignerNames {
  private SignerNames() {}

  /** Ignores damage, because the whole addresses are shown in any case. */
  public static ValidatorNames readValidatorNames(SignerHome home) {
    List<Committee> committees = new ArrayList<>();
    try {
      SignerHome.View state = home.readView();
      List<ChainId> served = state.chainIds().chains();
      List<Hash> hashes = served.stream().map(ChainId::genesis).toList();
      for (ChainId chain : served) {
        if (chain.kind() == ChainKind.ALPHA) {
          new GenesisCopies(home)
              .findPair(chain.genesis(), hashes)
              .map(GenesisPair::committee)
              .ifPresent(committees::add);
          state.findChangedCommittee(chain).ifPresent(committees::add);
        }
      }
      return ValidatorNames.NONE.withCommittees(committees);
    } catch (StoreDamage damaged) {
      return ValidatorNames.NONE;
    }
  }
}
