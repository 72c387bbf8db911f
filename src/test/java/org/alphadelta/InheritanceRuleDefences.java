package org.alphadelta;

import static org.alphadelta.RemovedDefence.edit;
import static org.alphadelta.RemovedDefence.row;

import java.util.List;

/** The rules for inherited accounts. See {@link RemovedDefence}. */
final class InheritanceRuleDefences {
  private static final String TEST = "genesis.InheritanceTest";
  private static final String PROOF = "genesis.Inheritance";

  static final List<RemovedDefence> ROWS =
      List.of(
          row(
              "HEIR_BLOCK_ONE",
              TEST,
              edit("ledger.BlockRules", "header.inherited(), head.nextInherited()", "1, 1")),
          row(
              "HEIR_LATER_BLOCK",
              TEST,
              edit("core.chain.Header", "inherited.isPresent() && height != 1", "false")),
          row(
              "HEIR_PREDECESSOR",
              TEST,
              edit("genesis.GenesisGenerator", "|| alpha.inherits()", "")),
          row(
              "HEIR_MIXED_GENESIS",
              TEST,
              edit("genesis.GenesisGenerator", "delta.inherits(), alpha.inherits()", "1, 1")),
          row(
              "HEIR_MIXED_PROPOSAL",
              TEST,
              edit(
                  "governance.ProposalRules",
                  "t.deltaHeader().inherits()",
                  "t.alphaHeader().inherits()")),
          row("HEIR_UNEXPECTED", TEST, edit(PROOF, "heir.inherits(),", "true,")),
          row(
              "HEIR_SOURCE",
              TEST,
              edit(PROOF, "heir.predecessor().equals(Optional.of(source.hash()))", "true")),
          row(
              "HEIR_FOUNDERS",
              TEST,
              edit(PROOF, "&& source.committee().equals(founders.hash())", "")),
          row(
              "HEIR_ACTIVATION",
              TEST,
              edit(
                  PROOF,
                  ".checkSplit(activation)",
                  ".checkSplit(activation).filter(why -> false)")),
          row(
              "HEIR_ANCHOR",
              TEST,
              edit(PROOF, "header.anchor().equals(Optional.of(anchor))", "true")),
          row(
              "HEIR_STAYERS",
              TEST,
              edit(PROOF, "&& block.stayers().equals(activation.stayers())", "")),
          row("HEIR_CLOSING", TEST, edit(PROOF, ".or(() -> alpha.checkClosing(delta, block))", "")),
          row(
              "HEIR_FIRST_BLOCK",
              TEST,
              edit(
                  PROOF,
                  ".or(() -> trust.checkHeader(header, certificate, Optional.empty()))",
                  "")));

  private InheritanceRuleDefences() {}
}
