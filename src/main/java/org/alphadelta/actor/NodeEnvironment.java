package org.alphadelta.actor;

import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.genesis.Pins;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The resources that all actors of a node share.
 *
 * @param verifier verifies signatures and caches the valid ones
 * @param checks verifies the signatures of gossip in the background
 * @param validator the validator key, or empty on an observer
 * @param pins the network, generation and governors that the operator trusts
 */
public record NodeEnvironment(
    Disk disk,
    HomeLayout home,
    SignatureVerifier verifier,
    SignatureChecks checks,
    Optional<Signer> validator,
    Pins pins) {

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
        new SignatureChecks(verifier, MonotonicClock.system()),
        validator,
        pins);
  }
}
