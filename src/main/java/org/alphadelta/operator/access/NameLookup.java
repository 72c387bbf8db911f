package org.alphadelta.operator.access;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.node.api.json.ValidatorApi.NamesJson;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;

/** Reads the validators' names from a home or from a node. A failure only leaves names out. */
public final class NameLookup {
  private static final String PATH = "/v1/validators/names";
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private NameLookup() {}

  /** Returns the names that a node reports, or none if it cannot be asked. */
  public static ValidatorNames fetchFromNode(NodeHttpClient node) {
    try {
      return node.get(PATH, NamesJson.class).toNames();
    } catch (OperatorError unusable) {
      return ValidatorNames.NONE;
    }
  }

  /**
   * Returns the names of a home whose node is running. Asking its public port is cheaper than
   * decoding its stores, unless that port needs TLS or is flooded. A starting node knows no names,
   * and after a key rotation, only the stores tell which keys belong together.
   */
  public static ValidatorNames askNodeOrReadHome(HomeLayout home) {
    try {
      Optional<NodeHttpClient> node =
          AdminFile.readIfRunning(home)
              .filter(admin -> admin.certificate().isEmpty())
              .flatMap(admin -> admin.publicClient(home));
      try {
        return node.map(
                port ->
                    port.get(PATH, NamesJson.class, PATIENCE).toNames().withOwn(readOwnKeys(home)))
            .filter(names -> !names.names().isEmpty() && names.replaced().isEmpty())
            .orElseGet(() -> readFromHome(home));
      } finally {
        node.ifPresent(NodeHttpClient::shutdown);
      }
    } catch (IOException | OperatorError unusable) {
      return readFromHome(home);
    }
  }

  /** Damage is ignored, so that a command can still inspect a broken home. */
  public static ValidatorNames readFromHome(HomeLayout home) {
    ValidatorNames names = ValidatorNames.NONE.withOwn(readOwnKeys(home));
    try {
      for (GenesisSummary pair : GenesisFiles.read(new ReadOnlyDisk(), home).pairs()) {
        names = names.withCommittees(List.of(pair.committee()));
        Path blocks = home.blocks(pair.pair(), ChainKind.ALPHA);
        if (Files.isDirectory(blocks)) {
          names =
              names.withCommittees(
                  StoredBlocks.readCommittees(blocks, pair.committee()).committeesFrom(0));
        }
      }
      return names;
    } catch (StoreDamage | OperatorError | UncheckedIOException unreadable) {
      return names;
    }
  }

  private static List<PublicKey> readOwnKeys(HomeLayout home) {
    try {
      return home.validatorKeyFiles().readPublicKeys();
    } catch (UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
