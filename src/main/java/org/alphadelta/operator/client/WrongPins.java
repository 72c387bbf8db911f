package org.alphadelta.operator.client;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;

/** Explains how a pin file differs from the genesis that it was expected to match. */
public final class WrongPins {
  /** Keeps the line readable if whole committees differ. */
  private static final int MAX_LISTED = 3;

  private static final String ADVICE =
      " Either the pin file or the other side is wrong. Get the network's pin file from a source that you trust, and compare.";

  private WrongPins() {}

  /**
   * Fails with exit code 3 unless the genesis is valid and has the pinned network, generation,
   * governors and hashes.
   */
  public static void requireMatch(Object subject, GenesisPair pair, Pins pins, Path file) {
    OperatorError.requireValid(subject, GenesisGenerator.check(pair));
    requireNoRelaunch(subject, pair, pins, file);
    Optional<String> why = describeMismatch(pair.id(), pair.committee(), pins, file);
    if (why.isPresent()) {
      throw OperatorError.no(subject + ": " + why.get());
    }
  }

  /** Fails with exit code 3 if a genesis claims to relaunch the network that the pins are for. */
  public static void requireNoRelaunch(Object subject, GenesisPair pair, Pins pins, Path file) {
    Optional<String> relaunch =
        explainRelaunch(pair, pins)
            .filter(any -> describeMismatch(pair.id(), pair.committee(), pins, file).isPresent());
    if (relaunch.isPresent()) {
      throw OperatorError.no(subject + ": " + relaunch.get());
    }
  }

  /**
   * Explains a genesis that claims to relaunch the network of these pins. Anybody can claim that.
   */
  public static Optional<String> explainRelaunch(GenesisPair pair, Pins pins) {
    return pair.alpha()
        .parameters()
        .relaunchSourceBlock()
        .filter(
            old ->
                pins.isCompatibleWithPinnedGenesis(old.chain())
                    && !pins.isBeforePinnedGeneration(old.chain()))
        .map(
            old ->
                lenientFormat(
                    "network-restarted: its genesis claims to relaunch %s after block %s, because the quorum was lost. The pin file is from before that relaunch, and no signature can prove it. Get the new pin file from a source that you trust; see docs/runbooks/lost-quorum.md.",
                    old.chain(), old.block().height()));
  }

  /** Returns the first difference between the pins and either chain of a pair. */
  public static Optional<String> describeMismatch(
      GenesisPairId pair, Committee committee, Pins pins, Path file) {
    return describeMismatch(pair.chain(ChainKind.ALPHA), committee, pins, file)
        .or(() -> describeMismatch(pair.chain(ChainKind.DELTA), committee, pins, file));
  }

  /**
   * Returns a code, the difference and the next step, or empty if the pins are those of the chain.
   */
  public static Optional<String> describeMismatch(
      ChainId chain, Committee committee, Pins pins, Path file) {
    if (chain.network() != pins.network() || chain.generation() != pins.generation()) {
      return Optional.of(
          lenientFormat(
              "genesis-wrong-network: its chains are %s g%s, but the pin file %s is for %s g%s. Use the pin file and the genesis of the same network and generation.",
              chain.network(), chain.generation(), file, pins.network(), pins.generation()));
    }
    Set<PublicKey> governors = committee.keys(Role.GOVERNOR);
    if (governors.equals(pins.governors())) {
      return pins.genesis()
          .filter(pinned -> !pins.isCompatibleWithPinnedGenesis(chain))
          .map(
              pinned ->
                  lenientFormat(
                      "genesis-not-pinned: its %s genesis is %s, but the pin file %s names %s.%s",
                      chain.kind(),
                      chain.genesis().hex(),
                      file,
                      pinned.hash(chain.kind()).hex(),
                      ADVICE));
    }
    return Optional.of(
        lenientFormat(
            "genesis-governors-differ: the pin file %s lists %s of its %s governors.%s%s%s",
            file,
            Sets.intersection(governors, pins.governors()).size(),
            governors.size(),
            formatKeys("Not pinned", Sets.difference(governors, pins.governors()), pins),
            formatKeys(
                "Pinned, but not governors", Sets.difference(pins.governors(), governors), pins),
            ADVICE));
  }

  private static String formatKeys(String title, Set<PublicKey> keys, Pins pins) {
    String more = keys.size() > MAX_LISTED ? " and " + (keys.size() - MAX_LISTED) + " more" : "";
    return keys.isEmpty()
        ? ""
        : keys.stream()
            .limit(MAX_LISTED)
            .map(key -> new Address(pins.network(), key).toString())
            .collect(Collectors.joining(", ", " " + title + ": ", more + "."));
  }
}
