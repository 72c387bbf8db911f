package org.alphadelta.operator.relaunch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.StopReport.ChainEnd;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileConsensusLog;

/**
 * Collects the votes at the end of one chain: the certificate of the last final block, and what the
 * consensus log and the signing state have above it. Nothing is verified.
 */
final class LastVotes {
  private final long finalHeight;
  private final List<PublicKey> own;
  private final Set<SignedVote> votes = new LinkedHashSet<>();
  private final Map<Hash, Bytes> bodies = new LinkedHashMap<>();
  private Optional<Block> head = Optional.empty();
  private Optional<BlockId> split = Optional.empty();

  /** The newest block, and that of the split. */
  private final List<Block> certified = new ArrayList<>();

  /** The height of which all own messages were added, or 0. */
  private long rememberedHeight;

  /** Begins without votes. {@code own} are all keys that the validator has had. */
  LastVotes(long finalHeight, List<PublicKey> own) {
    this.finalHeight = finalHeight;
    this.own = own;
  }

  /** Reads the newest block and the consensus log of a stopped node. */
  static LastVotes read(HomeLayout home, GenesisPairId pair, ChainKind kind, List<PublicKey> own)
      throws IOException {
    Path store = home.blocks(pair, kind);
    LastVotes last = new LastVotes(StoredBlocks.readHeight(store), own);
    // Without the split, nobody could tell the remaining validators' blocks from a forgery.
    Optional<SplitProof> split = StoredBlocks.readSplit(store);
    split.map(SplitProof::certificate).ifPresent(last::add);
    last.split = split.map(proof -> BlockId.of(proof.header()));
    Set<Long> heights =
        new TreeSet<>(
            List.of(last.split.map(BlockId::height).orElse(last.finalHeight), last.finalHeight));
    for (CommittedBlock block :
        new TreeMap<>(StoredBlocks.read(store, heights).blocks()).values()) {
      last.head = Optional.of(block.block());
      last.certified.add(block.block());
      block.certificate().ifPresent(last::add);
    }
    if (FileStatus.exists(home.consensusLog(pair, kind))) {
      FileConsensusLog log = FileConsensusLog.open(new FileDisk(), home.consensusLog(pair, kind));
      try {
        last.rememberedHeight = log.height();
        ConsensusLog.Entries entries = log.entries();
        for (Optional<LogEntry> next = entries.next(); next.isPresent(); next = entries.next()) {
          last.add(next.get());
        }
      } finally {
        log.close();
      }
    }
    return last;
  }

  private void add(LogEntry entry) {
    switch (entry) {
      case LogEntry.VoteReceived e -> add(e.vote());
      case LogEntry.Own e -> add(e.message());
      case LogEntry.PolkaReceived e -> add(e.certificate());
      case LogEntry.ProposalReceived e -> e.proposal().polka().ifPresent(this::add);
      case LogEntry.BodyReceived e -> bodies.put(e.value(), e.body());
      case LogEntry.Built e -> bodies.put(e.value(), e.body());
      case LogEntry.RoundCheckpoint e -> {
        e.own().forEach(this::add);
        e.rounds().votes().forEach(this::add);
        e.rounds().polkas().forEach(this::add);
      }
      case LogEntry.Acting e -> {}
      case LogEntry.Judged e -> {}
      case LogEntry.Elapsed e -> {}
      case LogEntry.BodyDropped e -> {}
    }
  }

  /** Adds the last message, which a crash may have kept out of the log, and a signer's memory. */
  void add(SignRecord state) {
    state.last().ifPresent(this::add);
    state.memory().commit().ifPresent(this::add);
    state.memory().messages().forEach(this::add);
    state.memory().roundVotes().forEach(this::add);
    state.memory().lock().ifPresent(this::add);
    state.memory().messages().forEach(message -> rememberedHeight = message.position().height());
  }

  private void add(OwnMessage message) {
    if (message instanceof OwnMessage.OfVote(SignedVote vote)) {
      add(vote);
    }
  }

  private void add(CommitCertificate commit) {
    commit.votes().forEach(votes::add);
  }

  private void add(PolkaCertificate polka) {
    polka.votes().forEach(this::add);
  }

  private void add(SignedVote signed) {
    if (signed.vote().height() > finalHeight && signed.vote().value().isPresent()) {
      votes.add(signed);
    }
  }

  long finalHeight() {
    return finalHeight;
  }

  Optional<BlockId> head() {
    return head.map(block -> BlockId.of(block.header()));
  }

  /** Returns the block of the split, after which no block counts. */
  Optional<BlockId> split() {
    return split;
  }

  /** Returns whether nothing that the validator signed at its watermark's height is forgotten. */
  boolean hasAllOwnVotes(SignRecord state) {
    return !state.isWatermarkRaisedByOperator()
        && (state.ordinal() <= 1 || rememberedHeight == state.watermark().height());
  }

  /**
   * Returns the precommits and the polka of each own one, with their blocks, signed by these keys.
   */
  ChainEnd buildSignedStopReportEntry(ChainId chain, List<Signer> keys) {
    List<Vote> locks =
        votes.stream()
            .map(SignedVote::vote)
            .filter(vote -> vote.type() == VoteType.PRECOMMIT && own.contains(vote.validator()))
            .toList();
    // If a limit cuts the lists, the validator's own votes and their blocks stay.
    List<SignedVote> listed =
        votes.stream()
            .filter(
                signed ->
                    signed.vote().type() == VoteType.PRECOMMIT
                        || locks.stream()
                            .anyMatch(
                                lock ->
                                    lock.round() == signed.vote().round()
                                        && lock.value().equals(signed.vote().value())))
            .sorted(Comparator.comparing(signed -> !own.contains(signed.vote().validator())))
            .limit(ChainEnd.MAX_VOTES)
            .toList();
    Stream<Block> later =
        listed.stream()
            .flatMap(signed -> signed.vote().value().stream())
            .distinct()
            .flatMap(value -> Stream.ofNullable(bodies.get(value)))
            .flatMap(body -> Block.CODEC.decode(body).toOptional().stream());
    return ChainEnd.of(
        chain,
        Stream.concat(certified.stream(), later).limit(ChainEnd.MAX_BLOCKS).toList(),
        listed,
        keys);
  }
}
