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
import org.alphadelta.core.text.UserText;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;

/** Reads an input file that is named on the command line. */
public final class InputFile {
  private InputFile() {}

  /**
   * Reads a file that holds one value in adn's canonical binary encoding, and decodes it. Fails
   * with exit code 2 if the content is malformed.
   */
  public static <T extends Canonical> T read(Path file, Codec<T> codec) throws IOException {
    return codec
        .decode(readBytes(file, codec.maxBytes()))
        .orThrow(
            why ->
                OperatorError.usage(
                    lenientFormat(
                        "%s is incomplete or is not a %s file (%s).",
                        file, codec.type(), why.sentence())));
  }

  /**
   * Reads a genesis pair. Fails with exit code 2 if it is malformed, and 3 if it is inconsistent.
   */
  public static GenesisPair readValidGenesis(Path file) throws IOException {
    GenesisPair pair = read(file, GenesisPair.CODEC);
    OperatorError.requireValid(file, GenesisGenerator.check(pair));
    return pair;
  }

  /** Reads a text file like {@link #readBytes}. */
  public static String readText(Path file, int maxBytes) throws IOException {
    return UserText.decode(readBytes(file, maxBytes));
  }

  /**
   * Reads a whole file, or standard input for {@code -}. Fails with exit code 2 if it has more than
   * {@code maxBytes}.
   */
  public static Bytes readBytes(Path file, long maxBytes) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file + " is a directory. Give the path of a file.");
    }
    try (InputStream in = file.toString().equals("-") ? System.in : Files.newInputStream(file)) {
      return UserText.readBytes(in, file, Math.toIntExact(maxBytes));
    } catch (UserText.TooLarge large) {
      throw OperatorErrors.of(large);
    }
  }
}
