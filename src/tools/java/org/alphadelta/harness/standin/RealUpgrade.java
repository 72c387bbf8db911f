package org.alphadelta.harness.standin;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.access.HashPrefix;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.GenesisAccounts;
import org.alphadelta.operator.proposal.ParameterFiles;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;

/**
 * An open proposal of a real network, and the genesis that its files yield.
 *
 * @param voters the size of the present committee
 * @param accounts holds the target's accounts, if its genesis has only their root
 */
record RealUpgrade(
    Hash id,
    GenesisPair source,
    GenesisPair target,
    Approval approval,
    int voters,
    StateFiles accounts) {

  /**
   * Fails with exit code 3 unless the proposal is open and sound, or with 4 if a file is missing.
   */
  static RealUpgrade readOpenProposal(HomeState state, Rehearsal.Request request)
      throws IOException {
    GovernanceState governance = state.state(ChainKind.ALPHA).governance();
    Proposal proposal = selectProposal(governance, request.id(), state.height(ChainKind.ALPHA));
    HomeLayout home = new HomeLayout(request.home());
    Committee voters = governance.changes().committees(state.pair().committee()).current();
    Path accounts =
        request
            .params()
            .map(folder -> folder.toAbsolutePath().resolve(AccountsFile.STATE))
            .orElse(home.state());
    return new RealUpgrade(
        proposal.id(),
        state.pair(),
        rebuildGenesis(
            proposal.terms().alphaHeader(),
            proposal.terms().deltaHeader(),
            request.params().orElse(home.parameters())),
        Approval.evaluate(proposal, governance, voters),
        voters.size(),
        new StateFiles(new ReadOnlyDisk(), accounts));
  }

  private static Proposal selectProposal(
      GovernanceState governance, Optional<HashPrefix> id, long height) {
    if (id.isEmpty() && governance.openProposals().size() > 1) {
      throw OperatorError.usage(
          "Several upgrades are proposed. Name one of "
              + governance.openProposals().stream()
                  .map(one -> one.id().brief())
                  .collect(Collectors.joining(", "))
              + ".");
    }
    Optional<Proposal> found =
        id.isPresent()
            ? id.get()
                .findUniqueMatch(governance.proposals().keySet())
                .flatMap(governance::proposal)
            : governance.openProposals().stream().findFirst();
    Proposal proposal =
        found.orElseThrow(
            () ->
                OperatorError.no(
                    "This home has no open upgrade proposal%s at Alpha height %s. See 'adn proposal list'."
                        .formatted(id.map(typed -> " " + typed).orElse(""), height)));
    if (proposal.status() != ProposalStatus.OPEN) {
      throw OperatorError.no(
          "Proposal %s is %s. Only an open proposal can be rehearsed."
              .formatted(proposal.id().brief(), proposal.status()));
    }
    return proposal;
  }

  /** The stand-ins generate a genesis of their own, which would hide a fault of the real one. */
  static GenesisPair rebuildGenesis(GenesisHeader alpha, GenesisHeader delta, Path files)
      throws IOException {
    GenesisPair proposed =
        new GenesisPair(
            new Genesis(alpha, ParameterFiles.readByCid(files, new Cid(alpha.parameters()))),
            new Genesis(delta, ParameterFiles.readByCid(files, new Cid(delta.parameters()))));
    OperatorError.requireValid(
        "Do not vote Yes. The proposed genesis is invalid", GenesisGenerator.check(proposed));
    return proposed;
  }

  boolean inherits() {
    return target.alpha().parameters().inherits();
  }

  boolean isHandover() {
    return target.id().network() == NetworkId.MAINNET;
  }

  /** Returns the number of accounts that the target genesis of a chain has of its own. */
  long countTargetGenesisAccounts(ChainKind kind) {
    GenesisParameters parameters = target.of(kind).parameters();
    return parameters.stored().map(AccountsRoot::count).orElse((long) parameters.accounts().size());
  }

  /** Verifies the target's stored accounts, and copies them. Fails with exit code 3 or 4. */
  void copyAccountsTo(Path home, Shell shell) {
    List<AccountsRoot> missing =
        new GenesisAccounts(
                List.of(target.alpha().parameters(), target.delta().parameters()),
                accounts,
                new ProgressLine(shell))
            .verifyAndCopy(
                Optional.of(new StateFiles(new FileDisk(), new HomeLayout(home).state())));
    if (!missing.isEmpty()) {
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "%s lacks the proposal's %s. Wait until the node has fetched them, or use --params."
              .formatted(accounts.directory(), missing.getFirst()));
    }
  }
}
