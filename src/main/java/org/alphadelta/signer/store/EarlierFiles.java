package org.alphadelta.signer.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Approved;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.conversion.PermissionFolders;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * The files from which a directory gets its first {@link ValidatorState}: the origin, the states
 * and the attestations in {@code signing/}, and the {@link PermissionFolders} or the journal.
 * Without those files, the state knows nothing and needs a recovery.
 */
final class EarlierFiles {
  private EarlierFiles() {}

  /** Writes nothing. Throws {@code StoreDamage} if a file in {@code signing/} is damaged. */
  static ValidatorState readSigner(SignerHome home) {
    return read(
        home.layout(), home.readSettings().publicKeys(), next -> readPermissions(home, next));
  }

  /** Like {@link #readSigner}, for a node's home, whose journal has decided the votes. */
  static ValidatorState readNodeHome(HomeLayout home, List<PublicKey> keys) {
    return read(home, keys, next -> JournaledVotes.addTo(next, home));
  }

  private static ValidatorState read(
      HomeLayout home, List<PublicKey> keys, Consumer<ValidatorState.Draft> addDecisions) {
    ValidatorId validator = new ValidatorId(keys.getFirst());
    List<SignRecord> records = new ArrayList<>();
    List<SignedAttestation> attestations = new ArrayList<>();
    for (SigningFolder.Entry entry : new SigningFolder(home).readEntries()) {
      switch (entry) {
        case SigningFolder.State state -> records.add(state.record());
        case SigningFolder.Attested attested -> attestations.add(attested.attestation());
        case SigningFolder.Damaged damaged -> throw damaged.damage();
      }
    }
    records.removeIf(record -> !record.validator().equals(validator));
    attestations.removeIf(one -> !keys.contains(one.attestation().governor()));
    ValidatorState state =
        ValidatorState.unknown(validator)
            .edit(
                next -> {
                  next.keys.addAll(keys);
                  next.history =
                      new SigningOrigin(new ReadOnlyDisk(), home, validator).readHistory();
                  next.stopped =
                      SigningHold.of(home).stoppedMarker().isSet()
                          || records.stream()
                              .anyMatch(record -> record.lastHeight().equals(Optional.of(0L)));
                  records.forEach(record -> next.chains.add(record.chain()));
                  next.attestations.addAll(attestations);
                  addDecisions.accept(next);
                });
    for (SignRecord record : records) {
      state = state.withServedIfKnown(record);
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
                    .orElseGet(() -> Permission.forSignedYes(id, "A Yes whose file was damaged.")))
        .filter(Permission::isAnyYes)
        .forEach(yes -> next.signed.put(yes.id(), yes));
  }

  /** Skips damaged files, for folders in which a missing file allows no signature. */
  private static <T extends Canonical> Stream<T> readIntact(
      SignerHome home, String folder, Codec<T> codec) {
    var files = new HashedFiles<>(home, folder, codec);
    return files.ids().stream().flatMap(id -> files.read(id).stream());
  }

  /**
   * The origin goes first, so that the rest can never pass for a whole state. A node serves the
   * attestations in its home, so those stay.
   */
  static void delete(SignerHome home) {
    Path signing = home.layout().signing();
    List<Path> paths = new ArrayList<>(List.of(home.layout().signingOriginFile()));
    home.disk()
        .list(signing, name -> name.endsWith(".slot") && home.exists())
        .forEach(name -> paths.add(signing.resolve(name)));
    paths.forEach(path -> new FileTree(home.disk(), path).delete());
  }
}
