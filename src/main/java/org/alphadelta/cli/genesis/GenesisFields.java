package org.alphadelta.cli.genesis;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.AccountTotals;

/**
 * Flattens the genesis blocks of Alpha and Delta into named fields in a fixed order, for display
 * and comparison.
 */
final class GenesisFields {
  private static final String ABSENT = "absent";

  private GenesisFields() {}

  record Difference(String field, String a, String b) {}

  static Map<String, String> of(GenesisPair pair) {
    Map<String, String> fields = new LinkedHashMap<>();
    for (ChainKind kind : ChainKind.values()) {
      addGenesisFields(fields, kind + ".", pair.of(kind));
    }
    return fields;
  }

  /**
   * Compares two sets of genesis blocks field by field. Returns the fields that differ or that
   * exist on only one side.
   */
  static List<Difference> differences(GenesisPair a, GenesisPair b) {
    Map<String, String> left = of(a);
    Map<String, String> right = of(b);
    List<Difference> differences = new ArrayList<>();
    left.forEach(
        (name, value) -> {
          String other = right.getOrDefault(name, ABSENT);
          if (!other.equals(value)) {
            differences.add(new Difference(name, value, other));
          }
        });
    right.forEach(
        (name, value) -> {
          if (!left.containsKey(name)) {
            differences.add(new Difference(name, ABSENT, value));
          }
        });
    return differences;
  }

  /** Returns the number of accounts and the supply, as far as they are known. */
  static Map<String, String> accountTotalFields(
      GenesisParameters chain, Optional<AccountTotals> totals) {
    String otherwise = chain.inherits() ? "inherited" : "unknown";
    Optional<Long> count =
        totals.map(AccountTotals::accounts).or(() -> chain.stored().map(AccountsRoot::count));
    return ImmutableMap.of(
        chain.kind() + ".accounts_count",
        count.map(String::valueOf).orElse(otherwise),
        chain.kind() + ".supply",
        totals.map(sum -> String.valueOf(sum.supply())).orElse(otherwise));
  }

  static Map<String, String> of(GenesisParameters parameters) {
    Map<String, String> fields = new LinkedHashMap<>();
    String prefix = parameters.kind() + ".";
    fields.put(prefix + "network", parameters.network().label());
    fields.put(prefix + "generation", String.valueOf(parameters.generation()));
    fields.put(prefix + "delta_min_alpha_blocks", String.valueOf(parameters.deltaMinAlphaBlocks()));
    addParameterFields(fields, prefix, parameters);
    return fields;
  }

  private static void addGenesisFields(Map<String, String> fields, String prefix, Genesis genesis) {
    GenesisHeader header = genesis.header();
    fields.put(prefix + "hash", genesis.hash().hex());
    fields.put(prefix + "network", header.network().label());
    fields.put(prefix + "generation", String.valueOf(header.generation()));
    fields.put(prefix + "predecessor", header.predecessor().map(Hash::hex).orElse("none"));
    fields.put(prefix + "state_root", header.stateRoot().hex());
    fields.put(prefix + "delta_min_alpha_blocks", String.valueOf(header.deltaMinAlphaBlocks()));
    header.anchor().ifPresent(a -> fields.put(prefix + "anchor", a.height() + " " + a.hash()));
    addParameterFields(fields, prefix, genesis.parameters());
  }

  private static void addParameterFields(
      Map<String, String> fields, String prefix, GenesisParameters parameters) {
    ChainParameters chain = parameters.chain();
    fields.put(prefix + "params_hash", parameters.cid().toString());
    for (Parameter one : Parameter.values()) {
      fields.put(prefix + one.key(), String.valueOf(one.value(chain)));
    }
    parameters
        .committee()
        .members()
        .forEach(
            m ->
                fields.put(
                    prefix + "committee." + new Address(parameters.network(), m.key()),
                    m.role().label()
                        + m.name().map(name -> ", named " + name).orElse("")
                        + m.retiredFirstKey().map(first -> ", first key " + first).orElse("")));
    fields.put(prefix + "inherits_accounts", String.valueOf(parameters.inherits()));
    parameters
        .stored()
        .ifPresent(
            accounts -> {
              fields.put(prefix + "accounts_root", accounts.root().hex());
              fields.put(prefix + "accounts_count", String.valueOf(accounts.count()));
            });
    parameters
        .relaunchSourceBlock()
        .ifPresent(
            old -> {
              fields.put(prefix + "restart_genesis", old.chain().genesis().hex());
              fields.put(prefix + "restart_block", old.block().height() + " " + old.block().hash());
              fields.put(prefix + "receipts_count", String.valueOf(old.receipts()));
            });
    parameters
        .accounts()
        .forEach(
            a ->
                fields.put(
                    prefix + "account." + new Address(parameters.network(), a.owner()),
                    String.valueOf(a.balance())));
  }
}
