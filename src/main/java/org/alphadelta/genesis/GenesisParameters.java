package org.alphadelta.genesis;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * One chain's parameter file: the input of its genesis, except the links to other genesis blocks.
 * The file is its canonical bytes, named by {@link #cid}.
 *
 * @param accounts those that stand here, sorted by owner, each owner once
 * @param stored those that do not; then none stands here
 */
public record GenesisParameters(
    NetworkId network,
    int generation,
    ChainKind kind,
    ChainParameters chain,
    long deltaMinAlphaBlocks,
    Committee committee,
    List<GenesisAccount> accounts,
    Optional<AccountsRoot> stored)
    implements Canonical {
  /** Most accounts that stand in the parameters, so many as a parameter file has room for. */
  public static final int MAX_ACCOUNTS = 200_000;

  public static final Codec<GenesisParameters> CODEC =
      Codec.of(
          "genesis parameters",
          Genesis.MAX_BYTES,
          Field.of(1, "network", NetworkId.TYPE, GenesisParameters::network),
          Field.of(2, "generation", FieldType.UINT32, GenesisParameters::generation),
          Field.of(3, "kind", ChainKind.TYPE, GenesisParameters::kind),
          Field.of(4, "chain", FieldType.message(ChainParameters.CODEC), GenesisParameters::chain),
          Field.of(
              5,
              "delta_min_alpha_blocks",
              FieldType.UINT64,
              GenesisParameters::deltaMinAlphaBlocks),
          Field.of(
              6, "committee", FieldType.message(Committee.CODEC), GenesisParameters::committee),
          Field.list(
              7,
              "accounts",
              MAX_ACCOUNTS,
              FieldType.message(GenesisAccount.CODEC),
              GenesisParameters::accounts),
          Field.optional(
              8,
              "stored_accounts",
              FieldType.message(AccountsRoot.CODEC),
              GenesisParameters::stored),
          GenesisParameters::new);

  public GenesisParameters {
    GenesisHeader.requireNotNegative(generation, deltaMinAlphaBlocks);
    Ascending.require("each account stands once", accounts, GenesisAccount::owner);
    accounts = List.copyOf(accounts);
    if (stored.isPresent() && !accounts.isEmpty()) {
      throw new IllegalArgumentException(
          "found "
              + accounts.size()
              + " accounts beside "
              + stored.get()
              + ", expected one of both");
    }
  }

  /**
   * Sorts the accounts.
   *
   * @throws IllegalArgumentException when an owner is named twice, or a number is impossible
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
        Optional.empty());
  }

  /** The same parameters with accounts that do not stand in them. */
  public GenesisParameters with(AccountsRoot others) {
    Optional<AccountsRoot> root = Optional.of(others);
    return new GenesisParameters(
        network, generation, kind, chain, deltaMinAlphaBlocks, committee, List.of(), root);
  }

  public Cid cid() {
    return Cid.ofContent(canonical());
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
