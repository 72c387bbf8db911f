package org.alphadelta.chaos.check;

import static org.alphadelta.chaos.check.FindingPhrases.describeChain;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Answers questions about single blocks while a run goes on. An answer is empty until the history
 * has shown the block. It passes if the facts are as expected, and the property that vouches for
 * them holds.
 */
public final class Readings {
  /** An answer, with the facts in words. */
  public record Reading(boolean ok, String detail) {}

  /** The accounts after a block. {@code owners} include those that only other chains know. */
  public record Audit(long height, Set<PublicKey> owners, Map<PublicKey, Account> accounts) {}

  private final RunFacts run;
  private final Predicate<String> holds;

  public Readings(RunFacts run, Predicate<String> holds) {
    this.run = run;
    this.holds = holds;
  }

  private Reading readingRequiringProperty(String property, boolean ok, String detail) {
    return holds.test(property)
        ? new Reading(ok, detail)
        : new Reading(false, detail + ", but " + property + " does not hold");
  }

  private Optional<Header> header(ChainName chain, long height) {
    return run.chain(chain).block(height).map(one -> one.block().header());
  }

  private static long alphaHeight(Header header) {
    return header.anchor().map(BlockId::height).orElse(header.height());
  }

  public Optional<Hash> findBlockHash(ChainName chain, long height) {
    return run.chain(chain).block(height).map(one -> one.block().hash());
  }

  /** Returns the height of the activation block, or of Delta's closing block. */
  public Optional<Long> findSplitHeight(ChainName chain) {
    return run.chain(chain).upgradeSplitHeight().stream().boxed().findFirst();
  }

  /** Reads that these nodes have stored the same block. */
  public Optional<Reading> checkAgreement(ChainName chain, long height, List<String> nodes) {
    return findBlockHash(chain, height)
        .filter(any -> nodes.stream().allMatch(node -> run.chain(chain).stored(node) >= height))
        .map(
            hash ->
                readingRequiringProperty(
                    "agreement",
                    true,
                    "Block %s of %s is the same on all %s nodes, with the hash %s"
                        .formatted(height, describeChain(chain), nodes.size(), hash.brief())));
  }

  /**
   * Reads that a block is at, or anchored at, the activation height, and names this upgrade or
   * none.
   */
  public Optional<Reading> checkActivation(ChainName chain, long height, Optional<Hash> upgrade) {
    return header(chain, height).map(header -> checkActivation(chain, header, upgrade));
  }

  private Reading checkActivation(ChainName chain, Header header, Optional<Hash> upgrade) {
    String anchored =
        header.anchor().isEmpty() ? "" : ", anchored at Alpha height " + alphaHeight(header) + ",";
    String named = header.upgrade().map(id -> "upgrade " + id.brief()).orElse("no upgrade");
    return readingRequiringProperty(
        "split-rules",
        header.upgrade().equals(upgrade)
            && alphaHeight(header) == run.activationHeight(chain.pair()),
        "Block %s of %s%s activates %s"
            .formatted(header.height(), describeChain(chain), anchored, named));
  }

  /** Reads that Delta's first block has waited for this Alpha height. */
  public Optional<Reading> checkDeltaGate(ChainName delta, long gate) {
    return header(delta, 1)
        .map(
            first ->
                readingRequiringProperty(
                    "delta-gated",
                    alphaHeight(first) >= gate,
                    "The first block of %s has waited for Alpha block %s"
                        .formatted(describeChain(delta), alphaHeight(first))));
  }

  private Stream<Transaction> transactions(ChainName chain, long after, long last) {
    return LongStream.rangeClosed(after + 1, last)
        .boxed()
        .flatMap(height -> run.chain(chain).block(height).stream())
        .flatMap(one -> one.block().transactions().stream())
        .map(SignedTransaction::transaction);
  }

  private long countTransfers(ChainName chain, long after, long last) {
    return transactions(chain, after, last)
        .filter(one -> one.payload() instanceof Payload.TransferPublic)
        .count();
  }

  /** Reads that the credits of a chain add up, once it has had a transfer. */
  public Optional<Reading> checkCreditsConserved(ChainName chain) {
    long own = countTransfers(chain, 0, run.chain(chain).height());
    String counted =
        chain
            .previous()
            .flatMap(
                old ->
                    findSplitHeight(old).map(last -> describeTransfersAcrossSplit(old, last, own)))
            .orElse(own + " transfers");
    return snapshotAccounts(chain)
        .filter(any -> own > 0)
        .map(books -> books.accounts().values().stream().mapToLong(Account::balance).sum())
        .map(
            supply ->
                "The credits of %s add up to %s, after %s"
                    .formatted(describeChain(chain), Quantities.formatNumber(supply), counted))
        .map(detail -> readingRequiringProperty("credits-conserved", true, detail));
  }

  private String describeTransfersAcrossSplit(ChainName old, long last, long own) {
    long later = countTransfers(old, last, run.chain(old).height());
    return "%s transfers up to block %s of the old chain and %s on the new one. The old chain's %s later transfers do not count"
        .formatted(countTransfers(old, 0, last), last, own, later);
  }

  /** Returns the accounts after the newest block that the checker has executed. */
  public Optional<Audit> snapshotAccounts(ChainName chain) {
    Set<PublicKey> owners = new TreeSet<>();
    for (ObservedChain any : run.chains()) {
      any.genesis().parameters().accounts().forEach(account -> owners.add(account.owner()));
      transactions(any.name(), 0, any.height())
          .forEach(
              sent ->
                  owners.add(
                      sent.payload() instanceof Payload.TransferPublic paid
                          ? paid.recipient()
                          : sent.sender()));
    }
    return run.chain(chain)
        .state()
        .map(state -> Maps.toMap(owners, state::account))
        .map(all -> Maps.filterValues(all, account -> !account.equals(Account.EMPTY)))
        .map(accounts -> new Audit(run.chain(chain).height(), owners, accounts));
  }
}
