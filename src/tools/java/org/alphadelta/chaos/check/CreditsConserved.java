package org.alphadelta.chaos.check;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Maps;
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
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/** Keeps its own books of all balances, and compares them with the chain's state. */
final class CreditsConserved extends NamedProperty {
  private final Map<ChainName, Map<PublicKey, Long>> balances = new EnumMap<>(ChainName.class);

  /** The height of each activation block and closing block. */
  private final Map<ChainName, Long> splits = new EnumMap<>(ChainName.class);

  /** Each balance, by the heights at which it has changed. */
  private final Table<ChainName, PublicKey, NavigableMap<Long, Long>> past =
      HashBasedTable.create();

  /** The height of each idempotent transfer, by its sender and nonce. An inherited one is at 0. */
  private final Table<ChainName, Payment, Long> paid = HashBasedTable.create();

  private record Payment(PublicKey sender, Bytes nonce) {}

  private final List<Event.BalanceServed> served = new ArrayList<>();

  CreditsConserved() {
    super(
        "credits-conserved",
        "Credits move only by transfers, and only the fees disappear. An idempotency key pays once, and an expired transfer never. New chains inherit exactly the balances and receipts at the split or the restart, and real nodes serve the right balances at the end. An exchange's ledger has the chain's balance.");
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
    ChainParameters fees = run.chain(block.chain()).parameters(block.height());
    Map<PublicKey, Long> books =
        balances.computeIfAbsent(block.chain(), any -> opening(block.chain(), run));
    Set<PublicKey> touched = new LinkedHashSet<>();
    for (SignedTransaction signed : block.copy().block().transactions()) {
      PublicKey sender = signed.transaction().sender();
      touched.add(sender);
      if (signed.transaction().payload() instanceof Payload.TransferPublic transfer) {
        checkConditions(block, sender, transfer, run, findings);
        long fee = fee(fees, transfer, !books.containsKey(transfer.recipient()));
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
      splits.put(block.chain(), block.height());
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
        transfer.idempotent()
            && paid.row(block.chain())
                    .putIfAbsent(new Payment(sender, transfer.nonce()), block.height())
                != null;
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
    past.row(chain).computeIfAbsent(owner, first -> new TreeMap<>()).put(height, credits);
  }

  private void compare(Event.BalanceServed claim, RunFacts run, PropertyFindings findings) {
    long expected = balance(claim.chain(), claim.owner(), claim.height()).orElse(0L);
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

  /** Returns the balance after a block, or empty if there was no such account yet. */
  private Optional<Long> balance(ChainName chain, PublicKey owner, long height) {
    return Optional.ofNullable(past.get(chain, owner))
        .map(known -> known.floorEntry(height))
        .map(Map.Entry::getValue);
  }

  private Map<PublicKey, Long> opening(ChainName chain, RunFacts run) {
    GenesisParameters genesis = run.chain(chain).genesis().parameters();
    Map<PublicKey, Long> books = new HashMap<>();
    if (genesis.inherits() || genesis.restart().isPresent()) {
      ChainName old = chain.previous().orElseThrow();
      long last = run.restartOf(old).map(Anchor::height).orElse(splits.getOrDefault(old, 0L));
      past.row(old)
          .keySet()
          .forEach(
              owner -> balance(old, owner, last).ifPresent(credits -> books.put(owner, credits)));
      Maps.filterValues(paid.row(old), height -> height <= last)
          .keySet()
          .forEach(payment -> paid.put(chain, payment, 0L));
    }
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
