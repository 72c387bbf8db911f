package org.alphadelta.operator.access;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;

/** Reads an input file that is named on the command line. */
public final class InputFile {
  private InputFile() {}

  /**
   * Reads a file that holds one value in adn's canonical binary encoding, and decodes it. Fails
   * with exit code 3 if the content is malformed.
   */
  public static <T extends Canonical> T read(Path file, Codec<T> codec) throws IOException {
    return codec
        .decode(readBytes(file, codec.maxBytes()))
        .orThrow(
            why ->
                OperatorError.no(
                    lenientFormat(
                        "%s is damaged or is not a %s file (%s).",
                        file, codec.type(), why.sentence())));
  }

  /** Reads a genesis pair. Fails with exit code 3 if it is malformed or inconsistent. */
  public static GenesisPair readValidGenesis(Path file) throws IOException {
    GenesisPair pair = read(file, GenesisPair.CODEC);
    OperatorError.requireValid(file, GenesisGenerator.check(pair));
    return pair;
  }

  /**
   * Reads a whole file, or standard input for {@code -}. Fails with exit code 3 if it has more than
   * {@code cap} bytes.
   */
  public static Bytes readBytes(Path file, long cap) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file + " is a directory. Give the path of a file.");
    }
    int limit = (int) Math.min(Integer.MAX_VALUE - 16L, cap);
    try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
      byte[] content = in.readNBytes(limit + 1);
      if (content.length > limit) {
        throw OperatorError.no(
            lenientFormat(
                "%s is larger than the limit of %s bytes. Check that it is the right file.",
                file, limit));
      }
      return Bytes.of(content);
    }
  }
}
