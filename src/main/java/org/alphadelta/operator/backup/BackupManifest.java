package org.alphadelta.operator.backup;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * The file {@code manifest.json}, which describes a backup. It is written last.
 *
 * @param format the format of the home, which also covers the backup's layout
 * @param files the number of the home's files, which {@code SHA256SUMS} lists
 * @param bytes their total length
 */
public record BackupManifest(int format, Origin origin, List<Chain> chains, int files, long bytes) {
  static final String NAME = "manifest.json";

  public BackupManifest {
    checkArgument(format > 0, "impossible format: %s", format);
    chains = List.copyOf(chains);
  }

  /**
   * Returns the content of the file. A backup of an older home is the way back to its release,
   * which refuses a manifest without the field {@code clustered}.
   */
  Bytes encode() {
    JsonNode json = Json.toTree(this);
    json.withObjectProperty("origin").put("clustered", false);
    return Json.write(json);
  }

  /**
   * Where and when a backup was made.
   *
   * @param created the time in ISO 8601, such as {@code 2026-12-26T18:40:00Z}
   * @param network the network that the home runs. Up to 0.4.0, it was that of its configuration.
   * @param validator the validator's public key; empty for an observer
   * @param remoteSigner whether a remote signer owns the signing state
   * @param moveTo the ticket of the home to which the validator moves; empty in an ordinary backup
   */
  public record Origin(
      String created,
      NetworkId network,
      Optional<ValidatorId> validator,
      boolean remoteSigner,
      Optional<String> moveTo) {
    public Origin {
      created = Instant.parse(created).toString();
    }

    /** Returns whether the home's own files decide what a validator key may sign. */
    boolean hasLocalSigningState() {
      return validator.isPresent() && !remoteSigner;
    }
  }

  /** One chain in the backup, with the height of its newest block. */
  public record Chain(String name, Hash genesis, long height) {}
}
