package org.alphadelta.testnet;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/** Searches the certificates that one node serves for the signature of another. */
record SignedBlocks(
    RunContext run, String step, Generation generation, Participant witness, Participant signer) {

  /** Waits until each chain has a block, from these heights on, that the signer has signed. */
  void check(Watch watch, String name, long alphaFrom, long deltaFrom) {
    long alpha = signed(watch, ChainKind.ALPHA, alphaFrom);
    long delta = signed(watch, ChainKind.DELTA, deltaFrom);
    run.runLog()
        .check(
            new Check(
                name,
                true,
                signer
                    + " is in the certificates of Alpha "
                    + alpha
                    + " and Delta "
                    + delta
                    + " that "
                    + witness
                    + " serves"));
  }

  private long signed(Watch watch, ChainKind kind, long from) {
    long[] next = {Math.max(1, from)};
    return watch.until(
        step,
        "a " + kind + " certificate of " + witness + " with the signature of " + signer,
        round -> {
          long newest = round.height(witness.name(), generation, kind);
          while (next[0] <= newest) {
            Optional<JsonNode> block = witness.block(generation, kind, next[0]);
            if (block.isEmpty()) {
              break;
            }
            next[0]++;
            if (Assertions.signers(block.get()).contains(signer.address(generation.network()))) {
              return Optional.of(next[0] - 1);
            }
          }
          return Optional.empty();
        });
  }
}
