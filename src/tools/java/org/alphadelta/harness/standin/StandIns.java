package org.alphadelta.harness.standin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;

/**
 * The validators of a local network, and their genesis. Their keys are random, and a genesis hash
 * covers its committee. Nothing that is signed for their chains is therefore valid on any other.
 */
public record StandIns(Committee committee) {
  /** Each validator is a process on this machine. */
  public static final int MAX_VALIDATORS = 16;

  /** The balance of each funded account. */
  public static final long CREDITS = 1_000_000_000;

  /** The Alpha blocks that Delta waits for in a first genesis. */
  static final long DELTA_GATE = 1;

  /** Makes each of these nodes a governor. */
  public static StandIns of(List<LiveMember> nodes) {
    return new StandIns(
        Committee.of(
            nodes.stream()
                .map(
                    node ->
                        new Member(node.key(), Role.GOVERNOR)
                            .withName(DisplayName.parse(node.name())))
                .toList()));
  }

  /** Fails with exit code 2 unless {@code --validators} may have this value. */
  public static void requireCount(int validators) {
    if (validators < 1 || validators > MAX_VALIDATORS) {
      throw OperatorError.usage(
          "--validators", String.valueOf(validators), "1 to " + MAX_VALIDATORS);
    }
  }

  /** Returns an account for each validator and for each of these keys. */
  public List<GenesisAccount> fundedAccounts(List<PublicKey> others) {
    return Stream.concat(committee.keys().stream(), others.stream())
        .map(key -> new GenesisAccount(key, CREDITS))
        .toList();
  }

  /** Returns the parameters of a first genesis. A later one would need the proof of its upgrade. */
  public GenesisParameters firstGenesisParameters(
      NetworkId network, ChainKind kind, ChainParameters chain, List<GenesisAccount> accounts) {
    return GenesisParameters.of(
        network,
        0,
        kind,
        capIntervalAndExtendNotice(chain, Long.MAX_VALUE),
        DELTA_GATE,
        committee,
        accounts);
  }

  /** Limits the block interval, and lengthens a notice that is too short for this committee. */
  ChainParameters capIntervalAndExtendNotice(ChainParameters real, long maxIntervalMillis) {
    long notice = Math.max(real.notice(), real.freeze() + committee.size());
    return new ChainParameters(
        Math.min(real.blockIntervalMillis(), maxIntervalMillis),
        real.votingPeriod(),
        notice,
        real.freeze(),
        Math.max(real.horizon(), real.votingPeriod() + notice),
        real.resubmissionPause(),
        real.transferFee(),
        Math.min(real.minBlockIntervalMillis(), maxIntervalMillis),
        real.memoByteFee(),
        real.newAccountFee(),
        real.rulesVersion(),
        real.maxBlockBytes());
  }

  /** Generates a genesis, and writes it into a directory as {@code adn genesis create} does. */
  public static GenesisPair writeGenesis(
      Path directory, Optional<Hash> predecessor, Function<ChainKind, GenesisParameters> parameters)
      throws IOException {
    GenesisPair pair =
        GenesisGenerator.generatePair(
            parameters.apply(ChainKind.ALPHA), parameters.apply(ChainKind.DELTA), predecessor);
    Files.createDirectories(directory);
    for (ChainKind kind : ChainKind.values()) {
      Files.write(
          directory.resolve(kind.label() + ".params"),
          pair.of(kind).parameters().canonical().toArray());
    }
    Files.write(directory.resolve("genesis.pair"), pair.canonical().toArray());
    Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(pair)));
    return pair;
  }
}
