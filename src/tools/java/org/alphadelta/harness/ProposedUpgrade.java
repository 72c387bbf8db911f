package org.alphadelta.harness;

import static org.alphadelta.harness.Terminal.words;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalsJson;
import org.alphadelta.node.api.json.GovernanceApi.TallyJson;

/**
 * An upgrade proposal on a running test network. If the network produces blocks only on demand, it
 * does not reach the activation height until {@link #activate} is called.
 *
 * @param activation the Alpha height at which the upgrade takes effect
 */
public record ProposedUpgrade(
    String id, GenesisPairId target, long activation, BlockTrigger trigger) {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /**
   * Proposes an upgrade in which all validators move to new chains that produce blocks
   * continuously.
   */
  public static ProposedUpgrade submit(LiveNetwork network, ChainTiming timing) {
    NetworkId target = successor(network.pair()).network();
    return submit(
        network,
        network.pair(),
        timing,
        network.members(),
        ChainTiming.running(100).options(target));
  }

  /**
   * Proposes an upgrade like {@link #submit(LiveNetwork, ChainTiming)}, but the new chains inherit
   * their accounts. For another committee or timing, pass {@link ChainTiming#inheritingOptions} as
   * the options of the longer {@code submit}.
   */
  public static ProposedUpgrade submitInheriting(LiveNetwork network, ChainTiming timing) {
    return submit(
        network,
        network.pair(),
        timing,
        network.members(),
        ChainTiming.running(100).inheritingOptions());
  }

  /**
   * Makes the network's first validator propose an upgrade of the chains {@code source}, and waits
   * until the proposal is in a block. A devnet upgrades to a new devnet, and a testnet upgrades to
   * mainnet.
   *
   * @param timing the timing of the current chains
   * @param governors the committee of the new chains
   * @param options further options of {@code adn genesis create} for the new chains
   */
  public static ProposedUpgrade submit(
      LiveNetwork network,
      GenesisPairId source,
      ChainTiming timing,
      List<LiveMember> governors,
      List<String> options) {
    Path parameters = network.directory().resolve("successor");
    Directories.delete(parameters);
    Generation next = successor(source);
    List<String> all = new ArrayList<>(options);
    for (LiveMember member : governors) {
      all.addAll(
          words(
              "--governor %s",
              HomeSetup.formatNamedAddress(
                  member.name(), new Address(next.network(), member.key()))));
    }
    GenesisPairId target =
        HomeSetup.QUIET.createGenesis(parameters, next, Optional.of(source), all);

    LiveMember proposer = network.members().getFirst();
    BlockTrigger trigger = network.trigger(source.chain(ChainKind.ALPHA));
    trigger.advanceAndAwaitHeight(ChainTiming.DELTA_GATE + 1);
    await("Alpha that accepts proposals", () -> proposer.newestHeight() > ChainTiming.DELTA_GATE);
    // Rounded up to a height that leaves out one proposer, see holdBeforeActivation.
    int members = network.members().size();
    long earliest = timing.activationHeight(proposer.newestHeight());
    long activation = earliest - earliest % members + members - 1;
    propose(network, proposer, activation);
    await("proposal in a block", () -> !proposals(proposer).isEmpty());
    return new ProposedUpgrade(
        proposals(proposer).getFirst().proposalId().hex(), target, activation, trigger);
  }

  /**
   * Returns the network and generation number of the chains that replace {@code source} in a test
   * upgrade. A testnet becomes mainnet generation 0. Any other network keeps its name and raises
   * its generation number by one.
   */
  public static Generation successor(GenesisPairId source) {
    return source.network() == NetworkId.TESTNET
        ? new Generation(NetworkId.MAINNET, 0)
        : new Generation(source.network(), source.generation() + 1);
  }

  /**
   * Makes a validator propose an upgrade to the new chains whose genesis an earlier call of {@link
   * #submit} created.
   */
  public static void propose(LiveNetwork network, LiveMember proposer, long activation) {
    Path parameters = network.directory().resolve("successor");
    OperatorCommands.json(
        words(
            "upgrade propose --yes --params %s --activation-height %s --home %s",
            parameters, activation, proposer.home()));
  }

  private static List<ProposalJson> proposals(LiveMember member) {
    return member.node().get("/v1/proposals", ProposalsJson.class).proposals();
  }

  /**
   * Makes each of these validators vote Yes on the upgrade. Returns when every vote is in a block
   * and every validator has reported on chain that it is ready.
   */
  public void approve(List<LiveMember> members) {
    members.forEach(member -> vote(member, "yes"));
    for (LiveMember member : members) {
      await(
          "readiness of " + member.name(),
          () ->
              member.ask("/v1/proposals/" + id + "/tally", TallyJson.class).stream()
                  .flatMap(t -> Stream.concat(t.committed().stream(), t.divergent().stream()))
                  .anyMatch(address -> address.key().equals(member.key())));
    }
  }

  /**
   * Casts a validator's vote on the upgrade. First waits until the validator's node has rebuilt the
   * proposed genesis blocks. A failed check of its machine does not stop the vote. It does not wait
   * for a block.
   */
  public void vote(LiveMember member, String ballot) {
    awaitRebuild(member);
    OperatorCommands.runForOutcome(
            Terminal.words(
                "proposal vote %s %s --yes --force --timeout 0s --home %s",
                id, ballot, member.home()))
        .asRecordedVote()
        .orThrow();
  }

  public void awaitRebuild(LiveMember member) {
    await(
        "rebuilt genesis at " + member.name(),
        () ->
            member
                .events("governor")
                .anyMatch(
                    event ->
                        event.manifest().contains("genesis-rebuilt")
                            && event.payload().hex().contains(id)));
  }

  /**
   * Advances Alpha to three blocks before the upgrade's activation height, and returns when {@code
   * member} has that block.
   *
   * <p>In a network of four, a test can then kill {@code network.proposer(0)}. That validator
   * proposes none of the remaining blocks of the old chains, so the others can complete the upgrade
   * without it.
   */
  public void holdBeforeActivation(LiveMember member) {
    long height = activation - 3;
    trigger.runTo(height);
    await(
        "Alpha block " + height + " and Delta block 1 at " + member.name(),
        () -> member.height(ChainKind.ALPHA) >= height && member.height(ChainKind.DELTA) > 0);
  }

  /**
   * Starts advancing the Alpha chain to the upgrade's activation height in the background, and
   * returns at once.
   */
  public void activate() {
    trigger.runTo(activation);
  }

  public static void adn(Object... arguments) {
    OperatorCommands.json(Stream.of(arguments).map(String::valueOf).toList());
  }

  /** Waits for a condition. {@code what} names it in the error message. */
  public static void await(String what, BooleanSupplier condition) {
    if (!Waiting.until(PATIENCE, condition)) {
      throw new IllegalStateException(
          "timed out waiting for: " + what + " (after " + PATIENCE.toSeconds() + " s)");
    }
  }
}
