package org.alphadelta.operator.access;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.client.WrongPins;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;

/** Reads the genesis that a home has, for a command. */
public final class HomeGenesis {
  private HomeGenesis() {}

  /**
   * Returns the genesis blocks of Alpha and Delta that are stored in a node's home directory. Fails
   * with exit code 3 if there are none.
   */
  public static GenesisPair read(HomeLayout home, CommandContext context)
      throws IOException, ConfigException {
    Pins pins = HomeFiles.readPins(HomeFiles.loadConfig(home, context));
    return findCurrentOrCached(home, pins)
        .orElseThrow(
            () ->
                OperatorError.no(
                    home.root()
                        + " has no genesis yet. Run 'adn genesis import', or start the node so "
                        + "that it fetches the genesis from its peers."));
  }

  /**
   * Returns the genesis blocks of the chains that the node runs. If the node has no chains yet,
   * returns the blocks in its genesis cache. A damaged cache file is moved to the quarantine
   * directory.
   */
  private static Optional<GenesisPair> findCurrentOrCached(HomeLayout layout, Pins pins)
      throws IOException {
    Disk disk = new FileDisk();
    Optional<GenesisPairId> current = new ChainPointer(disk, layout).read();
    if (current.isPresent()) {
      return new ChainDirectory(disk, layout, current.get()).readGenesis();
    }
    GenesisCache cache =
        new GenesisCache(disk, layout, cached -> GenesisGenerator.check(cached.pair()));
    return switch (cache.readOrQuarantine()) {
      case GenesisCache.Absent absent -> Optional.empty();
      case GenesisCache.Valid(CachedGenesis genesis) -> {
        WrongPins.requireMatch(layout.genesisCache(), genesis.pair(), pins, layout.pins());
        yield Optional.of(genesis.pair());
      }
      case GenesisCache.Damaged damaged ->
          throw OperatorError.no(
              lenientFormat(
                  "%s is damaged (%s) and was moved to %s. Import the genesis again.",
                  layout.genesisCache(), damaged.reason(), damaged.quarantined()));
    };
  }
}
