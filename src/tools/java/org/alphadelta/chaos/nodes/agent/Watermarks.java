package org.alphadelta.chaos.nodes.agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.OwnSignatures;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Makes the signing states of a node cover the signatures that its behaviours or its twin have
 * made. Only the holder of the home's lock may change anything.
 */
public record Watermarks(HomeLayout home) {
  private static final String FORGED = "adn chaos join has signed up to ";

  /** Covers the key's vote in the newest block of each chain, which a start checks. */
  void raiseToCoverStoredVotes() {
    for (GenesisPair pair : ChainDirectory.readAllPairs(new FileDisk(), home)) {
      for (SignRecord record : readSigningStates()) {
        if (record.chain().equals(pair.id().chain(record.chain().kind()))) {
          raiseIfNewestBlockContradicts(record, home.blocks(pair.id(), record.chain().kind()));
        }
      }
    }
  }

  private void raiseIfNewestBlockContradicts(SignRecord record, Path blocks) {
    long newest = StoredBlocks.readHeight(blocks);
    List<PublicKey> keys = new ValidatorKeyFiles(home.validatorKey()).readPublicKeys();
    for (CommittedBlock block : StoredBlocks.read(blocks, Set.of(newest)).blocks().values()) {
      if (new OwnSignatures(keys::contains)
          .findIn(block.certificate().orElseThrow()).stream()
              .anyMatch(vote -> record.contradicts(new OwnMessage.OfVote(vote)))) {
        FileSignState.overwrite(new FileDisk(), home, record.covering(newest));
      }
    }
  }

  /**
   * Notes durably how far behaviours have signed. Until {@link #raiseAndUnblockStart}, {@code adn
   * start} refuses the home.
   */
  void saveForgedPositionsAndBlockStart(PublicKey key, Map<ChainId, Position> newest) {
    List<String> lines = new ArrayList<>();
    newest.forEach(
        (chain, position) ->
            lines.add(
                FORGED
                    + SignRecord.initial(chain, new ValidatorId(key))
                        .withRaisedWatermark(position)
                        .canonical()
                        .hex()));
    marker().set(lines);
    SigningHold.of(home).bypassedMarker().set(List.of(SigningOrigin.recoveryAdvice(home)));
  }

  /**
   * Returns the signing states that the home would need in order to cover what behaviours have
   * signed. It is empty once the node itself has signed later messages. The node may be running.
   */
  public List<SignRecord> computeRaisedSigningStates() {
    List<SignRecord> missing = new ArrayList<>();
    for (SignRecord forged : readForgedPositions()) {
      readSigningStates().stream()
          .filter(
              own ->
                  own.chain().equals(forged.chain()) && own.validator().equals(forged.validator()))
          .filter(own -> own.watermark().compareTo(forged.watermark()) <= 0)
          .forEach(own -> missing.add(withWatermarkAt(own, forged.watermark())));
    }
    return missing;
  }

  /** Forgets the node's own message at an equal position, which a forged one would contradict. */
  private static SignRecord withWatermarkAt(SignRecord own, Position forged) {
    return own.watermark().equals(forged)
        ? new SignRecord(
            own.chain(), own.validator(), forged, Optional.empty(), own.ordinal(), own.lastHeight())
        : own.withRaisedWatermark(forged);
  }

  /**
   * Stores the {@link #computeRaisedSigningStates} signing states, returns them, and lets the home
   * start again.
   */
  public List<SignRecord> raiseAndUnblockStart() {
    List<SignRecord> raised = computeRaisedSigningStates();
    raised.forEach(record -> FileSignState.overwrite(new FileDisk(), home, record));
    if (hasForgedPositions()) {
      SigningHold.of(home).bypassedMarker().clear();
      marker().clear();
    }
    return raised;
  }

  /**
   * Returns whether behaviours have signed something since the last {@link #raiseAndUnblockStart}.
   */
  public boolean hasForgedPositions() {
    return !readForgedPositions().isEmpty();
  }

  private List<SignRecord> readForgedPositions() {
    return marker().readLines().stream()
        .filter(line -> line.startsWith(FORGED))
        .map(
            line -> SignRecord.CODEC.decode(Bytes.ofHex(line.substring(FORGED.length()))).orThrow())
        .toList();
  }

  private SigningHold.Marker marker() {
    return new SigningHold.Marker(new FileDisk(), home.root().resolve("forged"));
  }

  private List<SignRecord> readSigningStates() {
    return new SigningFolder(home)
        .readEntries().stream()
            .filter(SigningFolder.State.class::isInstance)
            .map(entry -> ((SigningFolder.State) entry).record())
            .toList();
  }
}
