package org.alphadelta.node.runtime;

import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.node.ipfs.Gateways;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.TrustStore;
import org.alphadelta.storage.signing.HomeStates;

/**
 * The resources that all actors of a node share.
 *
 * @param verifier verifies signatures and caches the valid signatures
 * @param checks verifies the signatures of gossiped data on a background thread
 * @param keys the validator's keys, or empty if this node is not a validator.
 * @param trust the pin file, and all that this node has verified from it
 * @param budget limits the resources that an upgrade proposal may use
 * @param gateways supply the parameter files that peers do not
 * @param upkeep receives the failures that must not stop the node
 * @param diskWarnMib the free space below which a disk is nearly full
 */
public record NodeEnvironment(
    Disk disk,
    HomeLayout home,
    SignatureVerifier verifier,
    SignatureChecks checks,
    Optional<ValidatorKeys> keys,
    TrustStore trust,
    ProposalBudget budget,
    NodeMetrics metrics,
    Gateways gateways,
    OpenStores stores,
    Upkeep upkeep,
    int diskWarnMib) {

  public NodeEnvironment(
      Disk disk,
      HomeLayout home,
      SignatureVerifier verifier,
      Optional<Signer> validator,
      Pins pins) {
    this(
        disk,
        home,
        verifier,
        validator.map(ValidatorKeys::of),
        pins,
        new NodeMetrics(),
        new Upkeep());
  }

  /** Creates an environment with the default {@linkplain #withSettings settings}. */
  public NodeEnvironment(
      Disk disk,
      HomeLayout home,
      SignatureVerifier verifier,
      Optional<ValidatorKeys> keys,
      Pins pins,
      NodeMetrics metrics,
      Upkeep upkeep) {
    this(
        disk,
        home,
        verifier,
        new SignatureChecks(verifier, new ProcessorDemand(MonotonicClock.system())),
        keys,
        new TrustStore(disk, home, pins, verifier, upkeep),
        ProposalBudget.STANDARD,
        metrics,
        Gateways.NONE,
        new OpenStores(),
        upkeep,
        0);
  }

  /** Returns the one demand that all budgets of this node follow. */
  public ProcessorDemand processorDemand() {
    return checks.processorDemand();
  }

  public Pins pins() {
    return trust.pins();
  }

  /** Returns the validator's current key. A rotation changes it, so do not keep the result. */
  public Optional<Signer> validator() {
    return keys.map(ValidatorKeys::current);
  }

  /** Returns the validator's key that is a member of this committee, whether current or not. */
  public Optional<Signer> validatorIn(Committee committee) {
    return keys.flatMap(held -> held.findSignerIn(committee));
  }

  /** Returns the home's record of the validator's chains, or empty for an observer. */
  public Optional<HomeStates> signStates() {
    return keys.map(held -> SignerChannels.statesOf(held, disk, home));
  }

  /** Returns which chains are this node's own once it has moved to {@code current}. */
  public FollowPolicy followPolicy(FollowRule rule, Optional<GenesisPairId> current) {
    return new FollowPolicy(rule, keys, pins(), current);
  }

  /** Like {@link ValidatorKeys#addListener}, also for a node without keys. */
  public Runnable addKeyChangeListener(Runnable listener) {
    return keys.map(held -> held.addListener(listener)).orElse(() -> {});
  }

  /** Returns a copy with the parts that the configuration decides. */
  public NodeEnvironment withSettings(ProposalBudget budget, Gateways gateways, int diskWarnMib) {
    return new NodeEnvironment(
        disk,
        home,
        verifier,
        checks,
        keys,
        trust,
        budget,
        metrics,
        gateways,
        stores,
        upkeep,
        diskWarnMib);
  }
}
