package org.alphadelta.cli.wallet;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.api.feed.FeedCursor;
import org.alphadelta.api.feed.FeedCursor.Position;
import org.alphadelta.api.feed.FeedCursor.Scope;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.FeedApi.BalanceEntryJson;
import org.alphadelta.api.json.FeedApi.FeedEntryJson;
import org.alphadelta.api.json.FeedApi.FeedJson;
import org.alphadelta.api.json.FeedApi.TransferEntryJson;
import org.alphadelta.api.json.FeedApi.UpgradeEntryJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.client.Deadline;
import org.alphadelta.cli.client.ProvenChain;
import org.alphadelta.cli.client.ProvenChains;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.governance.Proposal;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.AccountIndex;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.StateProof;

/**
 * Verifies one page of a feed from an untrusted node. It rebuilds each entry from proven data, and
 * refuses one that the reader has passed. It cannot notice an entry that is left out. Methods fail
 * with exit code 3 for a false page, and with 4 if the node lacks a proof.
 */
final class FeedCheck {
  private final ProvenChains chains;
  private final Scope scope;
  private final Deadline deadline;
  private final Map<ChainIdJson, ProvenChain> proven = new HashMap<>();
  private Optional<Block> lastBlock = Optional.empty();

  /** The reader's place, which is empty at the start of a feed. */
  private Optional<FeedCursor> reader;

  FeedCheck(ProvenChains chains, Scope scope, Optional<FeedCursor> reader, Deadline deadline) {
    this.chains = chains;
    this.scope = scope;
    this.reader = reader;
    this.deadline = deadline;
  }

  /** Returns the verified entries, without their proofs. */
  List<FeedEntryJson> verified(FeedJson page) {
    List<FeedEntryJson> entries = new ArrayList<>();
    for (FeedEntryJson entry : page.entries()) {
      ProvenChain chain = proven.computeIfAbsent(entry.chain(), this::prove);
      require(!chain.isAfterSplit(entry.height()), "after-split", "lists a block after the split");
      FeedEntryJson rebuilt =
          switch (entry) {
            case TransferEntryJson transfer -> transfer(transfer, chain);
            case BalanceEntryJson balance -> balance(balance, chain);
            case UpgradeEntryJson upgrade -> upgrade(chain);
          };
      ObjectNode claimed = Json.parse(Json.write(entry).utf8());
      claimed.remove("proof");
      requireTrue(claimed.equals(Json.parse(Json.write(rebuilt).utf8())));
      entries.add(rebuilt);
    }
    moveTo(page.cursor());
    return entries;
  }

  private ProvenChain prove(ChainIdJson id) {
    requireTrue(id.generation() >= 0);
    return chains.prove(new ChainId(id.network(), id.generation(), id.chain(), id.genesisHash()));
  }

  /**
   * Reads the whole block, because an audit path does not prove the index that prevents a repeat.
   */
  private FeedEntryJson transfer(TransferEntryJson entry, ProvenChain chain) {
    pass(entry, chain, new Position(entry.height(), entry.index()));
    Block block = block(chain, entry.height());
    requireTrue(entry.index() >= 0 && entry.index() < block.transactions().size());
    SignedTransaction signed = block.transactions().get(entry.index());
    requireTrue(AccountIndex.parties(signed).contains(scope.owner()));
    var transfer = (Payload.TransferPublic) signed.transaction().payload();
    boolean newAccount = entry.fee() == transfer.fee(chain.prices(), true);
    return TransferEntryJson.of(
        entry.cursor(),
        scope.owner(),
        block,
        entry.index(),
        transfer.fee(chain.prices(), newAccount),
        Optional.empty());
  }

  private FeedEntryJson balance(BalanceEntryJson entry, ProvenChain chain) {
    pass(entry, chain, Position.balance(entry.height()));
    Genesis genesis = chain.client().pair().of(chain.id().kind());
    long balance =
        genesis
            .parameters()
            .listedBalance(scope.owner())
            .filter(listed -> entry.height() == 0)
            .orElseGet(() -> provenBalance(entry, chain, genesis.header()));
    return new BalanceEntryJson(
        entry.cursor(), entry.chain(), entry.height(), balance, Optional.empty());
  }

  private long provenBalance(BalanceEntryJson entry, ProvenChain chain, GenesisHeader genesis) {
    Hash root = genesis.stateRoot();
    if (entry.height() != 0) {
      root = block(chain, entry.height()).header().stateRoot();
    } else if (genesis.inherits()) {
      root = ChainState.root(genesis.kind(), block(chain, 1).header().inherited().orElse(root));
    }
    StateProof proof = RemoteGenesis.decoded(entry.proof().orElse(Bytes.EMPTY), StateProof.CODEC);
    requireTrue(proof.at().equals(chain.reader().account(scope.owner())) && proof.verify(root));
    return proof
        .value()
        .map(value -> RemoteGenesis.decoded(value, Account.CODEC).balance())
        .orElse(0L);
  }

  private FeedEntryJson upgrade(ProvenChain source) {
    requireTrue(source.id().kind() == ChainKind.ALPHA && source.split().isPresent());
    Header activation = source.split().orElseThrow();
    // Governance is frozen at the split, and a node that joined later has only the newest state.
    Bytes proposal =
        source
            .reader()
            .value(
                Mappings.proposal(ChainKind.ALPHA, activation.upgrade().orElseThrow()),
                source.head().header().orElseThrow())
            .orElse(Bytes.EMPTY);
    GenesisHeader target = RemoteGenesis.decoded(proposal, Proposal.CODEC).terms().alphaHeader();
    reader.ifPresent(
        at -> requireOrder(at.isIn(scope.newestFirst() ? target.chain() : source.id())));
    reader = Optional.of(FeedCursor.pastUpgrade(scope, source.id(), target));
    return UpgradeEntryJson.of(reader.get().text(scope), activation, target);
  }

  private void pass(FeedEntryJson entry, ProvenChain chain, Position at) {
    ChainKind kind = chain.id().kind();
    reader.ifPresent(before -> requireOrder(scope.awaits(before.on(kind), at)));
    FeedCursor past = moveTo(entry.cursor());
    requireOrder(
        scope.kinds().contains(kind)
            && past.isIn(chain.id())
            && past.on(kind).equals(scope.past(at)));
  }

  private FeedCursor moveTo(String cursor) {
    Optional<FeedCursor> next = FeedCursor.parse(cursor, scope);
    requireOrder(next.isPresent());
    reader.ifPresent(before -> requireOrder(before.leadsTo(next.orElseThrow(), scope)));
    reader = next;
    return next.orElseThrow();
  }

  private Block block(ProvenChain chain, long height) {
    Block block =
        lastBlock
            .filter(last -> last.height() == height && last.header().chain().equals(chain.id()))
            .orElseGet(() -> chain.block(height, deadline).block());
    lastBlock = Optional.of(block);
    return block;
  }

  private void requireTrue(boolean holds) {
    require(holds, "false-entry", "has an entry that the chain contradicts");
  }

  private void requireOrder(boolean holds) {
    require(holds, "out-of-order", "repeats an entry or has a false cursor");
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
