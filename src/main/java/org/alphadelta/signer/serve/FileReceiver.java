package org.alphadelta.signer.serve;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;

/**
 * Answers the {@link FileMessage}s of one connection, and holds its one unfinished file in memory.
 * Not thread-safe.
 */
final class FileReceiver {
  private final SigningService service;
  private ByteArrayOutputStream file = new ByteArrayOutputStream();

  FileReceiver(SigningService service) {
    this.service = service;
  }

  SignerMessage answer(FileMessage request) throws IOException {
    return switch (request) {
      case FileMessage.Poll poll -> service.applyApprovalsAndListMissingFiles();
      case FileMessage.Piece piece ->
          appendPieceAndDeliverIfLast(piece)
              .<SignerMessage>map(SignerMessage.Refused::of)
              .orElseGet(FileMessage.Taken::new);
      case FileMessage.Inventory answer -> SignerMessage.Refused.of(SignerRejections.malformed());
      case FileMessage.Taken answer -> SignerMessage.Refused.of(SignerRejections.malformed());
    };
  }

  private Optional<Rejection> appendPieceAndDeliverIfLast(FileMessage.Piece piece)
      throws IOException {
    if (piece.offset() == 0) {
      file.reset();
    }
    if (piece.offset() != file.size()
        || file.size() + piece.content().length() > FileMessage.MAX_FILE_BYTES) {
      return Optional.of(SignerRejections.malformed());
    }
    file.writeBytes(piece.content().toArray());
    if (!piece.isLast()) {
      return Optional.empty();
    }
    Bytes whole = Bytes.of(file.toByteArray());
    file = new ByteArrayOutputStream();
    return service.importCertificateOrGenesis(piece.isCertificate(), whole);
  }
}
