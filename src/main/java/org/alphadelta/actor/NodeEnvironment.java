package org.alphadelta.actor;

import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.genesis.Pins;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Shared by every shell on this machine: the disk, the home, the verifier, which remembers what is
 * valid, the checks of what peers send unasked, and the validator's key if it has one.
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
