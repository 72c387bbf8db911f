package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/** The proposal of all members of a real network to go on with the same members, and its votes. */
public record ProposedUpgrade(String id, GenesisPairId target, long activation) {
  /** Blocks of Alpha before the first of Delta. */
  public static final int DELTA_GATE = 3;

  /** A proposal that so many blocks have left out will be in none. */
  private static final long LATE_BLOCKS = 100;

  /** Each one names a height that is {@link #LATE_BLOCKS} later; the horizon has room for all. */
  private static final int ATTEMPTS = 3;

  private static final Duration PATIENCE = Duration.ofMinutes(10);

  /** Options of {@code adn genesis create}; periods are in blocks. */
  public static List<String> numbers(int blockIntervalMillis, int votingPeriod, int notice) {
    return List.of(
        "--block-interval-ms", String.valueOf(blockIntervalMillis),
        "--delta-min-alpha-blocks", String.valueOf(DELTA_GATE),
        "--voting-period", String.valueOf(votingPeriod),
        "--notice", String.valueOf(notice),
        "--freeze", "2",
        "--horizon", String.valueOf(2 * (votingPeriod + notice) + ATTEMPTS * LATE_BLOCKS));
  }

  /**
   * The first member submits it; returns when it is on the chain. Devnet goes on as devnet, testnet
   * as mainnet.
   *
   * @param ahead blocks from now to the activation
   * @param numbers options of {@code adn genesis create} for the new chains
   */
  public static ProposedUpgrade submit(LiveNetwork network, long ahead, List<String> numbers) {
    return submit(network, network.pair(), network.members(), ahead, numbers);
  }

  /** Like the other, on any pair that the first member runs, and with these governors after it. */
  public static ProposedUpgrade submit(
      LiveNetwork network,
      GenesisPairId source,
      List<LiveMember> governors,
      long ahead,
      List<String> numbers) {
    Path parameters = network.directory().resolve("successor");
    VictimHome.delete(parameters);
    boolean isHandover = source.network() == NetworkId.TESTNET;
    NetworkId target = isHandover ? NetworkId.MAINNET : NetworkId.DEVNET;
    int generation = isHandover ? 0 : source.generation() + 1;
    List<String> create =
        new ArrayList<>(List.of("genesis", "create", "--network", target.label()));
    create.addAll(
        List.of("--generation", String.valueOf(generation), "--out", parameters.toString()));
    create.addAll(List.of("--predecessor", source.alpha().hex()));
    for (LiveMember member : governors) {
      create.addAll(
          List.of(
              "--governor",
              new Address(target, Address.parse(source.network(), member.address()).key())
                  .toString()));
    }
    create.addAll(numbers);
    JsonNode made = OperatorCommands.json(create);
    LiveMember proposer = network.members().getFirst();
    await("Alpha that takes proposals", () -> proposer.newestHeight() > DELTA_GATE);
    long activation = proposeInTime(network, proposer, ahead);
    return new ProposedUpgrade(
        proposals(proposer).path(0).path("proposal_id").asText(),
        new GenesisPairId(
            target,
            generation,
            Hash.ofHex(made.path("alpha_hash").asText()),
            Hash.ofHex(made.path("delta_hash").asText())),
        activation);
  }

  /** Blocks do not wait for a busy machine: terms that came too late are drafted again. */
  private static long proposeInTime(LiveNetwork network, LiveMember proposer, long ahead) {
    for (int attempt = 0; ; attempt++) {
      long activation = proposer.newestHeight() + ahead + attempt * LATE_BLOCKS;
      try {
        propose(network, proposer, activation);
        long late = proposer.newestHeight() + LATE_BLOCKS;
        await("blocks", () -> !proposals(proposer).isEmpty() || proposer.newestHeight() > late);
        if (proposals(proposer).isEmpty()) {
          throw new IllegalStateException("found no proposal in " + LATE_BLOCKS + " blocks");
        }
        return proposals(proposer).path(0).path("activation_height").asLong();
      } catch (IllegalStateException refused) {
        if (attempt == ATTEMPTS - 1) {
          throw refused;
        }
      }
    }
  }

  /** A member proposes the successor that {@link #submit} has made. */
  public static void propose(LiveNetwork network, LiveMember proposer, long activation) {
    Path parameters = network.directory().resolve("successor");
    Path terms = network.directory().resolve(proposer.name() + "-" + activation + ".terms");
    Path home = proposer.home();
    List<Object> draft = new ArrayList<>(List.of("proposal", "draft", terms));
    draft.addAll(List.of("--params", parameters, "--home", home));
    draft.addAll(List.of("--activation-height", activation, "--readiness-required"));
    adn(draft.toArray());
    adn("proposal", "submit", terms, "--params", parameters, "--home", home);
  }

  private static JsonNode proposals(LiveMember member) {
    return member.node().get("/v1/proposals").path("proposals");
  }

  /** Casts a member's Yes once it has rebuilt the genesis. */
  public void approve(LiveMember member) {
    awaitRebuild(member);
    adn("proposal", "vote", id, "yes", "--home", member.home(), "--yes");
  }

  public void awaitRebuild(LiveMember member) {
    await("rebuilt genesis at " + member.name(), () -> member.has("governor", "genesis-rebuilt"));
  }

  public static void adn(Object... arguments) {
    OperatorCommands.json(Stream.of(arguments).map(String::valueOf).toList());
  }

  /** {@code what} completes "found no ...". */
  public static void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, () -> holds(condition))) {
      throw new IllegalStateException("found no " + what + " in " + PATIENCE.toSeconds() + " s");
    }
  }

  /** A node that does not answer in time is asked again. */
  private static boolean holds(BooleanSupplier condition) {
    try {
      return condition.getAsBoolean();
    } catch (OperatorError failure) {
      if (failure.exitCode() != ExitCode.UNREACHABLE) {
        throw failure;
      }
      return false;
    }
  }
}
