package org.alphadelta.node.bootstrap;

import com.google.common.math.LongMath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.core.Rejection;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.protocol.genesis.AccountsCheck;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.ledger.tree.StateChunk;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.storage.chain.snapshot.StateFiles;

/**
 * Downloads and validates the accounts of one genesis. The download ends at the first chunk that
 * holds an invalid account, or that makes the tree larger than its declared count allows. That
 * chunk is not stored. When all chunks are stored, a second pass checks the count and the supply.
 * That pass reads only the chunks that an earlier download has left.
 *
 * <p>Only data that matches the root can make the accounts invalid. A peer cannot.
 */
final class AccountsDownload implements StateDownload.Admission {
  /**
   * A budgeted tree may have one chunk for this many accounts, plus {@link #SPARE_PARTS}. The
   * chunks of an honest tree hold at least 1,300 accounts on average.
   */
  private static final long ACCOUNTS_PER_PART = 1_000;

  private static final long SPARE_PARTS = 64;

  /** The timer ticks after which a tree that no peer has offered is requested less often. */
  private static final int EAGER_TICKS = 100;

  private static final int SLOWDOWN = 5;

  /** The number of timer ticks between checks whether the operator has supplied the accounts. */
  private static final int SUPPLIED_TICKS = 50;

  /**
   * The accounts to download. {@code budgeted} is true if only an open proposal needs them, and
   * this validator has not voted Yes on it.
   */
  record Wanted(AccountsRoot named, boolean budgeted) {}

  private final StateFiles files;
  private final ProposalBudget budget;
  private final Wanted wanted;
  private final StateDownload download;

  /** The count and the supply of each chunk of the current outline that has arrived. */
  private final Map<StatePart, AccountsCheck> admitted = new HashMap<>();

  private AccountsCheck check;
  private Optional<List<StatePart>> unchecked = Optional.empty();
  private Optional<Rejection> invalid = Optional.empty();
  private boolean valid;
  private long tidiedAt;
  private long ticks;

  AccountsDownload(
      StateFiles files, Wanted wanted, ProposalBudget budget, Set<PeerConnection> peers) {
    this.budget = budget;
    this.files = files;
    this.wanted = wanted;
    this.check = newCheck();
    this.download = new StateDownload(files, wanted.named().root(), peers, this);
  }

  Wanted wanted() {
    return wanted;
  }

  StateDownload download() {
    return download;
  }

  /** The running chains need the other cores more than a proposal does. */
  @Override
  public boolean isUrgent() {
    return !wanted.budgeted();
  }

  @Override
  public boolean isPaused() {
    return wanted.budgeted() && budget.checkDisk().isPresent();
  }

  boolean isFinished() {
    return valid || invalid.isPresent();
  }

  /** Returns the reason if the accounts have proved invalid. */
  Optional<Rejection> invalidReason() {
    return invalid;
  }

  /** Returns whether all chunks are stored, so that {@link #validateNextChunk} has work to do. */
  boolean isValidating() {
    return !isFinished() && download.partsIfComplete().isPresent();
  }

  @Override
  public boolean tryAdmitOutline(StateOutline outline) {
    if (outline.hasSections()) {
      return false;
    }
    long count = wanted.named().count();
    // A peer can lie about the size of a part, but the part's hash shows whether it is empty.
    if (outline.parts().stream().filter(part -> part.entries() > 0).count() > maxEntries()) {
      invalid = check.tooManyAccountsRejection();
      return false;
    }
    admitted.clear();
    return !wanted.budgeted() || outline.parts().size() <= SPARE_PARTS + count / ACCOUNTS_PER_PART;
  }

  @Override
  public boolean tryAdmitChunk(StatePart part, StateChunk chunk, long treeBytes) {
    AccountsCheck ofChunk = newCheck();
    admitted.put(part, ofChunk);
    invalid =
        invalid
            .or(() -> ofChunk.checkAndCount(chunk))
            .or(
                () ->
                    treeBytes > allowedBytes()
                        ? check.tooManyAccountsRejection()
                        : Optional.empty());
    return invalid.isEmpty();
  }

  /** Advances time by one tick of {@link StateDownload}, and requests missing data. */
  void tick() {
    // Peers can divide a tree in many ways, and each way leaves chunks behind.
    if (download.progressBytes() - tidiedAt > allowedBytes() && files.tryDeleteOrphanChunks()) {
      tidiedAt = download.progressBytes();
    }
    AccountsRoot named = wanted.named();
    if (++ticks % SUPPLIED_TICKS == 0 && files.hasValidatedAccounts(named)) {
      valid = true;
    } else if (!wanted.budgeted()
        || download.hasOutline()
        || ticks <= EAGER_TICKS
        || ticks % SLOWDOWN == 0) {
      download.tick();
    }
  }

  /** Validates the next stored chunk. After the last one, records that the accounts are valid. */
  void validateNextChunk() {
    List<StatePart> parts = unchecked.orElseGet(() -> download.partsIfComplete().orElseThrow());
    if (parts.isEmpty()) {
      invalid = check.checkFinalCount();
      valid = invalid.isEmpty();
      if (valid) {
        files.markValidated(wanted.named());
      }
      return;
    }
    AccountsCheck known = admitted.get(parts.getFirst());
    if (known != null && download.isProven(parts.getFirst())) {
      invalid = check.addTotals(known);
      unchecked = Optional.of(parts.subList(1, parts.size()));
      return;
    }
    Optional<StateChunk> chunk = download.readChunkOrRefetch(parts.getFirst());
    if (chunk.isEmpty()) {
      unchecked = Optional.empty();
      check = newCheck();
    } else {
      invalid =
          download
              .verifyChunkPosition(parts.getFirst(), chunk.get())
              .or(() -> check.checkAndCount(chunk.get()));
      unchecked = Optional.of(parts.subList(1, parts.size()));
    }
  }

  private long allowedBytes() {
    return ProposalBudget.maxAccountBytes(maxEntries());
  }

  /** A receipt is as large as two accounts. The budget of a proposal has no room for receipts. */
  private long maxEntries() {
    long receipts = wanted.budgeted() ? 0 : wanted.named().receipts();
    return LongMath.saturatedAdd(wanted.named().count(), LongMath.saturatedMultiply(2, receipts));
  }

  private AccountsCheck newCheck() {
    return new AccountsCheck(wanted.named());
  }
}
