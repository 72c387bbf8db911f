package org.alphadelta.operator.proposal;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.alphadelta.core.HeightForecast;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.GovernanceApi.ProposalJson;
import org.alphadelta.node.api.json.RivalJson;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.governance.DecisionOrder;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.state.Mappings;

/**
 * The chains that a draft would upgrade.
 *
 * @param node empty if the chains were read from files; {@code forecast} then knows no height
 */
public record ProposalSource(
    SourcePair chains, HeightForecast forecast, Optional<NodeHttpClient> node) {

  public static ProposalSource ofFiles(SourcePair chains) {
    return new ProposalSource(chains, HeightForecast.NONE, Optional.empty());
  }

  /** Asks a node, and verifies nothing. Fails with exit code 3 if it has approved an upgrade. */
  public static ProposalSource fetch(NodeHttpClient node) {
    OperatorError.requireValid(
        node,
        new ProposalLookup(node)
            .fetchProposals("", 0, 0).stream()
                .filter(one -> one.status() == ProposalStatus.APPROVED)
                .findFirst()
                .map(one -> GovernanceRejections.upgradeApproved(one.proposalId())));
    SourcePair chains =
        SourcePair.fetchUnverified(node, RemoteGenesis.fetchPair(node), OptionalLong.empty());
    return new ProposalSource(
        chains,
        new HeightForecast(
            node.get("/network/alpha/height/latest", HeadJson.class).height(),
            System.currentTimeMillis(),
            OptionalLong.of(chains.parameters(ChainKind.ALPHA).blockIntervalMillis())),
        Optional.of(node));
  }

  /** Returns the parameters in force on Alpha. */
  public ChainParameters parameters() {
    return chains.parameters(ChainKind.ALPHA);
  }

  /** Returns a rejection if the next block takes no proposal of this validator. It needs a node. */
  public Optional<Rejection> checkProposer(Predicate<PublicKey> isOwn) {
    long next = forecast.height() + 1;
    long gate = chains.pair().alpha().header().deltaMinAlphaBlocks();
    return ProposalRules.checkNotTooEarly(next, gate)
        .or(() -> fetchNewestProposal(isOwn).flatMap(last -> checkMayFollow(last, next)));
  }

  /** A lapsed proposal does not count, because the chain demands no pause after it. */
  private Optional<ProposalJson> fetchNewestProposal(Predicate<PublicKey> isOwn) {
    return new ProposalLookup(node.orElseThrow())
        .fetchProposals("", 0, 0).stream()
            .filter(one -> one.status() != ProposalStatus.LAPSED)
            .filter(one -> isOwn.test(one.proposer().key()))
            .max(Comparator.comparingLong(ProposalJson::createdAtHeight));
  }

  private Optional<Rejection> checkMayFollow(ProposalJson last, long height) {
    if (last.status() == ProposalStatus.OPEN) {
      return Optional.of(
          GovernanceRejections.proposerHasOpenProposal(last.proposer(), last.proposalId()));
    }
    String closures = Mappings.program(ChainKind.ALPHA) + "/mapping/" + Mappings.CLOSURES;
    return node.orElseThrow()
        .getIfFound("/network/program/" + closures + "/" + last.proposalId())
        .map(entry -> entry.at("/value/height").asLong())
        .flatMap(closed -> ProposalRules.checkPauseOver(height, closed, parameters()));
  }

  public List<RivalJson> fetchRivals(ProposalTerms draft) {
    return node.map(ProposalLookup::new)
        .map(lookup -> lookup.fetchRivals(DecisionOrder.ofDraft(draft), forecast))
        .orElse(List.of());
  }

  /**
   * Fails with exit code 3 if the terms break a rule. Only a node can tell whether the activation
   * height is possible.
   */
  public void requireValidTerms(Object subject, ProposalTerms terms) {
    Committee committee = chains.members();
    Optional<Rejection> rejection =
        ProposalRules.checkTerms(terms, chains.pair().id().chain(ChainKind.ALPHA), committee);
    if (node.isEmpty()) {
      OperatorError.requireValid(
          subject + " (judged without a node, which may know newer validators)", rejection);
      return;
    }
    OperatorError.requireValid(
        subject, rejection.or(() -> ProposalRules.checkIdentities(terms, committee)));
    long next = forecast.height() + 1;
    Optional<Rejection> wrong =
        ProposalRules.checkHeights(terms.activationHeight(), next, parameters(), committee.size());
    if (wrong.isPresent()) {
      ProposalRules.Window window = ProposalRules.Window.of(next, parameters(), committee.size());
      throw OperatorError.no(
          wrong.get().code()
              + ": the upgrade cannot activate at height "
              + forecast.format(terms.activationHeight())
              + ". The chain now accepts heights from "
              + forecast.format(window.earliest())
              + " to "
              + forecast.format(window.latest())
              + ", and both limits rise with every block. Choose a time well between them, or give 'adn upgrade propose' none: it then takes the earliest that leaves time to submit.");
    }
  }
}
