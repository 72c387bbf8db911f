package org.alphadelta.testnet;

import java.util.Optional;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.Participant;

/**
 * Checks that the validator {@code signer} takes part in consensus, by finding its signature in the
 * commit certificates that the node {@code witness} serves.
 */
record SignedBlocks(
    RunContext run, String step, Generation generation, Participant witness, Participant signer) {

  /**
   * Waits until the validator under test has signed an Alpha block at or above {@code alphaFrom}
   * and a Delta block at or above {@code deltaFrom}.
   */
  void check(Watch watch, String name, long alphaFrom, long deltaFrom) {
    long alpha = signed(watch, ChainKind.ALPHA, alphaFrom);
    long delta = signed(watch, ChainKind.DELTA, deltaFrom);
    run.runLog()
        .check(
            new Check(
                name,
                true,
                signer
                    + " signed Alpha block "
                    + alpha
                    + " and Delta block "
                    + delta
                    + ", according to the certificates that "
                    + witness
                    + " serves"));
  }

  private long signed(Watch watch, ChainKind kind, long from) {
    long[] next = {Math.max(1, from)};
    return watch.until(
        step,
        "a certificate on " + kind + " from " + witness + " with the signature of " + signer,
        round -> {
          long newest = round.height(witness.name(), generation, kind);
          while (next[0] <= newest) {
            Optional<BlockJson> block = witness.block(generation, kind, next[0]);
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
