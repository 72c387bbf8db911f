package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;

/** Keeps its own books of all balances, and compares them with the chain's state. */
final class CreditsConserved extends NamedProperty {
  private final Map<ChainName, Map<PublicKey, Long>> balances = new EnumMap<>(ChainName.class);

  /** The books after each activation block and closing block. */
  private final Map<ChainName, Map<PublicKey, Long>> passedOn = new EnumMap<>(ChainName.class);

  CreditsConserved() {
    super("credits-conserved", "Credits move only by transfers, and only the fees disappear.");
  }

  @Override
  public void onBlock(FinalBlock block, RunFacts run, Findings findings) {
    if (block.change().isEmpty()) {
      return;
    }
    findings.checked();
    GenesisParameters genesis = run.chain(block.chain()).genesis().parameters();
    Map<PublicKey, Long> books =
        balances.computeIfAbsent(block.chain(), any -> opening(block.chain(), genesis));
    Set<PublicKey> touched = new LinkedHashSet<>();
    for (SignedTransaction signed : block.certified().block().transactions()) {
      PublicKey sender = signed.transaction().sender();
      touched.add(sender);
      if (signed.transaction().payload() instanceof Payload.TransferPublic transfer) {
        long fee = fee(genesis.chain(), transfer, !books.containsKey(transfer.recipient()));
        books.merge(sender, -transfer.amount() - fee, Long::sum);
        books.merge(transfer.recipient(), transfer.amount(), Long::sum);
        touched.add(transfer.recipient());
      } else {
        books.putIfAbsent(sender, 0L);
      }
    }
    block.header().upgrade().ifPresent(any -> passedOn.put(block.chain(), Map.copyOf(books)));
    for (PublicKey owner : touched) {
      long found = block.change().get().after().account(owner).balance();
      long expected = books.getOrDefault(owner, 0L);
      if (found != expected || expected < 0) {
        findings.violation(
            block.chain(),
            block.height(),
            "The account of "
                + run.nameOf(owner)
                + " has "
                + found
                + " credits at "
                + Words.at(block.chain(), block.height())
                + ", but its transfers leave "
                + expected
                + ".");
      }
    }
  }

  private Map<PublicKey, Long> opening(ChainName chain, GenesisParameters genesis) {
    Map<PublicKey, Long> books = new HashMap<>();
    chain.previous().filter(any -> genesis.inherits()).map(passedOn::get).ifPresent(books::putAll);
    genesis.accounts().forEach(account -> books.put(account.owner(), account.balance()));
    return books;
  }

  private static long fee(
      ChainParameters fees, Payload.TransferPublic transfer, boolean newAccount) {
    return fees.transferFee()
        + fees.memoByteFee() * transfer.memo().length()
        + (newAccount ? fees.newAccountFee() : 0);
  }

  /** Compares the totals, which also covers the accounts that no transfer names. */
  @Override
  public void atEnd(RunFacts run, Findings findings) {
    balances.forEach(
        (name, books) -> {
          ChainFacts chain = run.chain(name);
          long expected = books.values().stream().mapToLong(Long::longValue).sum();
          chain
              .state()
              .map(CreditsConserved::total)
              .filter(found -> found != expected)
              .ifPresent(
                  found ->
                      findings.violation(
                          name,
                          chain.height(),
                          "The accounts hold "
                              + found
                              + " credits at "
                              + Words.at(name, chain.height())
                              + ", but the genesis less all fees leaves "
                              + expected
                              + "."));
        });
  }

  private static long total(ChainState state) {
    List<Long> all = new ArrayList<>();
    state
        .trees()
        .getFirst()
        .forEach((owner, account) -> all.add(Account.CODEC.decode(account).orThrow().balance()));
    return all.stream().mapToLong(Long::longValue).sum();
  }
}
