package org.alphadelta.node.api.routes;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.node.api.json.ChainApi.CommitteeJson;
import org.alphadelta.node.api.json.Consequences;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.node.api.json.GovernanceApi.ChainChangesJson;
import org.alphadelta.node.api.json.GovernanceApi.ChangesJson;
import org.alphadelta.node.api.json.GovernanceApi.TargetChainJson;
import org.alphadelta.node.api.json.GovernanceApi.TermsJson;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.state.AccountTotals;

/**
 * Compares a proposal's parameter files with its source chains. A file can have 2 MiB, so each is
 * decoded once, and only its summary is kept. Thread-safe.
 */
final class ProposalChanges {
  /** More than two files for each member of a large committee. A summary has about 200 bytes. */
  private static final int CACHED_FILES = 4_096;

  private final Function<Cid, Optional<Bytes>> files;

  /** The summary for each proposed header, which is empty if the header's file is unusable. */
  private final Cache<GenesisHeader, Optional<TargetChainJson>> summaries =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(CACHED_FILES).build();

  /** Takes the function that reads a stored parameter file. */
  ProposalChanges(Function<Cid, Optional<Bytes>> files) {
    this.files = files;
  }

  /**
   * Compares a proposal with its voters and the parameters under which they vote. May wait for the
   * disk.
   */
  ChangesJson compare(Proposal proposal, Committee voters, Genesis alpha, Optional<Genesis> delta) {
    ProposalTerms terms = proposal.terms();
    Function<Genesis, ChainParameters> inForce =
        genesis -> voters.parametersOr(genesis.parameters().chain());
    CommitteeJson members = CommitteeJson.of(terms.sourceNetwork(), voters);
    ChainChangesJson ofAlpha =
        compareChain(Optional.of(alpha).map(inForce), terms.alphaHeader(), terms.alphaParams());
    var known =
        new Consequences.Comparison(
            members.members(),
            Optional.empty(),
            Optional.empty(),
            ofAlpha.target().map(TargetChainJson::parameters));
    return new ChangesJson(
        proposal.id(),
        inherits(terms.alphaHeader()),
        members,
        alpha.header().deltaMinAlphaBlocks(),
        ofAlpha,
        compareChain(delta.map(inForce), terms.deltaHeader(), terms.deltaParams()),
        new Consequences(TermsJson.of(terms), Optional.of(known), key -> false).sentences());
  }

  /** Compares one chain. {@code file} is the parameter file that {@code target} names. */
  ChainChangesJson compareChain(Optional<ChainParameters> source, GenesisHeader target, Cid file) {
    Optional<ParametersJson> old = source.map(ParametersJson::of);
    return Optional.ofNullable(summaries.getIfPresent(target))
        .or(() -> files.apply(file).map(content -> summarizeAndCache(target, content)))
        .map(found -> new ChainChangesJson(old, found.isPresent() ? "stored" : "unusable", found))
        .orElseGet(() -> new ChainChangesJson(old, "missing", Optional.empty()));
  }

  private Optional<TargetChainJson> summarizeAndCache(GenesisHeader target, Bytes content) {
    Optional<TargetChainJson> summary =
        GenesisParameters.CODEC
            .decode(content)
            .toOptional()
            .filter(parameters -> matchesHeader(parameters, target))
            .map(ProposalChanges::summary);
    summaries.put(target, summary);
    return summary;
  }

  /** The chain checks only the header, so a proposer can name a file that says something else. */
  private static boolean matchesHeader(GenesisParameters file, GenesisHeader header) {
    return file.network() == header.network()
        && file.generation() == header.generation()
        && file.kind() == header.kind()
        && file.deltaMinAlphaBlocks() == header.deltaMinAlphaBlocks()
        && file.committee().hash().equals(header.committee())
        && file.inherits() == inherits(header);
  }

  private static boolean inherits(GenesisHeader header) {
    return header.stateRoot().equals(GenesisHeader.INHERITED);
  }

  private static TargetChainJson summary(GenesisParameters file) {
    ParametersJson parameters = ParametersJson.of(file.chain());
    if (file.inherits() || file.stored().isPresent()) {
      return new TargetChainJson(
          parameters, file.stored().map(AccountsRoot::count), Optional.empty());
    }
    AccountTotals totals =
        file.accounts().stream()
            .map(account -> AccountTotals.of(account.balance()))
            .reduce(AccountTotals.NONE, AccountTotals::plus);
    return new TargetChainJson(
        parameters, Optional.of(totals.accounts()), Optional.of(totals.supply()));
  }
}
