package org.alphadelta;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.consensus.SourceEdit;

/**
 * A defence of {@code docs/background/security-model.md}, with the source edits that remove it and
 * a test that must then fail. {@link RemovedDefenceTest} tries them.
 *
 * <p>Class names are relative to {@code org.alphadelta}. The test must run in {@code .ci/run} and
 * inside the test JVM, because node processes do not see the edit.
 *
 * @param test {@code Class} or {@code Class#method}, without parameter types
 */
record RemovedDefence(String name, String test, List<SourceEdit> edits) {
  static List<RemovedDefence> all() {
    return Stream.of(
            GenesisDefences.ROWS,
            ApprovalDefences.ROWS,
            TrustSearchDefences.ROWS,
            SigningOwnerDefences.ROWS,
            ChangedUpgradeDefences.ROWS,
            TrustDefences.ROWS,
            StateDefences.ROWS,
            ProofDefences.ROWS,
            WalletDefences.ROWS,
            FeedDefences.ROWS,
            TokenDefences.ROWS,
            ReceiptDefences.ROWS,
            InputDefences.ROWS,
            FormatDefences.ROWS,
            CompactDefences.ROWS,
            TunnelDefences.ROWS,
            SplitViewDefences.ROWS,
            PaceDefences.ROWS,
            SpecDefences.VOTING_ROWS,
            SpecDefences.SWAP_ROWS,
            InheritanceRuleDefences.ROWS,
            InheritanceFetchDefences.ROWS,
            CheckpointDefences.ROWS,
            InheritanceNodeDefences.ROWS,
            ProposalDefences.ROWS,
            IpfsDefences.ROWS,
            FoundingDefences.ROWS,
            ParameterDefences.ROWS,
            VersionDefences.ROWS,
            OperationDefences.ROWS)
        .flatMap(List::stream)
        .toList();
  }

  static RemovedDefence row(String name, String test, SourceEdit... edits) {
    return new RemovedDefence(name, test, List.of(edits));
  }

  static SourceEdit edit(String in, String found, String instead) {
    try {
      ClassLoader loader = RemovedDefence.class.getClassLoader();
      return new SourceEdit(Class.forName("org.alphadelta." + in, false, loader), found, instead);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the class " + in + " has moved; update its rows", e);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
