package org.alphadelta.cli.genesis;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePartitioner;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;

/**
 * A text file of genesis accounts, with one {@code ADDRESS=CREDITS} per line. It can have any
 * length.
 *
 * @param more additional accounts from the command line
 */
public record AccountsFile(NetworkId network, Path file, List<GenesisAccount> more) {
  /**
   * The subdirectory in which {@link #divide} stores the genesis accounts, split into chunk files.
   */
  public static final String STATE = "state";

  /** An amount has at most 18 digits, so that it always fits in a {@code long}. */
  private static final String CREDITS = "[0-9]{1,18}";

  /**
   * Parses one {@code ADDRESS=CREDITS}. Fails with exit code 2 if it is malformed.
   *
   * @param where the option, or the file and line, for the error message
   */
  static GenesisAccount parse(NetworkId network, String where, String text) {
    int at = text.indexOf('=');
    if (at < 0 || !text.substring(at + 1).matches(CREDITS)) {
      throw OperatorError.usage(where + ": '" + text + "' must have the form ADDRESS=CREDITS.");
    }
    try {
      return new GenesisAccount(
          Address.parse(network, text.substring(0, at)).key(),
          Digits.toLong(text.substring(at + 1)));
    } catch (IllegalArgumentException e) {
      throw new OperatorError(ExitCode.USAGE, where + ": " + e.getMessage());
    }
  }

  /**
   * Splits the genesis accounts into chunk files in the scratch directory. Returns the Merkle root
   * and the number of the accounts.
   */
  AccountsRoot divide(ScratchFolder scratch, ProgressLine progress) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file + " is a directory. Give the path of an accounts file.");
    }
    try (AccountSorter sorter = new AccountSorter(scratch.path())) {
      for (GenesisAccount account : more) {
        add(account, 0, sorter);
      }
      read(sorter, progress);
      StateFiles files = new StateFiles(new FileDisk(), scratch.path().resolve(STATE));
      StateOutline outline =
          StatePartitioner.divide(new Leaves(sorter.sorted(), progress), files::write);
      if (outline.entries() == 0) {
        throw OperatorError.usage(
            file + " has no accounts. Add at least one line of the form ADDRESS=CREDITS.");
      }
      files.write(outline);
      AccountsRoot accounts = new AccountsRoot(outline.root(), outline.entries());
      files.checked(network, accounts);
      return accounts;
    }
  }

  /**
   * Adds the account on each line of the file to the sorter. Invalid UTF-8 bytes are decoded as
   * replacement characters, so that the error reports a malformed account with its line number.
   */
  private void read(AccountSorter sorter, ProgressLine progress) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      long number = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        number++;
        progress.count(number, "accounts read");
        add(parse(network, where(number), line), number, sorter);
      }
    }
  }

  private void add(GenesisAccount account, long line, AccountSorter sorter) throws IOException {
    Hash path = Sha256.plain(Bytes.utf8(new Address(network, account.owner()).toString()));
    sorter.add(new AccountSorter.Account(path, account.owner(), account.balance(), line));
  }

  private String where(long line) {
    return line == 0 ? "--account" : file + " line " + line;
  }

  /**
   * Converts the sorted accounts to state tree leaves. Rejects a duplicate address and a total
   * balance that overflows.
   */
  private final class Leaves implements Iterator<Leaf> {
    private final Iterator<AccountSorter.Account> sorted;
    private final ProgressLine progress;
    private Optional<AccountSorter.Account> last = Optional.empty();
    private long supply;
    private long count;

    Leaves(Iterator<AccountSorter.Account> sorted, ProgressLine progress) {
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
                    where(Math.max(before.line(), next.line()))
                        + ": this address is already given in "
                        + where(Math.min(before.line(), next.line()))
                        + ". List each address once.");
              });
      if (next.balance() > Long.MAX_VALUE - supply) {
        throw OperatorError.usage(
            file + ": the balances add up to more than 2^63 - 1 credits. Reduce them.");
      }
      supply += next.balance();
      last = Optional.of(next);
      progress.count(++count, "accounts written");
      return Leaf.of(
          Bytes.utf8(new Address(network, next.owner()).toString()),
          new Account(next.balance(), 0).canonical());
    }
  }
}
