package org.alphadelta.cli.node;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.alphadelta.backup.SignStates;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.home.Takeover;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.FileSignState;
import org.alphadelta.store.signing.SigningHold;

/**
 * Lets a restored home sign again once both chains of one pair have a new watermark. Nobody has
 * said how far the key got on the home's other chains, so it may never sign on those again.
 */
record RestoredHome(HomeLayout home) {
  /** A height that no chain reaches. */
  private static final long FOR_EVER = Long.MAX_VALUE - 1;

  boolean isHeld() {
    return SigningHold.of(home).restored().isSet();
  }

  /** Returns the genesis of a backup that was made before its node first ran. */
  Optional<GenesisPairId> imported() {
    return isHeld()
        ? new Takeover(new FileDisk(), home, Ed25519.verifier()).cached()
        : Optional.empty();
  }

  /** Returns whether the backup is of this key. Fails with exit code 3 if it is of another key. */
  boolean isOf(ValidatorId validator) {
    Collection<SignRecord> states = isHeld() ? SignStates.of(home).values() : List.of();
    if (!states.isEmpty()
        && states.stream().noneMatch(state -> state.validator().equals(validator))) {
      throw OperatorError.no(
          home.validatorKey() + " is not the key of the restored validator. Copy the right keys.");
    }
    return !states.isEmpty();
  }

  /**
   * Notes that these chains have a safe watermark, and lifts the hold if that covers a pair.
   *
   * @return whether the home may sign now
   */
  boolean establish(List<SignRecord> raised) {
    SigningHold.Marker marker = SigningHold.of(home).restored();
    SortedSet<String> lines = new TreeSet<>(marker.lines());
    raised.forEach(record -> lines.add(record.chain().genesis().hex()));
    ChainId latest = raised.getFirst().chain();
    Map<Boolean, List<SignRecord>> known =
        SignStates.of(home).values().stream()
            .collect(
                Collectors.partitioningBy(
                    state ->
                        lines.contains(state.chain().genesis().hex())
                            && state.validator().equals(raised.getFirst().validator())
                            && state.chain().network() == latest.network()
                            && state.chain().generation() == latest.generation()));
    if (known.getOrDefault(true, List.of()).size() < ChainKind.values().length) {
      marker.set(List.copyOf(lines));
      return false;
    }
    for (SignRecord other : known.getOrDefault(false, List.of())) {
      FileSignState.overwrite(new FileDisk(), home, other.covering(FOR_EVER));
    }
    release();
    return true;
  }

  /** A home that signs on its own account no longer awaits a move. */
  void release() {
    SigningHold.of(home).ticket().clear();
    SigningHold.of(home).restored().clear();
  }
}
