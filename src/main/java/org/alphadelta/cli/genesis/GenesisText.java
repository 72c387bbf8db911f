package org.alphadelta.cli.genesis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.alphadelta.cli.Table;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Parameter;
import org.alphadelta.node.api.json.ChainApi;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.ledger.state.AccountTotals;

/**
 * Describes a genesis in words. A value appears once, unless Alpha and Delta differ in it.
 *
 * @param chains the parameters of one chain, or of Alpha and then Delta
 * @param totals the totals of each chain's accounts, where they are known
 */
record GenesisText(List<GenesisParameters> chains, List<Optional<AccountTotals>> totals) {
  private record Row(String label, String value) {}

  static String describeSizeAndFaultTolerance(Committee committee) {
    return committee.size()
        + ", faults tolerated: "
        + ChainApi.formatTolerance(committee.toleratedFaults());
  }

  Table toTable() {
    Table table = new Table();
    Stream.of(
            valueRows("network", one -> one.network() + " g" + one.generation()),
            sharedOrPerChainRows(GenesisText::validatorRows),
            valueRows(
                "block interval",
                one -> Quantities.formatNumber(one.chain().blockIntervalMillis()) + " ms"),
            valueRows(
                "minimum block interval",
                one -> Quantities.formatNumber(one.chain().minBlockIntervalMillis()) + " ms"),
            periodRows("voting period", one -> one.chain().votingPeriod(), ""),
            periodRows(
                "notice", one -> one.chain().notice(), ", at least, from a vote to its effect"),
            periodRows("freeze", one -> one.chain().freeze(), ", from readiness to an upgrade"),
            periodRows(
                "horizon",
                one -> one.chain().horizon(),
                ", at most, from a proposal to an upgrade"),
            periodRows(
                "resubmission pause",
                one -> one.chain().resubmissionPause(),
                ", before a proposer's next proposal"),
            periodRows("Delta starts after", GenesisParameters::deltaMinAlphaBlocks, ""),
            valueRows(
                "fee of a transfer", one -> Quantities.formatCredits(one.chain().transferFee())),
            valueRows(
                "fee of a memo byte", one -> Quantities.formatCredits(one.chain().memoByteFee())),
            valueRows(
                "fee of a new account",
                one -> Quantities.formatCredits(one.chain().newAccountFee())),
            valueRows("block size limit", one -> Parameter.MAX_BLOCK_BYTES.format(one.chain())),
            valueRows("version of the rules", one -> Parameter.RULES_VERSION.format(one.chain())),
            sharedOrPerChainRows(GenesisText::relaunchRows),
            sharedOrPerChainRows(this::accountRows))
        .flatMap(List::stream)
        .forEach(row -> table.row(row.label(), row.value()));
    return table;
  }

  private static List<Row> validatorRows(GenesisParameters chain) {
    Committee committee = chain.committee();
    List<Row> lines = new ArrayList<>();
    lines.add(new Row("validators", describeSizeAndFaultTolerance(committee)));
    committee.members().stream()
        .map(
            member ->
                new Row(
                    "  " + member.role().label(),
                    member.label(chain.network())
                        + member.retiredFirstKey().map(first -> ", first key " + first).orElse("")))
        .sorted(Comparator.comparing(Row::label).thenComparing(Row::value))
        .forEach(lines::add);
    lines.add(new Row("governors", committee.governorBound().summary()));
    committee
        .governorBound()
        .singleGovernorWarning(committee.size())
        .ifPresent(why -> lines.add(new Row("warning", why)));
    return lines;
  }

  private static List<Row> relaunchRows(GenesisParameters chain) {
    return chain.relaunchSourceBlock().stream()
        .flatMap(
            old ->
                Stream.of(
                    new Row("relaunches", old.chain() + " after block " + old.block().height()),
                    new Row("  block hash", old.block().hash().hex()),
                    new Row("  receipts", Quantities.formatNumber(old.receipts()))))
        .toList();
  }

  private List<Row> accountRows(GenesisParameters chain) {
    return Stream.concat(
            Stream.of(new Row("accounts", describeAccountTotals(chain))),
            balanceRows(chain).stream())
        .toList();
  }

  private String describeAccountTotals(GenesisParameters chain) {
    if (chain.inherits()) {
      return "inherited from the chain that this one replaces";
    }
    long count = chain.stored().map(AccountsRoot::count).orElse((long) chain.accounts().size());
    return Quantities.formatNumber(count)
        + totals
            .get(chains.indexOf(chain))
            .map(sum -> ", with a supply of " + Quantities.formatCredits(sum.supply()))
            .orElse(", with an unknown supply");
  }

  private static List<Row> balanceRows(GenesisParameters chain) {
    if (chain.stored().isPresent()) {
      return List.of(new Row("  Merkle root", chain.stored().get().root().hex()));
    }
    Map<PublicKey, String> labels = new TreeMap<>();
    chain
        .committee()
        .members()
        .forEach(member -> labels.put(member.key(), member.label(chain.network())));
    return chain.accounts().stream()
        .map(
            account ->
                new Row(
                    "  balance",
                    labels.getOrDefault(
                            account.owner(),
                            new Address(chain.network(), account.owner()).toString())
                        + ": "
                        + Quantities.formatCredits(account.balance())))
        .sorted(Comparator.comparing(Row::label).thenComparing(Row::value))
        .toList();
  }

  /** Periods are counted in Alpha blocks on both chains. */
  private List<Row> periodRows(
      String label, ToLongFunction<GenesisParameters> blocks, String meaning) {
    long interval = chains.getFirst().chain().blockIntervalMillis();
    return valueRows(
        label,
        one -> Quantities.formatBlocksWithDuration(blocks.applyAsLong(one), interval) + meaning);
  }

  private List<Row> valueRows(String label, Function<GenesisParameters, String> value) {
    return sharedOrPerChainRows(chain -> List.of(new Row(label, value.apply(chain))));
  }

  private List<Row> sharedOrPerChainRows(Function<GenesisParameters, List<Row>> rows) {
    List<Row> first = rows.apply(chains.getFirst());
    return first.equals(rows.apply(chains.getLast()))
        ? first
        : chains.stream()
            .flatMap(
                chain ->
                    rows.apply(chain).stream()
                        .map(
                            row ->
                                new Row(row.label(), row.value() + " (on " + chain.kind() + ")")))
            .toList();
  }
}
