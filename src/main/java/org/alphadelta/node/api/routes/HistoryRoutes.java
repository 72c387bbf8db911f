package org.alphadelta.node.api.routes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.HistoryApi.BlockSummaryJson;
import org.alphadelta.node.api.json.HistoryApi.BlocksJson;
import org.alphadelta.node.api.json.HistoryApi.IncludedJson;
import org.alphadelta.node.api.json.HistoryApi.SignaturesJson;
import org.alphadelta.node.api.json.HistoryApi.SignerJson;
import org.alphadelta.node.api.json.HistoryApi.TransactionsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.routes.BlockSummaries.Reader;
import org.alphadelta.node.api.routes.BlockSummaries.Summary;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.metrics.RecentVotes;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/**
 * Routes that list a chain's blocks, their signers and their transactions, the newest first. A page
 * ends early when the request has done {@link BlockSummaries#WORK_PER_REQUEST}.
 */
public record HistoryRoutes(NodeClient client) {
  private static final int DEFAULT_BLOCKS = 20;
  private static final int MAX_BLOCKS = 100;

  /** The most blocks, empty ones included, that one page of transactions covers. */
  private static final int MAX_COVERED = 400;

  private static final String BEFORE = "Only blocks below this height. Default: all.";

  /** Where a walk towards block 1 has ended. Both fields are explained at {@link BlocksJson}. */
  private record End(Optional<Long> next, boolean pruned) {}

  public List<HttpOperation> endpoints() {
    return List.of(
        chainRoute("blocks", "List blocks, the newest first", this::listBlocks)
            .withOperationId("listBlocks", BlocksJson.class)
            .withQuery("before", BEFORE)
            .withQuery("limit", "The most blocks, from 1 to 100. Default: 20."),
        chainRoute("signatures", "Show who has signed each recent block", this::listSignatures)
            .withOperationId("listSignatures", SignaturesJson.class)
            .withQuery("limit", "The most blocks, from 1 to 100. Default: 20."),
        chainRoute(
                "transactions",
                "List the transactions in blocks, the newest first",
                this::listTransactions)
            .withOperationId("listTransactions", TransactionsJson.class)
            .withQuery(
                "before", "A height, or the value of 'next' in the previous page. Default: all."));
  }

  private HttpOperation chainRoute(
      String name, String summary, BiFunction<Call, LedgerView, Record> page) {
    return HttpOperation.get(
            "/{network}/{chain}/" + name,
            summary,
            call -> Answer.ok(page.apply(call, client.requireChain(call))))
        .withGenerationQuery();
  }

  private BlocksJson listBlocks(Call call, LedgerView view) {
    List<Summary> found = new ArrayList<>();
    End end =
        visitBlocksDescending(
            client.summaries().reader(view),
            parseStartHeight(call, view),
            parseLimit(call),
            found::add);
    return new BlocksJson(
        ChainIdJson.of(view.chain()),
        view.height(),
        Json.mapList(found, one -> toSummaryJson(view, one)),
        end.next(),
        end.pruned());
  }

  private static BlockSummaryJson toSummaryJson(LedgerView view, Summary summary) {
    Header header = summary.header();
    return new BlockSummaryJson(
        header.height(),
        summary.hash(),
        header.timeMillis(),
        new Address(header.chain().network(), header.proposer()),
        summary.round(),
        summary.round().map(any -> summary.signers().size()),
        summary.transactions(),
        header.upgrade(),
        Json.trueOrAbsent(view.isAfterSplit(header.height())));
  }

  private SignaturesJson listSignatures(Call call, LedgerView view) {
    List<Summary> found = new ArrayList<>();
    visitBlocksDescending(
        client.summaries().reader(view), view.height(), parseLimit(call), found::add);
    Map<Hash, Committee> committees = new LinkedHashMap<>();
    Map<ValidatorId, Member> newest = new LinkedHashMap<>();
    view.nextCommittee().members().forEach(member -> newest.put(member.id(), member));
    for (Hash hash : found.stream().map(one -> one.header().committee()).distinct().toList()) {
      Committee committee = view.committee(hash).orElse(Committee.EMPTY);
      committees.put(hash, committee);
      committee.members().forEach(member -> newest.putIfAbsent(member.id(), member));
    }
    List<Column> columns = Json.mapList(found, summary -> votesOfBlock(summary, committees));
    Set<PublicKey> current = Set.copyOf(view.nextCommittee().keys());
    List<SignerJson> rows = new ArrayList<>();
    newest.forEach(
        (id, member) -> {
          String marks = String.join("", Json.mapList(columns, column -> column.voteSymbol(id)));
          Address address = new Address(view.chain().network(), member.key());
          rows.add(
              new SignerJson(
                  address,
                  member.id().firstKey(),
                  member.role(),
                  current.contains(member.key()),
                  marks));
        });
    return new SignaturesJson(
        ChainIdJson.of(view.chain()), Json.mapList(found, one -> toSummaryJson(view, one)), rows);
  }

  private Column votesOfBlock(Summary summary, Map<Hash, Committee> committees) {
    Header header = summary.header();
    RecentVotes votes = client.node().metrics().chains().recentVotes();
    return new Column(
        committees.getOrDefault(header.committee(), Committee.EMPTY),
        new HashSet<>(summary.signers()),
        votes.votesAt(header.chain(), header.height()));
  }

  /** What this node knows about the votes for one block. See {@link SignerJson} for the marks. */
  private record Column(Committee members, Set<PublicKey> signers, Map<PublicKey, Boolean> voted) {
    String voteSymbol(ValidatorId validator) {
      return members.key(validator).map(this::voteSymbolOfKey).orElse("-");
    }

    private String voteSymbolOfKey(PublicKey validator) {
      if (signers.contains(validator)) {
        return "s";
      }
      return Optional.ofNullable(voted.get(validator)).map(yes -> yes ? "v" : "m").orElse("?");
    }
  }

  private TransactionsJson listTransactions(Call call, LedgerView view) {
    TransactionLocation before = parseBefore(call);
    Reader reader = client.summaries().reader(view);
    List<IncludedJson> found = new ArrayList<>();
    long top = Math.min(view.height(), before.height() - (before.index() == 0 ? 1 : 0));
    ChainIdJson chain = ChainIdJson.of(view.chain());
    for (long height = top; height > 0; height--) {
      Optional<Summary> summary = reader.readSummary(height);
      int size = summary.map(Summary::transactions).orElse(0);
      int end = height == before.height() ? Math.min(size, before.index()) : size;
      int start = Math.max(0, end - (BlockSummaries.KEPT_TRANSACTIONS - found.size()));
      Optional<List<SignedTransaction>> part =
          summary.flatMap(one -> reader.readTransactions(one, start, end));
      if (part.isEmpty()) {
        return new TransactionsJson(chain, view.height(), found, Optional.empty(), true);
      }
      part.get()
          .reversed()
          .forEach(one -> found.add(toIncludedJson(view, summary.orElseThrow().header(), one)));
      boolean isFull =
          found.size() == BlockSummaries.KEPT_TRANSACTIONS
              || top - height + 1 == MAX_COVERED
              || reader.isBudgetExhausted();
      if (isFull && (start > 0 || height > 1)) {
        return new TransactionsJson(
            chain,
            view.height(),
            found,
            Optional.of(height + (start > 0 ? "-" + start : "")),
            false);
      }
    }
    return new TransactionsJson(chain, view.height(), found, Optional.empty(), false);
  }

  /** Parses {@code HEIGHT} or {@code HEIGHT-INDEX}. */
  private static TransactionLocation parseBefore(Call call) {
    String[] parts = call.queryParam("before").orElse(Long.toString(Long.MAX_VALUE)).split("-", 2);
    long index = parts.length == 1 ? 0 : Call.parseNumber("before", parts[1], 0, Integer.MAX_VALUE);
    return new TransactionLocation(
        Call.parseNumber("before", parts[0], 1, Long.MAX_VALUE), (int) index);
  }

  private static IncludedJson toIncludedJson(
      LedgerView view, Header header, SignedTransaction transaction) {
    return new IncludedJson(
        header.height(),
        header.timeMillis(),
        TransactionJson.of(transaction, view.isAfterSplit(header.height())));
  }

  /** Visits at most {@code limit} blocks from {@code top} down. */
  private static End visitBlocksDescending(
      Reader reader, long top, long limit, Consumer<Summary> visitor) {
    long height = top;
    for (boolean more = true; more && height > 0; height--) {
      Optional<Summary> summary = reader.readSummary(height);
      if (summary.isEmpty()) {
        return new End(Optional.empty(), true);
      }
      visitor.accept(summary.get());
      more = top - height + 1 < limit && !reader.isBudgetExhausted();
    }
    return new End(height > 0 ? Optional.of(height + 1) : Optional.empty(), false);
  }

  private static long parseStartHeight(Call call, LedgerView view) {
    return Math.min(
        view.height(), call.queryNumber("before", Long.MAX_VALUE, 1, Long.MAX_VALUE) - 1);
  }

  private static long parseLimit(Call call) {
    return call.queryNumber("limit", DEFAULT_BLOCKS, 1, MAX_BLOCKS);
  }
}
