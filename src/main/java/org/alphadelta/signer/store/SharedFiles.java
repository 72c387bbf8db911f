package org.alphadelta.signer.store;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.signer.etcd.Register;

/**
 * Passes the genesis of each served chain, and the certificate of each upgrade, between the signers
 * through etcd. A host that has slept through the handover to mainnet has no other source, because
 * mainnet's nodes refuse it.
 *
 * <p>These files are public, and no signature depends on them. Not thread-safe.
 */
final class SharedFiles {
  /** A file is stored in pieces of this size, and ends with a shorter one. */
  private static final int PIECE_BYTES = 256 * 1024;

  private final SignerHome home;
  private final SharedStateStore store;

  /** The prefixes of the files that both this signer and etcd have. */
  private final Set<String> exchanged = new HashSet<>();

  private long incarnation;

  SharedFiles(SignerHome home, SharedStateStore store) {
    this.home = home;
    this.store = store;
  }

  /**
   * Uploads the files that etcd lacks, and downloads those that this signer lacks.
   *
   * @param copiesLock guards the genesis copies
   * @throws Register.Unavailable if etcd is away
   */
  void exchange(Object copiesLock) {
    if (incarnation != store.incarnation()) {
      incarnation = store.incarnation();
      exchanged.clear();
    }
    List<ChainId> served = store.readValidator().served().chains();
    for (ChainId chain : served) {
      exchange(GenesisCopies.filesOf(home), chain.genesis(), copiesLock);
      if (chain.kind() == ChainKind.ALPHA
          && served.stream().anyMatch(it -> it.isLaterThan(chain))) {
        exchange(home.certificates(), chain.genesis(), copiesLock);
      }
    }
  }

  private <T extends Canonical> void exchange(HashedFiles<T> files, Hash id, Object copiesLock) {
    String prefix = store.values().filePrefix(files.folder(), id);
    if (exchanged.contains(prefix)) {
      return;
    }
    Optional<T> own = files.read(id);
    Optional<T> shared =
        download(prefix).flatMap(bytes -> files.codec().decode(bytes).toOptional());
    if (own.isPresent() && shared.isEmpty()) {
      upload(prefix, own.get().canonical());
    } else if (own.isEmpty() && shared.isPresent()) {
      synchronized (copiesLock) {
        files.write(id, shared.get());
      }
    }
    if (own.isPresent() || shared.isPresent()) {
      exchanged.add(prefix);
    }
  }

  /**
   * Two certificates of one upgrade can differ, so the names of the pieces have the file's hash.
   */
  private void upload(String prefix, Bytes file) {
    String copy = prefix + Sha256.plain(file).hex() + "/";
    for (int at = 0; at <= file.length(); at += PIECE_BYTES) {
      Bytes piece = file.slice(at, Math.min(file.length(), at + PIECE_BYTES));
      String name = copy + at;
      var unused =
          store
              .register()
              .commit(
                  name,
                  Map.of(),
                  Map.of(name, store.values().seal(name, piece)),
                  store.admission());
    }
  }

  private Optional<Bytes> download(String prefix) {
    Map<String, Bytes> stored = store.register().read(prefix, store.admission());
    return stored.keySet().stream()
        .filter(name -> name.endsWith("/0"))
        .sorted()
        .flatMap(first -> joinPieces(stored, first.substring(0, first.length() - 1)).stream())
        .findFirst();
  }

  private Optional<Bytes> joinPieces(Map<String, Bytes> stored, String copy) {
    List<Bytes> pieces = new ArrayList<>();
    while (pieces.isEmpty() || pieces.getLast().length() == PIECE_BYTES) {
      String name = copy + pieces.size() * PIECE_BYTES;
      Optional<Bytes> piece = store.values().unseal(name, stored.getOrDefault(name, Bytes.EMPTY));
      if (piece.isEmpty()) {
        return Optional.empty();
      }
      pieces.add(piece.get());
    }
    return Optional.of(Bytes.join(pieces));
  }
}
