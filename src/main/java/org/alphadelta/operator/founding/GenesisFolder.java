package org.alphadelta.operator.founding;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;

/** Writes the files of a new genesis. */
public final class GenesisFolder {
  public static final String PAIR = "genesis.pair";
  public static final String PINS = "pins.json";

  private GenesisFolder() {}

  /**
   * Writes each parameter file by its name and by its content id, the pair if known, and the pins.
   */
  public static void write(
      Path folder, GenesisParameters alpha, GenesisParameters delta, Optional<GenesisPair> pair)
      throws IOException {
    for (GenesisParameters parameters : List.of(alpha, delta)) {
      byte[] content = parameters.canonical().toArray();
      HomeFiles.createFile(folder.resolve(parameters.kind().label() + ".params"), content, false);
      HomeFiles.createFile(folder.resolve(parameters.cid().toString()), content, false);
    }
    if (pair.isPresent()) {
      HomeFiles.createFile(folder.resolve(PAIR), pair.get().canonical().toArray(), false);
    }
    Pins pins =
        pair.map(Pins::of)
            .orElseGet(
                () ->
                    new Pins(
                        alpha.network(),
                        alpha.generation(),
                        alpha.committee().keys(Role.GOVERNOR)));
    HomeFiles.createFile(folder.resolve(PINS), PinFile.format(pins), false);
  }

  /** Creates a folder with the parameters, the genesis and the pin file of a new network. */
  public static void create(Path folder, GenesisPair pair) throws IOException {
    SyncedFiles.createDirectories(folder);
    write(folder, pair.alpha().parameters(), pair.delta().parameters(), Optional.of(pair));
  }
}
