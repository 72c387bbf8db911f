package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.CharMatcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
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
 * A text file of genesis accounts, with one {@code ADDRESS=CREDITS} per line. It can have any
 * length. It may have empty lines, comments from {@code #} to the end of a line, blanks around both
 * parts, any kind of line ending and a UTF-8 byte order mark.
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
  private static final BigInteger MAX_CREDITS = BigInteger.valueOf(Long.MAX_VALUE);

  private static final CharMatcher BLANK = CharMatcher.whitespace().or(CharMatcher.is('\uFEFF'));

  /**
   * Parses one {@code ADDRESS=CREDITS}. Fails with exit code 2 if it is malformed or the amount is
   * too large.
   *
   * @param where the option, or the file and line, for the error message
   */
  public static GenesisAccount parse(NetworkId network, String where, String text) {
    int at = text.indexOf('=');
    String amount = BLANK.trimFrom(text.substring(at + 1));
    if (at < 0 || !amount.matches("[0-9]+")) {
      throw OperatorError.usage(where + ": '" + text + "' must have the form ADDRESS=CREDITS.");
    }
    BigInteger credits = new BigInteger(amount);
    if (credits.compareTo(MAX_CREDITS) > 0) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the amount %s is too large. The limit is %s credits.",
              where, amount, MAX_CREDITS));
    }
    String address = BLANK.trimFrom(text.substring(0, at));
    try {
      return new GenesisAccount(Address.parse(network, address).key(), credits.longValue());
    } catch (IllegalArgumentException e) {
      String advice =
          Address.ofAnyNetwork(address)
              .map(
                  other ->
                      ". If all addresses are of that network, add --addresses-of "
                          + other.network()
                          + ".")
              .orElse("");
      throw OperatorError.usage(where + ": " + e.getMessage() + advice);
    }
  }

  /**
   * Returns {@code sum} plus the account's balance. Fails with exit code 2 if that is too large.
   *
   * @param where the option, or the file and line, for the error message
   */
  public static long addBalance(long sum, GenesisAccount account, String where) {
    if (account.balance() > Long.MAX_VALUE - sum) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: with this amount, the sum of all balances is too large. The limit is %s credits.",
              where, MAX_CREDITS));
    }
    return sum + account.balance();
  }

  /**
   * Splits the genesis accounts into chunk files in the scratch directory. Returns the Merkle root
   * and the number of the accounts.
   */
  public AccountsRoot writeChunks(ScratchFolder scratch, ProgressDisplay progress)
      throws IOException {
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
      readInto(sorter, progress);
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
      return accounts;
    }
  }

  /**
   * Adds the account on each line of the file to the sorter. Invalid UTF-8 bytes are decoded as
   * replacement characters, so that the error reports a malformed account with its line number.
   */
  private void readInto(AccountSorter sorter, ProgressDisplay progress) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      long number = 0;
      long sum = more.stream().mapToLong(GenesisAccount::balance).sum();
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        progress.showCount(number, "lines read");
        int comment = line.indexOf('#');
        String text = BLANK.trimFrom(comment < 0 ? line : line.substring(0, comment));
        if (text.indexOf('\0') >= 0) {
          throw OperatorError.usage(
              describeLocation(number)
                  + ": this is not UTF-8 text. Save the file as UTF-8, not UTF-16.");
        }
        if (!text.isEmpty()) {
          GenesisAccount account = parse(network, describeLocation(number), text);
          sum = addBalance(sum, account, describeLocation(number));
          add(account, number, sorter);
        }
      }
    }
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
