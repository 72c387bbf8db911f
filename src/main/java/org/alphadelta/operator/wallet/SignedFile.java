package org.alphadelta.operator.wallet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.text.UserText;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.BroadcastRequestJson;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A file with one signed transaction. It is written as the JSON body of a broadcast request, so
 * that it can be pasted, and posted with any HTTP client. Files of other wallets may also hold the
 * canonical bytes, as they are or in hexadecimal.
 */
public final class SignedFile {
  private static final long MAX_BYTES = 4L * BlockLimits.MAX_TRANSACTION_BYTES + 4096;

  private SignedFile() {}

  /** Writes a new file. An existing one is never replaced. */
  public static void write(Path file, SignedTransaction signed) throws IOException {
    HomeFiles.createFile(
        file, Json.write(new BroadcastRequestJson(signed.canonical())).utf8() + "\n", false);
  }

  /**
   * Reads a file, or standard input for {@code -}. Fails with exit code 2 if it holds no
   * transaction, and with 3 if the signature is wrong.
   */
  public static SignedTransaction read(Path file) throws IOException {
    Bytes content = InputFile.readBytes(file, MAX_BYTES);
    SignedTransaction signed =
        SignedTransaction.CODEC
            .decode(content)
            .toOptional()
            .or(() -> parseText(UserText.decode(content).strip()))
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        file + " is not a signed transaction. Create one with 'adn tx sign'."));
    if (!signed.verify(Ed25519.verifier())) {
      throw OperatorError.no(
          file + " has no valid signature of its sender, so it was changed. Sign it again.");
    }
    return signed;
  }

  private static Optional<SignedTransaction> parseText(String text) {
    try {
      Bytes bytes =
          text.startsWith("{")
              ? Json.read(text, BroadcastRequestJson.class).transaction()
              : Bytes.ofHex(text);
      return SignedTransaction.CODEC.decode(bytes).toOptional();
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
