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
 * The accounts of a genesis in a file of any length, {@code ADDRESS=CREDITS} in each line.
 *
 * @param more accounts beside those in the file
 */
public record AccountsFile(NetworkId network, Path file, List<GenesisAccount> more) {
  /** Where {@link #divide} leaves the chunks. */
  public static final String STATE = "state";

  /** Most credits have 18 digits, so that each amount fits a balance. */
  private static final String CREDITS = "[0-9]{1,18}";

  /**
   * Parses one account.
   *
   * @param where the option, or file and line, for the message when it is none
   */
  static GenesisAccount parse(NetworkId network, String where, String text) {
    int at = text.indexOf('=');
    if (at < 0 || !text.substring(at + 1).matches(CREDITS)) {
      throw OperatorError.usage(where, "'" + text + "'", "ADDRESS=CREDITS");
    }
    try {
      return new GenesisAccount(
          Address.parse(network, text.substring(0, at)).key(),
          Digits.toLong(text.substring(at + 1)));
    } catch (IllegalArgumentException e) {
      throw new OperatorError(ExitCode.USAGE, where + ": " + e.getMessage());
    }
  }

  /** Writes the accounts in chunks to a folder, and returns what proves them. */
  AccountsRoot divide(ScratchFolder scratch, ProgressLine progress) throws IOException {
    if (Files.isDirectory(file)) {
      throw OperatorError.usage(file.toString(), "a directory", "a file of accounts");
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
        throw OperatorError.usage(file.toString(), "no accounts", "at least one");
      }
      files.write(outline);
      AccountsRoot accounts = new AccountsRoot(outline.root(), outline.entries());
      files.checked(network, accounts);
      return accounts;
    }
  }

  /** A byte that is no UTF-8 is replaced, and its line is named as one that is no account. */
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

  /** The sorted accounts as entries of a state, each owner once and not more than there can be. */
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
                    where(Math.max(before.line(), next.line())),
                    "the account of " + where(Math.min(before.line(), next.line())) + " again",
                    "each once");
              });
      if (next.balance() > Long.MAX_VALUE - supply) {
        throw OperatorError.usage(
            file.toString(), "balances of more than 2^63 - 1 together", "less");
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
