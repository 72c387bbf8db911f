package org.alphadelta.node.api.events;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.AttestReadinessJson;
import org.alphadelta.node.api.json.ChainApi.CastVoteJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.ConfirmSyncJson;
import org.alphadelta.node.api.json.ChainApi.PayloadJson;
import org.alphadelta.node.api.json.ChainApi.ProposeChangeJson;
import org.alphadelta.node.api.json.ChainApi.SubmitProposalJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.node.api.json.ChainApi.VoteOnChangeJson;
import org.alphadelta.node.api.json.ChainApi.WithdrawProposalJson;
import org.alphadelta.node.api.json.EventApi.HeadEventJson;
import org.alphadelta.node.api.json.EventApi.TransactionEventJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodeFeed.Chain;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * The topics {@code head}, {@code transaction} and {@code after-split}, read from the stored
 * blocks. Each chain is a source of its own, such as {@code alpha-testnet-g0}. After an upgrade, a
 * client gets the rest of the old chain, and the new chain from its first block.
 */
final class BlockEvents implements EventSource {
  private static final Pattern SOURCE = Pattern.compile("(alpha|delta)-([a-z]+)-g([0-9]{1,9})");

  /** An old chain can still grow after its successor has started, so a client follows both. */
  private static final int MAX_FOLLOWED_CHAINS = 2;

  /** One batch reads no further block of a chain after this many bytes. */
  private static final int MAX_READ_BYTES = 256 * 1024;

  /** The bytes that are charged for each block in addition to its encoding. */
  private static final int EMPTY_BLOCK_BYTES = 4 * 1024;

  private static final String NOT_COUNTED = "after the split and does not count";

  private final NodeFeed feed;

  /** All clients want the same few blocks, and a large block takes many batches. */
  private final Cache<BlockKey, Read> recent =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(Block.MAX_BYTES + MAX_READ_BYTES)
          .weigher((BlockKey key, Read read) -> read.bytes())
          .build();

  private record BlockKey(String source, long height) {}

  private record Read(Block block, HeadEventJson head, int bytes) {}

  /** A chain, and the height up to which a client has it. */
  private record Followed(String source, LedgerView view, long seen) {}

  BlockEvents(NodeFeed feed) {
    this.feed = feed;
  }

  @Override
  public List<Topic> topics() {
    return List.of(Topic.HEAD, Topic.TRANSACTION, Topic.AFTER_SPLIT);
  }

  @Override
  public void skipToEnd(EventCursor cursor) {
    for (ChainKind kind : ChainKind.values()) {
      chainsToStream(kind, cursor)
          .forEach(chain -> cursor.moveTo(chain.source(), chain.view().height()));
    }
  }

  @Override
  public boolean hasNewEvents(EventCursor cursor) {
    return Stream.of(ChainKind.values())
        .flatMap(kind -> chainsToStream(kind, cursor).stream())
        .anyMatch(
            chain ->
                chain.view().height() > chain.seen() || !cursor.sources().contains(chain.source()));
  }

  @Override
  public void readInto(EventBatch batch) {
    for (ChainKind kind : ChainKind.values()) {
      batch.resetPerSourceSizeLimit();
      List<Followed> chains = chainsToStream(kind, batch.cursor());
      chains.stream()
          .filter(chain -> !batch.cursor().sources().contains(chain.source()))
          .forEach(chain -> batch.cursor().moveTo(chain.source(), chain.seen()));
      for (int i = 0; i < chains.size() && addUnsentBlocks(chains.get(i), batch); i++) {
        if (i < chains.size() - MAX_FOLLOWED_CHAINS) {
          batch.cursor().forget(chains.get(i).source());
        }
      }
    }
  }

  /**
   * Returns the oldest chain of this kind that the cursor names, and all its successors. A cursor
   * that names none dates from before the node had opened its chains, so it continues from there.
   */
  private List<Followed> chainsToStream(ChainKind kind, EventCursor cursor) {
    List<Chain> open = feed.chains().stream().filter(c -> c.view().chain().kind() == kind).toList();
    OptionalLong oldest =
        cursor.sources().stream().flatMapToLong(name -> upgradeOrder(kind, name)).min();
    if (oldest.isEmpty()) {
      List<Chain> run = open.stream().filter(Chain::wasCurrent).toList();
      return run.stream()
          .skip(Math.max(0, run.size() - MAX_FOLLOWED_CHAINS))
          .map(chain -> new Followed(sourceName(chain), chain.view(), chain.openedAt()))
          .toList();
    }
    return open.stream()
        .filter(c -> upgradeOrder(c.pair().network(), c.pair().generation()) >= oldest.getAsLong())
        .map(
            chain ->
                new Followed(
                    sourceName(chain), chain.view(), cursor.lastCompleteItem(sourceName(chain))))
        .toList();
  }

  private static String sourceName(Chain chain) {
    GenesisPairId pair = chain.pair();
    return chain.view().chain().kind().label() + "-" + pair.network() + "-g" + pair.generation();
  }

  /** Returns the rank of the chain that a source names, or nothing if it is no such chain. */
  private static LongStream upgradeOrder(ChainKind kind, String source) {
    Matcher name = SOURCE.matcher(source);
    return name.matches() && name.group(1).equals(kind.label())
        ? NetworkId.ofLabel(name.group(2)).stream()
            .mapToLong(network -> upgradeOrder(network, Digits.toLong(name.group(3))))
        : LongStream.empty();
  }

  /** Orders chains like {@link GenesisPairId#BY_SUCCESSION}. */
  private static long upgradeOrder(NetworkId network, long generation) {
    return generation - ((long) network.number() << Integer.SIZE);
  }

  /** Adds a chain's next blocks. Returns whether the client now has all of them. */
  private boolean addUnsentBlocks(Followed chain, EventBatch batch) {
    int bytes = 0;
    for (long height = chain.seen() + 1; height <= chain.view().height(); height++) {
      if (bytes >= MAX_READ_BYTES) {
        return false;
      }
      Optional<Read> read = readCachedBlock(chain, height);
      if (read.isEmpty()) {
        skipMissing(chain, height, batch);
        return false;
      }
      if (!addBlockEvents(chain.source(), read.get(), batch)) {
        return false;
      }
      bytes += read.get().bytes();
    }
    return true;
  }

  private Optional<Read> readCachedBlock(Followed chain, long height) {
    return Optional.ofNullable(
        recent
            .asMap()
            .computeIfAbsent(
                new BlockKey(chain.source(), height),
                key ->
                    chain
                        .view()
                        .block(height)
                        .map(block -> summarize(chain.view(), block))
                        .orElse(null)));
  }

  /** Skips to the oldest stored block, which a binary search finds. */
  private void skipMissing(Followed chain, long from, EventBatch batch) {
    long missing = from;
    long stored = chain.view().height() + 1;
    while (stored - missing > 1) {
      long middle = missing + (stored - missing) / 2;
      if (chain.view().encodedBlock(middle).isPresent()) {
        stored = middle;
      } else {
        missing = middle;
      }
    }
    String sentence =
        lenientFormat(
            "This node does not store the blocks %s to %s of %s.",
            from, missing, formatChain(chain.view().chain()));
    batch.skipWithGapEvent(chain.source(), missing, topics(), sentence);
  }

  private static boolean addBlockEvents(String source, Read read, EventBatch batch) {
    // A topic of its own protects clients that credit every transaction event.
    boolean afterSplit = read.head().afterSplit().isPresent();
    Topic topic = afterSplit ? Topic.AFTER_SPLIT : Topic.TRANSACTION;
    int transactions = batch.wants(topic) ? read.head().transactions() : 0;
    return batch.add(
        source,
        read.head().height(),
        transactions + (batch.wants(Topic.HEAD) ? 1 : 0),
        index ->
            index < transactions
                ? new EventBatch.Event(topic, transactionEvent(read.block(), index, afterSplit))
                : new EventBatch.Event(Topic.HEAD, read.head()));
  }

  private static Read summarize(LedgerView view, CommittedBlock committed) {
    Block block = committed.block();
    Header header = block.header();
    int count = block.transactions().size();
    boolean afterSplit = view.isAfterSplit(block.height());
    HeadEventJson head =
        new HeadEventJson(
            ChainIdJson.of(header.chain()),
            block.height(),
            block.hash(),
            new Address(header.chain().network(), header.proposer()),
            committed.certificate().map(CommitCertificate::round),
            count,
            Json.trueOrAbsent(afterSplit),
            header.timeMillis(),
            lenientFormat(
                "Block %s of %s is %s: %s, with %s %s.",
                block.height(),
                formatChain(header.chain()),
                afterSplit ? NOT_COUNTED : "final",
                block.hash().brief(),
                count,
                count == 1 ? "transaction" : "transactions"));
    return new Read(block, head, EMPTY_BLOCK_BYTES + block.canonical().length());
  }

  private static TransactionEventJson transactionEvent(Block block, int index, boolean afterSplit) {
    TransactionJson json = TransactionJson.of(block.transactions().get(index));
    return new TransactionEventJson(
        json.id(),
        json.chain(),
        block.height(),
        index,
        json.sender(),
        json.sequence(),
        json.payload(),
        Json.trueOrAbsent(afterSplit),
        block.header().timeMillis(),
        lenientFormat(
            "%s %s in block %s of %s (transaction %s).%s",
            json.sender(),
            describeAction(json.payload()),
            block.height(),
            formatChain(block.header().chain()),
            json.id().brief(),
            afterSplit ? " It is " + NOT_COUNTED + "." : ""));
  }

  private static String describeAction(PayloadJson payload) {
    return switch (payload) {
      case TransferJson p -> "sent " + p.amount() + " to " + p.recipient();
      case SubmitProposalJson p ->
          "proposed an upgrade to "
              + p.terms().targetNetwork()
              + " g"
              + p.terms().targetGeneration();
      case WithdrawProposalJson p -> "withdrew proposal " + p.proposal().brief();
      case CastVoteJson p -> "voted " + p.ballot() + " on proposal " + p.proposal().brief();
      case AttestReadinessJson p -> "reported readiness for proposal " + p.proposal().brief();
      case ProposeChangeJson p -> "asked to " + p.summary();
      case VoteOnChangeJson p ->
          "voted " + p.ballot() + " on validator change " + p.change().brief();
      case ConfirmSyncJson p ->
          "confirmed block " + p.height() + " for validator change " + p.change().brief();
    };
  }

  private static String formatChain(ChainId chain) {
    return chain.network() + " g" + chain.generation() + " " + chain.kind();
  }
}
