package org.alphadelta.operator.backup;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningFolder;

/** Reads and merges the signing states of homes. */
public final class SignStates {
  private SignStates() {}

  /**
   * Returns a home's signing states by their paths relative to the home.
   *
   * @throws StoreDamage if a signing state or an attestation is damaged
   */
  public static Map<Path, SignRecord> readAll(HomeLayout home) {
    Map<Path, SignRecord> states = new TreeMap<>();
    for (SignRecord state : new SigningFolder(home).readStates()) {
      states.put(home.root().relativize(home.signState(state.chain(), state.validator())), state);
    }
    return states;
  }

  /** Returns a home's validator key. If the key file does not name it, the signing states do. */
  public static Optional<ValidatorId> findValidator(HomeLayout home) {
    return home.validatorId()
        .or(() -> readAll(home).values().stream().map(SignRecord::validator).findFirst());
  }

  /**
   * Returns the state that forbids everything that either state forbids. It keeps a last signature
   * only from the backup, because only the backup's consensus log is restored.
   */
  static SignRecord merge(SignRecord existing, SignRecord saved) {
    int order = saved.watermark().compareTo(existing.watermark());
    SignRecord higher =
        order > 0 || (order == 0 && saved.last().equals(existing.last()))
            ? saved
            : new SignRecord(
                saved.chain(),
                saved.validator(),
                existing.watermark(),
                Optional.empty(),
                0,
                saved.lastHeight());
    return existing.lastHeight().map(higher::withLastSignableHeight).orElse(higher);
  }
}
