package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.CharMatcher;
import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.Room;

/**
 * A file of genesis accounts, which can have any length; {@link AccountRows} has its forms.
 *
 * @param network the one whose prefix the addresses have
 * @param more additional accounts from the command line
 */
public record AccountsFile(NetworkId network, Path file, List<GenesisAccount> more) {
  /**
   * The subdirectory in which {@link #writeChunks} stores the genesis accounts, split into chunk
   * files.
   */
  public static final String STATE = "state";

  /** An amount, and the sum of all amounts, must fit in a {@code long}. */
  private static final long MAX_CREDITS = Long.MAX_VALUE;

  /**
   * Parses one {@code ADDRESS=CREDITS}. Fails with exit code 2 if it is malformed or the amount is
   * too large.
   *
   * @param where the option, or the file and line, for the error message
   */
  public static GenesisAccount parse(NetworkId network, String where, String text) {
    int at = text.indexOf('=');
    if (at < 0) {
      throw OperatorError.usage(where + ": '" + text + "' must have the form ADDRESS=CREDITS.");
    }
    return parse(
        network, () -> where, text.substring(0, at).strip(), text.substring(at + 1).strip());
  }

  static GenesisAccount parse(
      NetworkId network, Supplier<String> where, String address, String amount) {
    return new GenesisAccount(parseOwner(network, where, address), parseCredits(where, amount));
  }

  /** Takes only digits. In some countries, 1,000 and 1.000 are one, and in others a thousand. */
  private static long parseCredits(Supplier<String> where, String amount) {
    if (amount.isEmpty() || !CharMatcher.inRange('0', '9').matchesAllOf(amount)) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the amount '%s' %s",
              where.get(),
              amount,
              amount.matches("[0-9.,]+[eE][-+]?[0-9]+")
                  ? "has an exponent, so a spreadsheet may have rounded it. Write all its digits."
                  : "is not a whole number of credits. Write only digits, without separators or decimals."));
    }
    Long credits = Longs.tryParse(amount);
    if (credits == null) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the amount %s is too large. The limit is %s credits.",
              where.get(), amount, MAX_CREDITS));
    }
    return credits;
  }

  private static PublicKey parseOwner(NetworkId network, Supplier<String> where, String address) {
    try {
      return Address.parse(network, address).key();
    } catch (IllegalArgumentException e) {
      String advice =
          Address.ofAnyNetwork(address)
              .map(
                  other ->
                      ". If all addresses are of that network, add --addresses-of "
                          + other.network()
                          + ".")
              .orElse("");
      throw OperatorError.usage(where.get() + ": " + e.getMessage() + advice);
    }
  }

  /**
   * Returns {@code sum} plus the account's balance. Fails with exit code 2 if that is too large.
   *
   * @param where the option, or the file and line, for the error message
   */
  public static long addBalance(long sum, GenesisAccount account, Supplier<String> where) {
    if (account.balance() > Long.MAX_VALUE - sum) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: with this amount, the sum of all balances is too large. The limit is %s credits.",
              where.get(), MAX_CREDITS));
    }
    return sum + account.balance();
  }

  /**
   * Splits the genesis accounts into chunk files in the scratch directory. Returns the Merkle root
   * and the number of the accounts. {@code notes} is told the skipped rows, the number and the sum.
   */
  public AccountsRoot writeChunks(
      ScratchFolder scratch, ProgressDisplay progress, Consumer<String> notes) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file + " is a directory. Give the path of an accounts file.");
    }
    // The sorted runs and the chunks each take less than the text.
    new Room()
        .addRequiredSpace(scratch.path().resolve(STATE), 2 * file.toFile().length())
        .requireFreeSpace();
    try (AccountSorter sorter = new AccountSorter(scratch.path())) {
      for (GenesisAccount account : more) {
        add(account, 0, sorter);
      }
      long sum = readInto(sorter, progress, notes);
      StateFiles files = new StateFiles(new FileDisk(), scratch.path().resolve(STATE));
      StateOutline outline =
          StatePartitioner.divide(new Leaves(sorter.mergeRuns(), progress), files::write);
      if (outline.countEntries() == 0) {
        throw OperatorError.usage(
            file + " has no accounts. Add at least one line of the form ADDRESS=CREDITS.");
      }
      files.write(outline);
      AccountsRoot accounts = new AccountsRoot(outline.root(), outline.countEntries());
      files.markValidated(accounts);
      progress.erase();
      notes.accept(
          lenientFormat(
              "read %s with %s in all, for each chain",
              Quantities.formatCount(outline.countEntries(), "account"),
              Quantities.formatCredits(sum)));
      return accounts;
    }
  }

  /** Adds the file's accounts to the sorter, and returns the sum of all balances. */
  private long readInto(AccountSorter sorter, ProgressDisplay progress, Consumer<String> notes)
      throws IOException {
    long sum = more.stream().mapToLong(GenesisAccount::balance).sum();
    try (AccountRows rows = AccountRows.open(file, network, notes)) {
      for (Optional<GenesisAccount> next = rows.next(); next.isPresent(); next = rows.next()) {
        progress.showCount(rows.line(), "lines read");
        sum = addBalance(sum, next.get(), rows::describeLine);
        add(next.get(), rows.line(), sorter);
      }
    }
    return sum;
  }

  private void add(GenesisAccount account, long line, AccountSorter sorter) throws IOException {
    Hash path = Sha256.plain(account.owner().bytes());
    sorter.add(new AccountSorter.Account(path, account.owner(), account.balance(), line));
  }

  private String describeLocation(long line) {
    return line == 0 ? "--account" : file + " line " + line;
  }

  /** Converts the sorted accounts to state tree leaves. Rejects a duplicate address. */
  private final class Leaves implements Iterator<Leaf> {
    private final Iterator<AccountSorter.Account> sorted;
    private final ProgressDisplay progress;
    private Optional<AccountSorter.Account> last = Optional.empty();
    private long count;

    Leaves(Iterator<AccountSorter.Account> sorted, ProgressDisplay progress) {
      this.sorted = sorted;
      this.progress = progress;
    }

    @Override
    public boolean hasNext() {
      return sorted.hasNext();
    }

    @Override
    public Leaf next() {
      AccountSorter.Account next = sorted.next();
      last.filter(before -> before.path().equals(next.path()))
          .ifPresent(
              before -> {
                throw OperatorError.usage(
                    describeLocation(Math.max(before.line(), next.line()))
                        + ": this address is already given in "
                        + describeLocation(Math.min(before.line(), next.line()))
                        + ". List each address once.");
              });
      last = Optional.of(next);
      progress.showCount(++count, "accounts written");
      return Leaf.of(next.owner().bytes(), new Account(next.balance(), 0).canonical());
    }
  }
}
