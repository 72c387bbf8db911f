package org.alphadelta.operator.proposal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.OperatorError;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.genesis.GenesisParameters;

/** Finds genesis parameter files in a directory by their content id (CID). */
public final class ParameterFiles {
  private ParameterFiles() {}

  /**
   * Returns the content of the file with this CID. Fails with exit code 4 if the directory has no
   * such file.
   */
  public static Bytes readContent(Path directory, Cid cid) throws IOException {
    return find(directory, cid)
        .orElseThrow(
            () ->
                OperatorError.cannotTell(
                    directory
                        + " has no parameter file with content id "
                        + cid
                        + ". Use --params to give the directory that contains it."));
  }

  /** Decodes the parameter file with this CID. Fails with exit code 3 if it is malformed. */
  public static GenesisParameters readByCid(Path directory, Cid cid) throws IOException {
    return decode(readContent(directory, cid), cid);
  }

  /** Decodes the content of the file with this CID. Fails with exit code 3 if it is malformed. */
  public static GenesisParameters decode(Bytes content, Cid cid) {
    return GenesisParameters.CODEC
        .decode(content)
        .orThrow(
            why ->
                OperatorError.no(
                    "The parameter file " + cid + " is malformed (" + why.sentence() + ")."));
  }

  /**
   * Reads the parameter file at this path. Fails with exit code 2 if it is too large or malformed.
   */
  public static GenesisParameters read(Path file) throws IOException {
    requireWithinSizeLimit(file.toString(), file.toFile().length());
    return InputFile.read(file, GenesisParameters.CODEC);
  }

  /** Fails with exit code 2 if a parameter file of this many bytes is too large. */
  private static void requireWithinSizeLimit(String name, long bytes) {
    if (bytes > GenesisParameters.MAX_FILE_BYTES) {
      throw OperatorError.usage(name + ": " + GenesisParameters.tooLarge(bytes).message());
    }
  }

  private static Bytes readBytes(Path file) throws IOException {
    requireWithinSizeLimit(file.toString(), file.toFile().length());
    return InputFile.readBytes(file, GenesisParameters.MAX_FILE_BYTES);
  }

  private static Optional<Bytes> find(Path directory, Cid cid) throws IOException {
    Path named = directory.resolve(cid.toString());
    if (Files.isRegularFile(named)) {
      Bytes content = readBytes(named);
      if (cid.matches(content)) {
        return Optional.of(content);
      }
    }
    if (!Files.isDirectory(directory)) {
      return Optional.empty();
    }
    // An oversized file is an error only if no other file is the wanted one.
    Comparator<Path> order =
        Comparator.comparing((Path f) -> f.toFile().length() > GenesisParameters.MAX_FILE_BYTES)
            .thenComparing(Comparator.naturalOrder());
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(f -> f.toString().endsWith(".params")).sorted(order).toList()) {
        Bytes content = readBytes(file);
        if (cid.matches(content)) {
          return Optional.of(content);
        }
      }
    }
    return Optional.empty();
  }
}
