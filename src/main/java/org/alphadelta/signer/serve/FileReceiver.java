package org.alphadelta.signer.serve;

import java.io.ByteArrayOutputStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.SignerRejections;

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

  SignerMessage answer(FileMessage request) {
    return switch (request) {
      case FileMessage.Poll poll -> service.applyApprovalsAndListMissingFiles();
      case FileMessage.Fetch fetch -> service.readPiece(fetch);
      case FileMessage.Piece piece -> appendPieceAndDeliverIfLast(piece);
      case FileMessage.Inventory answer -> SignerMessage.Refused.of(SignerRejections.malformed());
      case FileMessage.Taken answer -> SignerMessage.Refused.of(SignerRejections.malformed());
    };
  }

  private SignerMessage appendPieceAndDeliverIfLast(FileMessage.Piece piece) {
    if (piece.offset() == 0) {
      file.reset();
    }
    if (piece.offset() != file.size()
        || file.size() + piece.content().length() > FileMessage.MAX_FILE_BYTES) {
      return SignerMessage.Refused.of(SignerRejections.malformed());
    }
    file.writeBytes(piece.content().toArray());
    if (!piece.isLast()) {
      return new FileMessage.Taken();
    }
    Bytes whole = Bytes.of(file.toByteArray());
    file = new ByteArrayOutputStream();
    return service.importCertificateOrGenesis(piece.isCertificate(), whole);
  }
}
