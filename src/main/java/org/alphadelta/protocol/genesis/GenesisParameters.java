package org.alphadelta.protocol.genesis;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The content of a chain's parameter file, from which its genesis is generated. The file holds the
 * canonical encoding of this record and is identified by {@link #cid}.
 *
 * @param accounts the accounts listed in the file, sorted by owner and without duplicates
 * @param stored a reference to accounts that are stored separately; if present, {@code accounts} is
 *     empty
 * @param inherits whether the chain starts from the accounts that its predecessor has at the
 *     upgrade (see {@link Inheritance}); if so, there are neither listed nor stored accounts
 */
@Encoded(maxBytes = GenesisParameters.MAX_FILE_BYTES)
public record GenesisParameters(
    @Field(1) NetworkId network,
    @Field(2) int generation,
    @Field(3) ChainKind kind,
    @Field(4) ChainParameters chain,
    @Field(5) long deltaMinAlphaBlocks,
    @Field(6) Committee committee,
    @Field(value = 7, max = MAX_ACCOUNTS) List<GenesisAccount> accounts,
    @Field(value = 8, name = "stored_accounts") Optional<AccountsRoot> stored,
    @Field(value = 9, name = "inherits_accounts") boolean inherits)
    implements Canonical {
  /**
   * The maximum size of a parameter file in bytes. Peers exchange the file in one frame, and it is
   * the largest block that IPFS exchanges. It holds about 50,000 accounts.
   */
  public static final int MAX_FILE_BYTES = 2 << 20;

  /** More accounts than this never fit in a parameter file. */
  private static final int MAX_ACCOUNTS = 60_000;

  public static final Codec<GenesisParameters> CODEC = Codec.of(GenesisParameters.class);

  public GenesisParameters {
    GenesisHeader.requireNotNegative(generation, deltaMinAlphaBlocks);
    Ascending.require("each account must be listed once", accounts, GenesisAccount::owner);
    accounts = List.copyOf(accounts);
    checkArgument(
        committee.parameters().isEmpty(), "the committee of a genesis must not carry parameters");

    if (stored.isPresent() && !accounts.isEmpty()) {
      throw new IllegalArgumentException(
          lenientFormat(
              "found %s listed accounts as well as %s, expected either a list or a root",
              accounts.size(), stored.get()));
    }
    if (inherits && (stored.isPresent() || !accounts.isEmpty())) {
      throw new IllegalArgumentException(
          "a genesis that inherits its accounts cannot have accounts of its own");
    }
  }

  /**
   * Creates parameters from accounts in any order.
   *
   * @throws IllegalArgumentException if an owner occurs twice or a number is out of range
   */
  public static GenesisParameters of(
      NetworkId network,
      int generation,
      ChainKind kind,
      ChainParameters chain,
      long deltaMinAlphaBlocks,
      Committee committee,
      Collection<GenesisAccount> accounts) {
    return new GenesisParameters(
        network,
        generation,
        kind,
        chain,
        deltaMinAlphaBlocks,
        committee,
        Ascending.sorted(accounts, GenesisAccount::owner),
        Optional.empty(),
        false);
  }

  /**
   * Returns these parameters with the account list replaced by a reference to separately stored
   * accounts.
   */
  public GenesisParameters with(AccountsRoot others) {
    Optional<AccountsRoot> root = Optional.of(others);
    return new GenesisParameters(
        network, generation, kind, chain, deltaMinAlphaBlocks, committee, List.of(), root, false);
  }

  /** Returns these parameters with their accounts replaced by those of the predecessor. */
  public GenesisParameters withInheritedAccounts() {
    return new GenesisParameters(
        network,
        generation,
        kind,
        chain,
        deltaMinAlphaBlocks,
        committee,
        List.of(),
        Optional.empty(),
        true);
  }

  /** Returns the refusal of a parameter file of this size, which is above the limit. */
  public static Rejection tooLarge(long bytes) {
    return Rejection.of(
        "parameters-too-large",
        lenientFormat(
            "The parameter file has %s bytes, and the limit is %s (2 MiB). Give the accounts to"
                + " 'adn genesis create --accounts FILE', which puts only their root in the file.",
            bytes, MAX_FILE_BYTES));
  }

  /**
   * Returns a key's balance in credits, or empty if the accounts are inherited or stored
   * separately.
   */
  public Optional<Long> listedBalance(PublicKey owner) {
    if (inherits || stored.isPresent()) {
      return Optional.empty();
    }
    int at =
        Collections.binarySearch(
            accounts, new GenesisAccount(owner, 0), Comparator.comparing(GenesisAccount::owner));
    return Optional.of(at < 0 ? 0 : accounts.get(at).balance());
  }

  /** Returns the old chain's last block, if this genesis restarts a network. */
  public Optional<AccountsRoot.Restart> relaunchSourceBlock() {
    return stored.flatMap(AccountsRoot::restart);
  }

  public Cid cid() {
    return Cid.ofContent(canonical());
  }
}
