package org.alphadelta.actor;

import java.util.Optional;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.genesis.Pins;
import org.alphadelta.ipfs.Gateways;
import org.alphadelta.metrics.NodeMetrics;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The resources that all actors of a node share.
 *
 * @param verifier verifies signatures and caches the valid signatures
 * @param checks verifies the signatures of gossiped data on a background thread
 * @param validator the validator key, or empty if this node is not a validator
 * @param pins the operator's trust settings: the network to join and the validators that may vouch
 *     for its genesis
 * @param budget limits the resources that an upgrade proposal may use
 * @param gateways supply the parameter files that peers do not
 */
public record NodeEnvironment(
    Disk disk,
    HomeLayout home,
    SignatureVerifier verifier,
    SignatureChecks checks,
    Optional<Signer> validator,
    Pins pins,
    ProposalBudget budget,
    NodeMetrics metrics,
    Gateways gateways) {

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
        new SignatureChecks(verifier),
        validator,
        pins,
        ProposalBudget.STANDARD,
        new NodeMetrics(),
        Gateways.NONE);
  }

  public NodeEnvironment with(ProposalBudget other) {
    return new NodeEnvironment(
        disk, home, verifier, checks, validator, pins, other, metrics, gateways);
  }

  public NodeEnvironment with(NodeMetrics other) {
    return new NodeEnvironment(
        disk, home, verifier, checks, validator, pins, budget, other, gateways);
  }

  public NodeEnvironment with(Gateways other) {
    return new NodeEnvironment(
        disk, home, verifier, checks, validator, pins, budget, metrics, other);
  }
}
