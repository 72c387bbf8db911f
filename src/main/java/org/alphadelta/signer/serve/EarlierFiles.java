package org.alphadelta.signer.serve;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.conversion.PermissionFolders;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * The files from which a directory gets its first {@link ValidatorState}: a {@code signing/} like
 * that of a node, which {@code adn signer init} writes, and the {@link PermissionFolders}, if there
 * are any. Without those files, the state knows nothing and needs a recovery.
 */
final class EarlierFiles {
  private EarlierFiles() {}

  /** Writes nothing. Throws {@code StoreDamage} if a file in {@code signing/} is damaged. */
  static ValidatorState read(SignerHome home) {
    SignerSettings settings = home.readSettings();
    List<SignRecord> records = new ArrayList<>();
    List<SignedAttestation> attestations = new ArrayList<>();
    for (SigningFolder.Entry entry : new SigningFolder(home.layout()).readEntries()) {
      switch (entry) {
        case SigningFolder.State state -> records.add(state.record());
        case SigningFolder.Attested attested -> attestations.add(attested.attestation());
        case SigningFolder.Damaged damaged -> throw damaged.damage();
      }
    }
    records.removeIf(record -> !record.validator().equals(settings.identity()));
    attestations.removeIf(one -> !settings.publicKeys().contains(one.attestation().governor()));
    ValidatorState state =
        ValidatorState.unknown(settings.identity())
            .edit(
                next -> {
                  next.keys.addAll(settings.publicKeys());
                  next.history =
                      new SigningOrigin(new ReadOnlyDisk(), home.layout(), settings.identity())
                          .readHistory();
                  next.stopped =
                      SigningHold.of(home.layout()).stoppedMarker().isSet()
                          || records.stream()
                              .anyMatch(record -> record.lastHeight().equals(Optional.of(0L)));
                  records.forEach(record -> next.chains.add(record.chain()));
                  next.attestations.addAll(attestations);
                  readPermissions(home, next);
                });
    for (SignRecord record : records) {
      state = state.withServedIfKnown(record, List.of());
    }
    return state;
  }

  private static void readPermissions(SignerHome home, ValidatorState.Draft next) {
    readIntact(home, PermissionFolders.REMEMBERED, ValidatorState.RememberedSince.CODEC)
        .forEach(one -> next.remembered.put(one.chain(), one));
    readIntact(home, PermissionFolders.REQUESTS, Permission.CODEC)
        .limit(SignerMessage.MAX_AWAITING)
        .forEach(one -> next.requests.put(one.id(), one));
    readIntact(home, PermissionFolders.APPROVED, Approved.CODEC)
        .forEach(one -> next.approvals.put(one.permission().id(), one));
    readIntact(home, PermissionFolders.USED, Approved.CODEC)
        .map(Approved::asUsed)
        .filter(one -> one.isInForce(home.clock().instant()))
        .forEach(one -> next.approvals.put(one.permission().id(), one));
    var used = new HashedFiles<>(home, PermissionFolders.USED, Approved.CODEC);
    var signed = new HashedFiles<>(home, PermissionFolders.SIGNED, Permission.CODEC);
    Stream.concat(signed.ids().stream(), used.ids().stream())
        .map(
            id ->
                signed
                    .read(id)
                    .or(() -> used.read(id).map(Approved::permission))
                    .orElseGet(() -> damagedYes(id)))
        .filter(Permission::isAnyYes)
        .forEach(yes -> next.signed.put(yes.id(), yes));
  }

  private static Permission damagedYes(Hash id) {
    return new Permission(
        id,
        "A Yes whose file was damaged.",
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty());
  }

  /** Skips damaged files, for folders in which a missing file allows no signature. */
  private static <T extends Canonical> Stream<T> readIntact(
      SignerHome home, String folder, Codec<T> codec) {
    var files = new HashedFiles<>(home, folder, codec);
    return files.ids().stream().flatMap(id -> files.read(id).stream());
  }

  /** The origin goes first, so that the rest can never pass for a whole state. */
  static void delete(SignerHome home) {
    Path signing = home.layout().signing();
    List<Path> paths = new ArrayList<>(List.of(home.layout().signingOriginFile()));
    home.disk()
        .list(signing, name -> name.endsWith(".slot"))
        .forEach(name -> paths.add(signing.resolve(name)));
    paths.forEach(path -> new FileTree(home.disk(), path).delete());
  }
}
