package org.alphadelta.operator.forensics;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.operator.access.CommandContext;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.ForkProof;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * Collects a {@link ForkProof} from two sources. It verifies next to nothing: a source that lies
 * can only withhold proof.
 */
public final class ForkSearch {

  /**
   * The heights that are compared after the first difference, and again below the lower head. Keys
   * that changed the round at the first difference may have signed twice at any later height.
   */
  private static final int COMPARED_HEIGHTS = 2 * BlockBatch.MAX_BLOCKS;

  /**
   * What a node, a home or a file has of one chain.
   *
   * @param known the changes and the split, or the content of a file
   * @param height the newest block that {@code blocks} has; 0 for a file, or without this chain
   */
  private record Source(
      ForkProof known, long height, LongFunction<Optional<CommittedBlock>> blocks) {
    static Source of(ForkProof known) {
      return new Source(known, 0, height -> Optional.empty());
    }

    Optional<CommittedBlock> block(long at) {
      return at < 1 || at > height ? Optional.empty() : blocks.apply(at);
    }
  }

  private static final ForkProof NOTHING = ForkProof.of(List.of(), Optional.empty());

  private final ChainId chain;
  private final Source one;
  private final Source other;

  /** The collected data, and whether two nodes or homes have shown the same chains. */
  public record Result(ForkProof proof, boolean agree) {}

  private ForkSearch(ChainId chain, Source one, Source other) {
    this.chain = chain;
    this.one = one;
    this.other = other;
  }

  /** Searches both chains at one or two locations. Each is a node's URL, a home, or a file. */
  public static Result compareSources(
      GenesisPair pair, List<String> locations, CommandContext context) throws IOException {
    ForkProof proof = NOTHING;
    Map<String, Source> files = new HashMap<>();
    for (String location : locations) {
      if (isUrl(location) || FileStatus.isDirectory(Path.of(location))) {
        proof = proof.merge(readJournalEvidence(location, context));
      } else {
        files.put(location, Source.of(ofFile(Path.of(location))));
      }
    }
    boolean agree = true;
    for (ChainKind kind : ChainKind.values()) {
      ChainId chain = pair.id().chain(kind);
      List<Source> sources = new ArrayList<>();
      for (String location : locations) {
        sources.add(
            Optional.ofNullable(files.get(location))
                .orElseGet(
                    () ->
                        isUrl(location)
                            ? ofNode(URI.create(location), pair, chain)
                            : ofHome(Path.of(location), pair, kind)));
      }
      sources.add(Source.of(NOTHING));
      ForkSearch search = new ForkSearch(chain, sources.get(0), sources.get(1));
      proof = proof.merge(search.collectProof());
      agree &= search.hasSameBlockAt(search.lowerHeadHeight()).orElse(false);
    }
    return new Result(proof, agree);
  }

  private static boolean isUrl(String location) {
    return location.matches("https?://.*");
  }

  /** The blocks are worth comparing even if a journal is lost or is not served. */
  private static ForkProof readJournalEvidence(String location, CommandContext context)
      throws IOException {
    try {
      return new ForkProof(
          List.of(), List.of(), List.of(), RecordedEvidence.readFrom(location, context));
    } catch (OperatorError unreadable) {
      context
          .shell()
          .printNote(
              "note: the journal of " + location + " cannot be read, so its evidence is left out.");
      return NOTHING;
    }
  }

  private static Source ofHome(Path directory, GenesisPair pair, ChainKind kind) {
    HomeLayout home = HomeFiles.requireHome(directory);
    return Stream.of(home, home.archive())
        .map(layout -> layout.blocks(pair.id(), kind))
        .filter(FileStatus::isDirectory)
        .map(
            store ->
                new Source(
                    ForkProof.of(
                        StoredBlocks.readChanges(store),
                        StoredBlocks.readSplit(store).map(SplitProof::asChange)),
                    StoredBlocks.readHeight(store),
                    at ->
                        Optional.ofNullable(StoredBlocks.read(store, Set.of(at)).blocks().get(at))))
        .findFirst()
        .orElse(Source.of(NOTHING));
  }

  private static Source ofNode(URI url, GenesisPair pair, ChainId chain) {
    NodeHttpClient node = NodeHttpClient.at(url);
    ChainReader reader = new ChainReader(node, chain);
    long height =
        node.getIfFound(reader.path("/" + chain.kind() + "/height/latest"), HeadJson.class)
            .filter(head -> head.chain().equals(ChainIdJson.of(chain)))
            .map(HeadJson::height)
            .orElse(0L);
    if (height == 0) {
      return Source.of(NOTHING);
    }
    List<CommitteeChange> changes = new ArrayList<>();
    ChainTrust followed = new ChainTrust(chain, pair.committee(), Ed25519.verifier());
    List<CommitteeChange> page;
    do {
      String path =
          reader.path("/" + chain.kind() + "/committee-changes") + "&from=" + changes.size();
      page = ProvenEntry.decodeCommitteeChanges(node.get(path), node);
      followed =
          ProvenEntry.verifyCommitteeChanges(
              followed, page, node); // Junk must not fill the memory.
      changes.addAll(page);
    } while (!page.isEmpty() && changes.size() < History.MAX_CHANGES);
    // Any entry of the state comes with the split.
    Optional<SplitProof> split =
        node.getIfFound(
                reader.path(reader.accountKey(pair.committee().keys().getFirst())) + "&proof=true")
            .flatMap(entry -> ProvenEntry.decodeClaimedSplit(entry, node));
    return new Source(
        ForkProof.of(changes, split.map(SplitProof::asChange)), height, reader::findBlock);
  }

  /** Reads a saved fork, an upgrade certificate, a stop report or a node's responses. */
  private static ForkProof ofFile(Path file) throws IOException {
    Bytes content = InputFile.readBytes(file, ForkProof.MAX_BYTES);
    Optional<ForkProof> binary =
        UpgradeCertificate.CODEC
            .decode(CertificateStore.extractCertificateBytes(content).orElse(content))
            .toOptional()
            .map(UpgradeCertificate::signedHistory)
            .or(() -> StopReport.CODEC.decode(content).toOptional().map(ForkSearch::ofReport))
            .or(() -> ForkProof.CODEC.decode(content).toOptional());
    ForkProof history =
        binary.orElseGet(() -> SavedResponses.of(file, content).toUnverifiedForkProof());
    if (history.equals(NOTHING)) {
      throw OperatorError.no(
          file
              + " has no blocks, changes or votes to compare. See --help for the kinds of source.");
    }
    return history;
  }

  /** Each group of precommits becomes a certificate, although most are no quorum. */
  private static ForkProof ofReport(StopReport report) {
    List<CommitCertificate> certificates =
        StopReport.groupPrecommits(report.chains().stream().flatMap(end -> end.votes().stream()))
            .toList();
    List<Header> headers =
        report.chains().stream().flatMap(end -> end.blocks().stream()).map(Block::header).toList();
    return new ForkProof(List.of(), headers, certificates, List.of());
  }

  private long lowerHeadHeight() {
    return Math.min(one.height(), other.height());
  }

  /** Returns whether both have the same block at a height, or empty if either lacks it. */
  private Optional<Boolean> hasSameBlockAt(long height) {
    return one.block(height)
        .flatMap(
            own ->
                other.block(height).map(rival -> rival.block().hash().equals(own.block().hash())));
  }

  /** Returns the changes of both sources, and their blocks around the heights where they differ. */
  private ForkProof collectProof() {
    long top = lowerHeadHeight();
    SortedSet<Long> heights = new TreeSet<>(List.of(top, top + 1, one.height(), other.height()));
    if (differsAt(top)) {
      long same = 0;
      for (long step = Long.highestOneBit(top); step > 0; step /= 2) {
        same += step < top - same && !differsAt(same + step) ? step : 0;
      }
      for (int i = 0; i <= COMPARED_HEIGHTS; i++) {
        heights.addAll(List.of(same + i, top - i));
      }
    }
    // A file has only single blocks. The other source may have their rivals and their parents.
    Sets.symmetricDifference(
            Set.copyOf(one.known().headersOf(chain)), Set.copyOf(other.known().headersOf(chain)))
        .stream()
        .map(Header::height)
        .sorted()
        .limit(COMPARED_HEIGHTS)
        .forEach(height -> heights.addAll(List.of(height - 1, height)));
    return readBlocksAsProof(one, heights).merge(readBlocksAsProof(other, heights));
  }

  private boolean differsAt(long height) {
    return hasSameBlockAt(height).equals(Optional.of(false));
  }

  /**
   * A block without a certificate is final only with the rest of its batch, so that is read too.
   */
  private static ForkProof readBlocksAsProof(Source source, SortedSet<Long> heights) {
    List<Header> headers = new ArrayList<>();
    List<CommitCertificate> certificates = new ArrayList<>();
    long next = 0;
    for (long height : heights) {
      boolean goesOn = height >= next;
      for (int i = 0; goesOn && i < BlockBatch.MAX_BLOCKS; i++) {
        Optional<CommittedBlock> block = source.block(height + i);
        block.ifPresent(found -> headers.add(found.block().header()));
        block.flatMap(CommittedBlock::certificate).ifPresent(certificates::add);
        goesOn = block.filter(found -> found.certificate().isEmpty()).isPresent();
        next = height + i + 1;
      }
    }
    return source.known().merge(new ForkProof(List.of(), headers, certificates, List.of()));
  }
}
