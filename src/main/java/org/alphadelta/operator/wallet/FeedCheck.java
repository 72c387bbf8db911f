package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.node.api.feed.FeedCursor;
import org.alphadelta.node.api.feed.FeedCursor.Position;
import org.alphadelta.node.api.feed.FeedCursor.Scope;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.node.api.json.FeedApi.FeedJson;
import org.alphadelta.node.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.node.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.wallet.CountedCursor.Totals;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.state.StateProof;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a feed from an untrusted node once: up to the node's newest proven blocks, or through the
 * next upgrade. It rebuilds each entry and each cursor from proven data.
 *
 * <p>The entries must lead to the proven account. Its sequence number shows a missing withdrawal,
 * and its balance then shows a missing deposit. Methods fail with exit code 3 for a false feed, and
 * with 4 if the node lacks a proof.
 */
public final class FeedCheck {
  /** Bounds the pages that bring nothing up to the proven blocks. */
  private static final int MAX_IDLE_PAGES = 100;

  private final ProvenChains chains;
  private final Scope scope;

  private final Map<ChainId, ProvenChain> proven = new HashMap<>();
  private final Set<String> doubts = new TreeSet<>();
  private final ProvenTransfers transfers = new ProvenTransfers();
  private final FeeCheck fees = new FeeCheck(transfers);

  private CountedCursor reader;

  public FeedCheck(ProvenChains chains, Scope scope) {
    this.chains = chains;
    this.scope = scope;

    this.reader =
        CountedCursor.of(
            FeedCursor.of(
                chains.runningChain(ChainKind.ALPHA),
                scope.newestFirst() ? Position.END : Position.balance(0)));
  }

  /** Returns the cursor after all that was read. */
  public String cursor() {
    return reader.format(scope);
  }

  /** Returns a sentence for each way in which the reconciliation rests on the node's word. */
  public Set<String> caveats() {
    return doubts;
  }

  /**
   * Passes the entries to {@code out}, without their proofs. They are complete only if this method
   * returns. Returns whether the last one is an upgrade.
   *
   * @param pages asks the node for the page at a cursor
   */
  public boolean readAndVerify(
      Optional<String> start, Function<String, FeedJson> pages, Consumer<FeedEntryJson> out) {
    initializeCursor(start);
    // The first request comes before the proofs, so that a node can say why it refuses a cursor.
    FeedJson page = pages.apply(reader.place().format(scope));
    List<ProvenChain> heads = Json.mapList(scope.kinds(), this::provenChainAtCursor);
    heads.forEach(this::requireChainReachesCursor);
    if (start.filter(text -> !text.contains(FeedCursor.SUFFIX)).isPresent()) {
      heads.forEach(this::loadProvenTotalsIntoCursor);
    }
    Optional<FeedEntryJson> listed = verifyAndEmitEntries(page, out);
    boolean more = page.more() || !scope.newestFirst();
    int idlePages = 0;
    while (more
        && listed.isEmpty()
        && !isPagePastProvenHeads(page, heads)
        && idlePages < MAX_IDLE_PAGES) {
      CountedCursor before = reader;
      page = pages.apply(page.cursor());
      listed = verifyAndEmitEntries(page, out);
      more = page.more();
      idlePages += reader.equals(before) ? 1 : 0;
    }
    Optional<FeedEntryJson> upgrade =
        (scope.newestFirst() ? verifyTotalsAtGenesis(heads) : verifyTotalsAndAdvanceToHeads(heads))
            .map(this::moveCursorPastUpgrade);
    if (listed.isPresent() && upgrade.isPresent()) {
      requireSame(listed.get(), upgrade.get());
    }
    upgrade.ifPresent(out);
    return upgrade.isPresent();
  }

  private void initializeCursor(Optional<String> start) {
    if (start.isEmpty() && !scope.newestFirst()) {
      GenesisHeader first = chains.fetchGenesisLineage().getLast();
      require(
          first.predecessor().isEmpty(),
          "history-not-kept",
          "lacks the chains before " + first.chain());
      reader = CountedCursor.of(FeedCursor.of(first.chain(), Position.balance(0)));
    }
    start
        .flatMap(
            text ->
                CountedCursor.parse(text, scope)
                    .or(() -> FeedCursor.parse(text, scope).map(CountedCursor::of)))
        .ifPresent(stored -> reader = stored);
    for (ChainKind kind : scope.kinds()) {
      if (start.equals(Optional.of(FeedCursor.NOW))) {
        reader =
            reader.with(
                kind,
                Position.balance(provenChainAtCursor(kind).heightCappedAtSplit()),
                reader.totalsOn(kind));
      } else if (scope.newestFirst() && reader.place().positionOn(kind).equals(Position.END)) {
        ProvenChain head = provenChainAtCursor(kind);
        reader =
            reader.with(
                kind,
                Position.after(head.heightCappedAtSplit()),
                Totals.of(head.fetchProvenAccount()));
      }
    }
  }

  /** Returns a chain of the reader's generation. Its newest block is proven once. */
  private ProvenChain provenChainAtCursor(ChainKind kind) {
    if (isAlphaOfCursorGeneration(chains.runningChain(ChainKind.ALPHA))) {
      return fetchProvenHeadCached(chains.runningChain(kind));
    }
    return proveEndedChain(
        proven.keySet().stream()
            .filter(this::isAlphaOfCursorGeneration)
            .findFirst()
            .orElseGet(() -> requireAncestorChain(this::isAlphaOfCursorGeneration)),
        kind);
  }

  private boolean isAlphaOfCursorGeneration(ChainId id) {
    return id.kind() == ChainKind.ALPHA
        && reader.place().matchesNetworkAndGeneration(id)
        && reader.place().genesis().equals(id.genesis().brief());
  }

  private ChainId requireAncestorChain(Predicate<ChainId> wanted) {
    Optional<ChainId> found =
        chains.fetchGenesisLineage().stream().map(GenesisHeader::chain).filter(wanted).findFirst();
    require(found.isPresent(), "history-not-kept", "needs chains that the node does not prove");
    return found.orElseThrow();
  }

  /** Returns a chain of the generation of {@code alpha}, which an upgrade has ended. */
  private ProvenChain proveEndedChain(ChainId alpha, ChainKind kind) {
    ProvenChain chain =
        fetchProvenHeadCached(fetchProvenHeadCached(alpha).client().pair().id().chain(kind));
    if (chain.splitHeader().isEmpty()) {
      throw chain.reader().missingDataError("the last block");
    }
    return chain;
  }

  private ProvenChain fetchProvenHeadCached(ChainId id) {
    return proven.computeIfAbsent(id, first -> chains.fetchProvenHead(id, scope.owner()));
  }

  private Position cursorPosition(ProvenChain chain) {
    return reader.place().positionOn(chain.id().kind());
  }

  private void requireChainReachesCursor(ProvenChain chain) {
    if (Position.after(chain.heightCappedAtSplit()).isBefore(cursorPosition(chain))) {
      throw chain.reader().missingDataError("the cursor's block");
    }
  }

  /** Finds the totals for a cursor that a node has made. */
  private void loadProvenTotalsIntoCursor(ProvenChain chain) {
    Position at = cursorPosition(chain);
    if (at.isBalance()) {
      return;
    }
    if (at.index() != 0 || at.height() < 2) {
      throw OperatorError.usage(
          "--cursor: no balance can be proven there. Give a cursor that was printed with --pins.");
    }
    Header last = transfers.fetchBlock(chain, at.height() - 1).header();
    reader =
        reader.with(
            chain.id().kind(),
            at,
            decodeTotals(
                chain.reader().fetchProvenValue(chain.reader().accountKey(scope.owner()), last)));
  }

  /** Returns whether the node says that it has listed everything up to the proven blocks. */
  private boolean isPagePastProvenHeads(FeedJson page, List<ProvenChain> heads) {
    Optional<FeedCursor> next = FeedCursor.parse(page.cursor(), scope);
    requireOrder(next.isPresent());
    return !scope.newestFirst()
        && heads.stream()
            .allMatch(
                head ->
                    next.orElseThrow().positionOn(head.id().kind()).height()
                        > head.heightCappedAtSplit());
  }

  /** Verifies the entries of a page. Returns its upgrade, unverified. */
  private Optional<FeedEntryJson> verifyAndEmitEntries(FeedJson page, Consumer<FeedEntryJson> out) {

    Optional<FeedEntryJson> upgrade = Optional.empty();
    for (FeedEntryJson entry : page.entries()) {
      requireOrder(upgrade.isEmpty());
      switch (entry) {
        case UpgradeEntryJson last -> upgrade = Optional.of(last);
        case BalanceEntryJson balance -> out.accept(verifyAndApplyBalance(balance, chainOf(entry)));
        case TransferEntryJson transfer -> {
          ProvenChain chain = chainOf(entry);
          // A newer transfer waits for the next reconciliation.
          if (entry.height() <= chain.heightCappedAtSplit()) {
            out.accept(verifyAndApplyTransfer(transfer, chain));
          }
        }
      }
    }
    return upgrade;
  }

  private ProvenChain chainOf(FeedEntryJson entry) {
    requireOrder(scope.kinds().contains(entry.chain().chain()));
    ProvenChain chain = provenChainAtCursor(entry.chain().chain());
    requireOrder(entry.chain().equals(ChainIdJson.of(chain.id())));
    require(!chain.isAfterSplit(entry.height()), "after-split", "lists a block after the split");
    return chain;
  }

  private FeedEntryJson verifyAndApplyTransfer(TransferEntryJson entry, ProvenChain chain) {
    Position at = new Position(entry.height(), entry.index());
    Optional<ProvenTransfers.Placed> placed = transfers.prove(entry, chain);
    requireGenuineEntry(placed.isPresent());
    Header header = placed.orElseThrow().header();
    SignedTransaction signed = placed.orElseThrow().transaction();
    requireGenuineEntry(AccountIndex.parties(signed).contains(scope.owner()));
    var transfer = (Payload.TransferPublic) signed.transaction().payload();
    ChainParameters prices = chain.parametersAt(entry.height());
    Optional<Rejection> unknown = RulesVersion.checkSupported(prices.rulesVersion());
    if (unknown.isPresent()) { // a true fee could look like a lie, and a false one could pass
      throw new OperatorError(
          ExitCode.WRONG_BUILD,
          "The fees of " + chain.id() + " cannot be verified. " + unknown.get().message());
    }
    boolean newAccount = entry.fee() == transfer.fee(prices, true);
    long fee = transfer.fee(prices, newAccount);
    Function<String, FeedEntryJson> rebuilt =
        cursor ->
            TransferEntryJson.of(
                cursor, scope.owner(), header, signed, entry.index(), fee, Optional.empty());
    requireSame(entry, rebuilt.apply(""));
    requireOrder(!cursorPosition(chain).isBalance() && scope.isUnread(cursorPosition(chain), at));
    if (entry.credit() == 0
        && !newAccount
        && !fees.tryProveAccountExisted(transfer.recipient(), chain, header, entry.index())) {
      doubts.add(
          "The fees of old withdrawals are not proven. Deposits as small as their fees for new accounts could be missing.");
    }
    ChainKind kind = chain.id().kind();
    reader =
        reader.with(
            kind,
            scope.positionAfter(at),
            reader.totalsOn(kind).plus(entry, scope.newestFirst() ? -1 : 1));
    return rebuilt.apply(cursor());
  }

  /** A balance anywhere but at the start of a feed would stand in for the transfers before it. */
  private FeedEntryJson verifyAndApplyBalance(BalanceEntryJson entry, ProvenChain chain) {
    Position at = Position.balance(entry.height());
    Genesis genesis = genesis(chain);
    requireOrder(
        scope.newestFirst()
            ? entry.height() == 0
                && !genesis.header().inheritsAccounts()
                && at.isBefore(cursorPosition(chain))
            : at.equals(cursorPosition(chain)));
    Totals totals =
        genesis
            .parameters()
            .listedBalance(scope.owner())
            .filter(listed -> entry.height() == 0)
            .map(listed -> new Totals(listed, 0))
            .orElseGet(() -> verifyBalanceProof(entry, chain, genesis.header()));
    requireGenuineEntry(entry.balance() == totals.balance());
    if (scope.newestFirst()) {
      requireTotalsMatch(chain, totals);
    }
    reader = reader.with(chain.id().kind(), scope.positionAfter(at), totals);
    return new BalanceEntryJson(
        cursor(), entry.chain(), entry.height(), totals.balance(), Optional.empty());
  }

  private Totals verifyBalanceProof(
      BalanceEntryJson entry, ProvenChain chain, GenesisHeader genesis) {
    Hash root = genesis.stateRoot();
    if (entry.height() != 0) {
      root = transfers.fetchBlock(chain, entry.height()).header().stateRoot();
    } else if (genesis.inheritsAccounts()) {
      root =
          ChainState.root(
              genesis.kind(), transfers.fetchBlock(chain, 1).header().inherited().orElse(root));
    }
    StateProof proof = RemoteGenesis.decode(entry.proof().orElse(Bytes.EMPTY), StateProof.CODEC);
    requireGenuineEntry(
        proof.at().equals(chain.reader().accountKey(scope.owner())) && proof.verify(root));
    return decodeTotals(proof.value());
  }

  private static Totals decodeTotals(Optional<Bytes> account) {
    return Totals.of(
        account.map(value -> RemoteGenesis.decode(value, Account.CODEC)).orElse(Account.EMPTY));
  }

  private static Genesis genesis(ProvenChain chain) {
    return chain.client().pair().of(chain.id().kind());
  }

  /** Reconciles a feed that runs forwards. Returns its Alpha if an upgrade follows. */
  private Optional<ChainId> verifyTotalsAndAdvanceToHeads(List<ProvenChain> heads) {
    for (ProvenChain head : heads) {
      require(!cursorPosition(head).isBalance(), "incomplete", "lacks its opening balance");
      Totals newest = Totals.of(head.fetchProvenAccount());
      requireTotalsMatch(head, newest);
      reader = reader.with(head.id().kind(), Position.after(head.heightCappedAtSplit()), newest);
    }
    return heads.stream().allMatch(head -> head.splitHeader().isPresent())
        ? Optional.of(heads.getFirst().client().pair().id().chain(ChainKind.ALPHA))
        : Optional.empty();
  }

  /** Reconciles a feed that runs backwards. Returns the Alpha before it, if there is one. */
  private Optional<ChainId> verifyTotalsAtGenesis(List<ProvenChain> heads) {
    Optional<ChainId> source =
        heads
            .getFirst()
            .client()
            .pair()
            .alpha()
            .header()
            .predecessor()
            .map(hash -> requireAncestorChain(id -> id.genesis().equals(hash)));
    for (ProvenChain head : heads) {
      if (genesis(head).header().inheritsAccounts()) {
        requireTotalsMatch(
            head,
            Totals.of(
                proveEndedChain(source.orElseThrow(), head.id().kind()).fetchProvenAccount()));
      } else {
        require(cursorPosition(head).isBalance(), "incomplete", "ends before its genesis");
      }
    }
    return source;
  }

  private void requireTotalsMatch(ProvenChain chain, Totals expected) {
    Totals counted = reader.totalsOn(chain.id().kind());
    require(
        counted.balance() == expected.balance(),
        "incomplete",
        lenientFormat(
            "of %s leads to a balance of %s, but %s is proven",
            chain.id(), counted.balance(), expected.balance()));
    if (counted.nextSequence() != expected.nextSequence()) {
      require(
          isOwnerEverAlphaValidator(chain),
          "incomplete",
          "of " + chain.id() + " lacks a transaction that the account has sent");
      doubts.add(
          "A validator's votes use sequence numbers too. Deposits and withdrawals that cancel out could be missing.");
    }
  }

  private boolean isOwnerEverAlphaValidator(ProvenChain chain) {
    return chain.id().kind() == ChainKind.ALPHA
        && Stream.concat(
                Stream.of(chain.client().pair().committee()),
                chain.head().trust().committees().successors().values().stream())
            .anyMatch(committee -> committee.keys().contains(scope.owner()));
  }

  private FeedEntryJson moveCursorPastUpgrade(ChainId alpha) {
    ProvenChain source = proveEndedChain(alpha, ChainKind.ALPHA);
    Header activation = source.splitHeader().orElseThrow();
    // Governance is frozen at the split, and a node that joined later has only the newest state.
    Bytes proposal =
        source
            .reader()
            .fetchProvenValue(
                Mappings.proposalKey(ChainKind.ALPHA, activation.upgrade().orElseThrow()),
                source.head().header().orElseThrow())
            .orElse(Bytes.EMPTY);
    GenesisHeader target = RemoteGenesis.decode(proposal, Proposal.CODEC).terms().alphaHeader();
    reader =
        new CountedCursor(
            FeedCursor.pastUpgrade(scope, alpha, target), reader.alpha(), reader.delta());
    return UpgradeEntryJson.of(cursor(), activation, target);
  }

  private void requireSame(FeedEntryJson claimed, FeedEntryJson rebuilt) {
    requireGenuineEntry(comparableFields(claimed).equals(comparableFields(rebuilt)));
  }

  private static ObjectNode comparableFields(FeedEntryJson entry) {
    return Json.parse(Json.write(entry).utf8()).remove(List.of("proof", "cursor"));
  }

  private void requireGenuineEntry(boolean holds) {
    require(holds, "false-entry", "has an entry that the chain contradicts");
  }

  private void requireOrder(boolean holds) {
    require(holds, "out-of-order", "has an entry or a cursor out of its place");
  }

  private void require(boolean holds, String code, String fault) {
    if (!holds) {
      throw OperatorError.no(
          lenientFormat(
              "%s: %s: The feed %s. Continue from the last cursor on another node.",
              chains.node(), code, fault));
    }
  }
}
