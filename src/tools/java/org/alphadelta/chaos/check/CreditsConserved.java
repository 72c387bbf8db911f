package org.alphadelta.chaos.check;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/** Keeps its own books of all balances, and compares them with the chain's state. */
final class CreditsConserved extends NamedProperty {
  private final Map<ChainName, Map<PublicKey, Long>> balances = new EnumMap<>(ChainName.class);

  /** The books after each activation block and closing block. */
  private final Map<ChainName, Map<PublicKey, Long>> passedOn = new EnumMap<>(ChainName.class);

  /** Each balance, by the heights at which it has changed. */
  private final Table<ChainName, PublicKey, NavigableMap<Long, Long>> past =
      HashBasedTable.create();

  /** The sender and nonce of each idempotent transfer. */
  private final SetMultimap<ChainName, Payment> paid = HashMultimap.create();

  private final SetMultimap<ChainName, Payment> paidAtSplit = HashMultimap.create();

  private record Payment(PublicKey sender, Bytes nonce) {}

  private final List<Event.BalanceServed> served = new ArrayList<>();

  CreditsConserved() {
    super(
        "credits-conserved",
        "Credits move only by transfers, and only the fees disappear. An idempotency key pays once, and an expired transfer never. New chains inherit exactly the balances at the split, and real nodes serve the right balances at the end. An exchange's ledger has the chain's balance.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.BalanceServed answer && run.isHonest(answer.node())) {
      served.add(answer);
    } else if (event instanceof Event.LedgerReconciled e) {
      served.add(
          new Event.BalanceServed("the exchange", e.chain(), e.height(), e.owner(), e.credits()));
    }
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, PropertyFindings findings) {
    if (block.change().isEmpty()) {
      return;
    }
    findings.checked();
    GenesisParameters genesis = run.chain(block.chain()).genesis().parameters();
    Map<PublicKey, Long> books =
        balances.computeIfAbsent(block.chain(), any -> opening(block.chain(), genesis));
    Set<PublicKey> touched = new LinkedHashSet<>();
    for (SignedTransaction signed : block.copy().block().transactions()) {
      PublicKey sender = signed.transaction().sender();
      touched.add(sender);
      if (signed.transaction().payload() instanceof Payload.TransferPublic transfer) {
        checkConditions(block, sender, transfer, run, findings);
        long fee = fee(genesis.chain(), transfer, !books.containsKey(transfer.recipient()));
        if (fee > transfer.maxFee()) {
          findings.violation(
              block.chain(),
              block.height(),
              "A transfer of %s paid a fee of %s at %s, although it accepts at most %s."
                  .formatted(
                      run.nameOf(sender),
                      fee,
                      FindingPhrases.at(block.chain(), block.height()),
                      transfer.maxFee()),
              block.node());
        }
        books.merge(sender, -transfer.amount() - fee, Long::sum);
        books.merge(transfer.recipient(), transfer.amount(), Long::sum);
        touched.add(transfer.recipient());
      } else {
        books.putIfAbsent(sender, 0L);
      }
    }
    if (block.header().upgrade().isPresent()) {
      passedOn.put(block.chain(), Map.copyOf(books));
      paidAtSplit.putAll(block.chain(), paid.get(block.chain()));
    }
    for (PublicKey owner : touched) {
      enter(block.chain(), owner, block.height(), books.getOrDefault(owner, 0L));
      long found = block.change().get().after().account(owner).balance();
      compare(
          new Event.BalanceServed(block.node(), block.chain(), block.height(), owner, found),
          run,
          findings);
    }
  }

  private void checkConditions(
      FinalBlock block,
      PublicKey sender,
      Payload.TransferPublic transfer,
      RunFacts run,
      PropertyFindings findings) {
    boolean late = transfer.lastValidHeight() > 0 && transfer.lastValidHeight() < block.height();
    boolean again =
        transfer.idempotent() && !paid.put(block.chain(), new Payment(sender, transfer.nonce()));
    if (late || again) {
      findings.violation(
          block.chain(),
          block.height(),
          "A transfer of %s was executed at %s, although %s."
              .formatted(
                  run.nameOf(sender),
                  FindingPhrases.at(block.chain(), block.height()),
                  late ? "it had expired" : "its idempotency key had already paid"),
          block.node());
    }
  }

  private void enter(ChainName chain, PublicKey owner, long height, long credits) {
    past.row(chain)
        .computeIfAbsent(owner, first -> new TreeMap<>(Map.of(0L, 0L)))
        .put(height, credits);
  }

  private void compare(Event.BalanceServed claim, RunFacts run, PropertyFindings findings) {
    NavigableMap<Long, Long> known = past.get(claim.chain(), claim.owner());
    long expected = known == null ? 0 : known.floorEntry(claim.height()).getValue();
    if (claim.credits() != expected || expected < 0) {
      findings.violation(
          claim.chain(),
          claim.height(),
          "On %s, the account of %s has %s credits at %s, but its transfers leave %s."
              .formatted(
                  claim.node(),
                  run.nameOf(claim.owner()),
                  claim.credits(),
                  FindingPhrases.at(claim.chain(), claim.height()),
                  expected),
          claim.node());
    }
  }

  private Map<PublicKey, Long> opening(ChainName chain, GenesisParameters genesis) {
    Map<PublicKey, Long> books = new HashMap<>();
    Optional<ChainName> source = chain.previous().filter(any -> genesis.inherits());
    source.map(passedOn::get).ifPresent(books::putAll);
    source.ifPresent(old -> paid.putAll(chain, paidAtSplit.get(old)));
    genesis.accounts().forEach(account -> books.put(account.owner(), account.balance()));
    books.forEach((owner, credits) -> enter(chain, owner, 0, credits));
    return books;
  }

  private static long fee(
      ChainParameters fees, Payload.TransferPublic transfer, boolean newAccount) {
    return fees.transferFee()
        + fees.memoByteFee() * transfer.memo().length()
        + (newAccount ? fees.newAccountFee() : 0)
        + (transfer.idempotent() ? fees.newAccountFee() : 0);
  }

  /**
   * Compares the served balances, and the totals, which also cover the accounts that no transfer
   * names.
   */
  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    for (Event.BalanceServed answer : served) {
      ObservedChain chain = run.chain(answer.chain());
      if (chain.state().isPresent() && Math.max(1, answer.height()) <= chain.height()) {
        findings.checked();
        compare(answer, run, findings);
      }
    }
    balances.forEach(
        (name, books) -> {
          ObservedChain chain = run.chain(name);
          long expected = books.values().stream().mapToLong(Long::longValue).sum();
          long found = chain.state().map(CreditsConserved::total).orElse(expected);
          if (found != expected) {
            findings.violation(
                name,
                chain.height(),
                "The accounts hold %s credits at %s, but the genesis less all fees leaves %s."
                    .formatted(found, FindingPhrases.at(name, chain.height()), expected));
          }
        });
  }

  private static long total(ChainState state) {
    List<Long> all = new ArrayList<>();
    state.forEachAccount((owner, account) -> all.add(account.balance()));
    return all.stream().mapToLong(Long::longValue).sum();
  }
}
