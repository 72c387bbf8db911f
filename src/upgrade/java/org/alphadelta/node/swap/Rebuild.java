package org.alphadelta.node.swap;

import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * Rebuilds the Alpha and Delta genesis blocks of an upgrade proposal from the parameter files in
 * this home, and compares them with the proposal field by field. It writes nothing, except that it
 * moves a damaged parameter file to quarantine.
 */
final class Rebuild {
  private final Function<Cid, ParameterStore.Reading> files;
  private final StateFiles state;

  Rebuild(NodeEnvironment environment) {
    this(environment, new ParameterStore(environment.disk(), environment.home())::read);
  }

  /** Reads the parameter files from {@code files}, which verifies them against their ids. */
  Rebuild(NodeEnvironment environment, Function<Cid, ParameterStore.Reading> files) {
    this.files = files;
    this.state = new StateFiles(environment.disk(), environment.home().state());
  }

  RebuiltPair rebuildAndVerify(GenesisPairId source, ProposalTerms terms) {
    return switch (readParameters(ChainKind.ALPHA, terms.alphaParams())) {
      case Obstructed alpha -> new RebuiltPair.Obstructed(alpha.obstacle());
      case Found alpha ->
          switch (readParameters(ChainKind.DELTA, terms.deltaParams())) {
            case Obstructed delta -> new RebuiltPair.Obstructed(delta.obstacle());
            case Found delta -> generateAndCompare(source, terms, alpha.value(), delta.value());
          };
    };
  }

  private sealed interface Parameters {}

  private record Found(GenesisParameters value) implements Parameters {}

  private record Obstructed(Obstacle obstacle) implements Parameters {}

  private Parameters readParameters(ChainKind kind, Cid cid) {
    return switch (files.apply(cid)) {
      case ParameterStore.Absent absent -> new Obstructed(Obstacles.ofMissingParameters(kind, cid));
      case ParameterStore.Damaged damaged ->
          new Obstructed(Obstacles.ofDamagedParameters(kind, cid, damaged.reason()));
      case ParameterStore.Found found ->
          switch (GenesisParameters.CODEC.decode(found.content())) {
            case Decoded.Malformed<GenesisParameters>(var rejection) ->
                new Obstructed(
                    Obstacles.ofMalformedParameters(
                        kind, "a malformed file (" + rejection.sentence() + ")"));
            case Decoded.Ok<GenesisParameters>(GenesisParameters value) when value.kind() == kind ->
                value
                    .stored()
                    .filter(accounts -> !state.hasValidatedAccounts(accounts))
                    .<Parameters>map(
                        it -> new Obstructed(Obstacles.ofMissingAccounts(kind, cid, it)))
                    .orElseGet(() -> new Found(value));
            case Decoded.Ok<GenesisParameters>(GenesisParameters value) ->
                new Obstructed(
                    Obstacles.ofMalformedParameters(kind, "genesis parameters of " + value.kind()));
          };
    };
  }

  private static RebuiltPair generateAndCompare(
      GenesisPairId source, ProposalTerms terms, GenesisParameters alpha, GenesisParameters delta) {
    GenesisPair pair = GenesisGenerator.generatePair(alpha, delta, Optional.of(source.alpha()));
    return GenesisGenerator.firstDifference(pair.alpha().header(), terms.alphaHeader())
        .or(() -> GenesisGenerator.firstDifference(pair.delta().header(), terms.deltaHeader()))
        .or(() -> GenesisGenerator.check(pair))
        .map(Obstacles::ofInvalidGenesis)
        .or(() -> checkHash(ChainKind.ALPHA, pair.alpha().hash(), terms.alphaExpectedHash()))
        .or(() -> checkHash(ChainKind.DELTA, pair.delta().hash(), terms.deltaExpectedHash()))
        .or(() -> pair.checkRulesVersionSupported().map(Obstacles::ofUnknownRules))
        .<RebuiltPair>map(RebuiltPair.Obstructed::new)
        .orElseGet(() -> new RebuiltPair.Ready(pair));
  }

  private static Optional<Obstacle> checkHash(ChainKind kind, Hash is, Hash wanted) {
    return is.equals(wanted)
        ? Optional.empty()
        : Optional.of(Obstacles.ofGenesisMismatch(kind, "hash", is.hex(), wanted.hex()));
  }
}
